package io.membership.catalog.internal;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalService;
import io.membership.catalog.LocalServices;
import io.membership.catalog.Maintenance;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.catalog.internal.local.EntryBudget;
import io.membership.catalog.internal.local.LocalServiceState;
import io.membership.catalog.internal.local.Maintenances;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * Runs changes of the local services on the event loop, and answers queries from the
 * published snapshots.
 */
public final class DefaultLocalServices implements LocalServices {

	private final ServiceDiscovery discovery;

	DefaultLocalServices(ServiceDiscovery discovery) {
		this.discovery = discovery;
	}

	/**
	 * Checks the size of a service on the caller's thread.
	 * @throws IllegalArgumentException if it is too large to be registered
	 */
	public void checkSize(ServiceDefinition service) {
		new EntryBudget(this.discovery.config().limits()).checkWithinLimits(service);
	}

	@Override
	public CompletableFuture<@Nullable Void> register(ServiceRegistration registration) {
		return runOnEventLoop((parts) -> {
			LocalServiceState.RegisteredService local = parts.localState().register(registration);
			parts.checks().startChecks(local);
		});
	}

	@Override
	public CompletableFuture<@Nullable Void> update(ServiceDefinition service) {
		return runOnEventLoop((parts) -> parts.localState().updateDefinition(service));
	}

	@Override
	public CompletableFuture<@Nullable Void> deregister(String id) {
		return runOnEventLoop((parts) -> parts.localState().deregister(id));
	}

	@Override
	public CompletableFuture<@Nullable Void> deregisterAll() {
		return runOnEventLoop((parts) -> parts.localState()
			.allServices()
			.forEach((local) -> parts.localState().deregister(local.id())));
	}

	@Override
	public CompletableFuture<@Nullable Void> setHealth(String id, HealthStatus health) {
		return runOnEventLoop((parts) -> parts.localState()
			.setHealth(requireService(parts, id), Objects.requireNonNull(health, "health"), null));
	}

	@Override
	public CompletableFuture<@Nullable Void> setHealth(String id, HealthStatus health, String reason) {
		return runOnEventLoop((parts) -> parts.localState()
			.setHealth(requireService(parts, id), Objects.requireNonNull(health, "health"), SafeText.of(reason)));
	}

	@Override
	public CompletableFuture<@Nullable Void> setStatus(String id, HealthStatus status) {
		Objects.requireNonNull(status, "status");
		return runOnEventLoop((parts) -> parts.localState().setStatus(requireService(parts, id), status));
	}

	@Override
	public CompletableFuture<@Nullable Void> report(String id, String checkId, HealthStatus status, String output) {
		return runOnEventLoop((parts) -> {
			if (!parts.checks()
				.reportTtlResult(requireService(parts, id), checkId, Objects.requireNonNull(status, "status"),
						SafeText.of(output))) {
				throw new IllegalArgumentException(
						"Service '" + SafeText.of(id) + "' has no TTL check '" + SafeText.of(checkId) + "'");
			}
		});
	}

	@Override
	public CompletableFuture<@Nullable Void> startMaintenance(Maintenance maintenance) {
		return runOnEventLoop((parts) -> parts.maintenances().start(Maintenances.MEMBER_SCOPE, maintenance));
	}

	@Override
	public CompletableFuture<@Nullable Void> startMaintenance(String id, Maintenance maintenance) {
		return runOnEventLoop((parts) -> parts.maintenances().start(requireService(parts, id).id(), maintenance));
	}

	@Override
	public CompletableFuture<@Nullable Void> endMaintenance() {
		return runOnEventLoop((parts) -> parts.maintenances().end(Maintenances.MEMBER_SCOPE));
	}

	@Override
	public CompletableFuture<@Nullable Void> endMaintenance(String id) {
		return id.equals(Maintenances.MEMBER_SCOPE) ? CompletableFuture.completedFuture(null)
				: runOnEventLoop((parts) -> parts.maintenances().end(id));
	}

	@Override
	public Optional<Maintenance> maintenance() {
		return findMaintenance(Maintenances.MEMBER_SCOPE);
	}

	@Override
	public Optional<Maintenance> maintenance(String id) {
		return id.equals(Maintenances.MEMBER_SCOPE) ? Optional.empty() : findMaintenance(id);
	}

	private Optional<Maintenance> findMaintenance(String scope) {
		ServiceDiscovery.Components parts = this.discovery.components();
		return (parts != null)
				? Optional.ofNullable(parts.maintenances().snapshot().get(scope)).map(Maintenances.Active::maintenance)
				: Optional.empty();
	}

	@Override
	public List<LocalService> services() {
		ServiceDiscovery.Components parts = this.discovery.components();
		return (parts != null) ? List.copyOf(parts.localState().snapshot().values()) : List.of();
	}

	@Override
	public Optional<LocalService> service(String id) {
		ServiceDiscovery.Components parts = this.discovery.components();
		return (parts != null) ? Optional.ofNullable(parts.localState().snapshot().get(id)) : Optional.empty();
	}

	@Override
	public CompletableFuture<@Nullable Void> whenInSync() {
		return syncAndAwait((parts, then) -> parts.localState().whenInSync(then));
	}

	@Override
	public CompletableFuture<@Nullable Void> whenSpread() {
		return syncAndAwait((parts, then) -> parts.replica().whenAcknowledged(then));
	}

	private static LocalServiceState.RegisteredService requireService(ServiceDiscovery.Components parts, String id) {
		LocalServiceState.RegisteredService local = parts.localState().find(id);
		if (local == null) {
			throw new IllegalArgumentException("There is no service '" + SafeText.of(id) + "'");
		}
		return local;
	}

	private CompletableFuture<@Nullable Void> syncAndAwait(BiConsumer<ServiceDiscovery.Components, Runnable> register) {
		return this.discovery.eventLoopCalls().call((result) -> {
			ServiceDiscovery.Components parts = requireComponents();
			// Queue another task, so that the changes already queued are applied first.
			parts.runtime().execute(() -> {
				parts.localState().flushScheduledSync();
				register.accept(parts, () -> result.complete(null));
			});
		});
	}

	private CompletableFuture<@Nullable Void> runOnEventLoop(Consumer<ServiceDiscovery.Components> work) {
		return this.discovery.eventLoopCalls().call((result) -> {
			work.accept(requireComponents());
			result.complete(null);
		});
	}

	/** The components exist before the event loop receives a call. */
	private ServiceDiscovery.Components requireComponents() {
		return Objects.requireNonNull(this.discovery.components(), "Service discovery has not been started");
	}

}
