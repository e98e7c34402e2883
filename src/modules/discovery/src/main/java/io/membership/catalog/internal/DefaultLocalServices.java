package io.membership.catalog.internal;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalService;
import io.membership.catalog.LocalServices;
import io.membership.catalog.Maintenance;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.catalog.internal.local.LocalServiceState;
import io.membership.catalog.internal.local.Maintenances;
import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link LocalServices}. */
public final class DefaultLocalServices implements LocalServices {

	private final ServiceDiscovery services;

	DefaultLocalServices(ServiceDiscovery services) {
		this.services = services;
	}

	@Override
	public CompletableFuture<@Nullable Void> register(ServiceRegistration registration) {
		return call((parts) -> {
			LocalServiceState.Local local = parts.local().register(registration);
			parts.checks().start(local);
		});
	}

	@Override
	public CompletableFuture<@Nullable Void> update(ServiceDefinition service) {
		return call((parts) -> parts.local().redefine(service));
	}

	@Override
	public CompletableFuture<@Nullable Void> deregister(String id) {
		return call((parts) -> parts.local().deregister(id));
	}

	@Override
	public CompletableFuture<@Nullable Void> deregisterAll() {
		return call((parts) -> parts.local().all().forEach((local) -> parts.local().deregister(local.id())));
	}

	@Override
	public CompletableFuture<@Nullable Void> setHealth(String id, HealthStatus health) {
		return call((parts) -> parts.local().setHealth(local(parts, id), health, null));
	}

	@Override
	public CompletableFuture<@Nullable Void> setHealth(String id, HealthStatus health, String reason) {
		return call((parts) -> parts.local().setHealth(local(parts, id), health, SafeText.of(reason)));
	}

	@Override
	public CompletableFuture<@Nullable Void> report(String id, String checkId, HealthStatus status, String output) {
		return call((parts) -> {
			if (!parts.checks().report(local(parts, id), checkId, status, SafeText.of(output))) {
				throw new IllegalArgumentException(
						"Service '" + SafeText.of(id) + "' has no TTL check '" + SafeText.of(checkId) + "'");
			}
		});
	}

	@Override
	public CompletableFuture<@Nullable Void> startMaintenance(Maintenance maintenance) {
		return follow((parts) -> parts.maintenances().start(Maintenances.MEMBER, maintenance));
	}

	@Override
	public CompletableFuture<@Nullable Void> startMaintenance(String id, Maintenance maintenance) {
		return follow((parts) -> parts.maintenances().start(local(parts, id).id(), maintenance));
	}

	@Override
	public CompletableFuture<@Nullable Void> endMaintenance() {
		return follow((parts) -> parts.maintenances().end(Maintenances.MEMBER));
	}

	@Override
	public CompletableFuture<@Nullable Void> endMaintenance(String id) {
		return follow((parts) -> parts.maintenances().end(id));
	}

	@Override
	public Optional<Maintenance> maintenance() {
		return maintenance(Maintenances.MEMBER);
	}

	@Override
	public Optional<Maintenance> maintenance(String id) {
		ServiceDiscovery.Parts parts = this.services.parts();
		return (parts != null)
				? Optional.ofNullable(parts.maintenances().view().get(id)).map(Maintenances.Active::maintenance)
				: Optional.empty();
	}

	@Override
	public List<LocalService> services() {
		ServiceDiscovery.Parts parts = this.services.parts();
		return (parts != null) ? List.copyOf(parts.local().view().values()) : List.of();
	}

	@Override
	public Optional<LocalService> service(String id) {
		ServiceDiscovery.Parts parts = this.services.parts();
		return (parts != null) ? Optional.ofNullable(parts.local().view().get(id)) : Optional.empty();
	}

	@Override
	public CompletableFuture<@Nullable Void> whenInSync() {
		return await((parts, then) -> parts.local().whenInSync(then));
	}

	@Override
	public CompletableFuture<@Nullable Void> whenSpread() {
		return await((parts, then) -> parts.replica().whenSpread(then));
	}

	private static LocalServiceState.Local local(ServiceDiscovery.Parts parts, String id) {
		LocalServiceState.Local local = parts.local().find(id);
		if (local == null) {
			throw new IllegalArgumentException("There is no service '" + SafeText.of(id) + "'");
		}
		return local;
	}

	private CompletableFuture<@Nullable Void> await(BiConsumer<ServiceDiscovery.Parts, Runnable> register) {
		return this.services.calls().call((result) -> {
			ServiceDiscovery.Parts parts = parts();
			// Runs after any change that was requested just before
			parts.runtime().execute(() -> {
				parts.local().syncNow();
				register.accept(parts, () -> result.complete(null));
			});
		});
	}

	private CompletableFuture<@Nullable Void> call(Consumer<ServiceDiscovery.Parts> work) {
		return this.services.calls().call((result) -> {
			work.accept(parts());
			result.complete(null);
		});
	}

	private CompletableFuture<@Nullable Void> follow(
			Function<ServiceDiscovery.Parts, CompletableFuture<@Nullable Void>> work) {
		return this.services.calls().call((result) -> work.apply(parts()).whenComplete(result::settle));
	}

	/** The components exist before the event loop receives a call. */
	private ServiceDiscovery.Parts parts() {
		return Objects.requireNonNull(this.services.parts(), "Service discovery has not been started");
	}

}
