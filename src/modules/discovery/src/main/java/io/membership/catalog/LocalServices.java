package io.membership.catalog;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.catalog.internal.local.LocalServiceState;
import io.membership.catalog.internal.local.Maintenances;
import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * Registers and manages the services of the local member. The member is the authority for
 * its services: registrations are synchronized to the catalogs, and a catalog that
 * disagrees is corrected.
 * <p>
 * All methods are thread-safe and non-blocking. Futures complete off the event loop once
 * the change is applied locally, before it reaches any catalog; {@link #whenInSync()}
 * waits for the catalogs. Changes within a few milliseconds are batched. An unreachable
 * catalog never causes a future to fail.
 *
 * @since 0.1.0
 */
public final class LocalServices {

	private final ServiceDiscovery services;

	LocalServices(ServiceDiscovery services) {
		this.services = services;
	}

	/**
	 * Registers a service, replacing one with the same id. Registering it again updates
	 * only its attributes: unchanged checks keep their results, and the health set with
	 * {@link #setHealth} is kept unless the initial health of the registration has
	 * changed.
	 * @param registration the service, its checks and its initial health
	 * @return a future that completes when it is registered locally; fails with an
	 * {@link IllegalArgumentException} if there are too many services or it is too large,
	 * and with an {@link IllegalStateException} if the member is not running
	 */
	public CompletableFuture<@Nullable Void> register(ServiceRegistration registration) {
		return call((parts) -> {
			LocalServiceState.Local local = parts.local().register(registration);
			parts.checks().start(local);
		});
	}

	/**
	 * Changes the attributes of a service, such as its tags and metadata, and keeps its
	 * health and checks. Has no effect if the service is not registered, so it cannot
	 * undo a concurrent deregistration.
	 * @param service the new definition, with the id of the registered one
	 * @return a future that completes when the change is applied; fails with an
	 * {@link IllegalArgumentException} if the service would be too large
	 */
	public CompletableFuture<@Nullable Void> update(ServiceDefinition service) {
		return call((parts) -> parts.local().redefine(service));
	}

	/**
	 * Deregisters a service.
	 * @param id its id
	 * @return a future that completes when it is no longer registered, even if it never
	 * was
	 */
	public CompletableFuture<@Nullable Void> deregister(String id) {
		return call((parts) -> parts.local().deregister(id));
	}

	/**
	 * Deregisters all services, for a shutdown.
	 * @return a future that completes when all are deregistered
	 */
	public CompletableFuture<@Nullable Void> deregisterAll() {
		return call((parts) -> parts.local().all().forEach((local) -> parts.local().deregister(local.id())));
	}

	/**
	 * Sets the health of a service. The effective health is the worst of this and its
	 * checks.
	 * @param id its id
	 * @param health the health according to the application
	 * @return a future that completes when the change is applied; fails with an
	 * {@link IllegalArgumentException} if there is no such service
	 */
	public CompletableFuture<@Nullable Void> setHealth(String id, HealthStatus health) {
		return call((parts) -> parts.local().setHealth(local(parts, id), health, null));
	}

	/**
	 * Sets the health of a service and publishes the cause, such as a database that is
	 * down.
	 * @param id its id
	 * @param health the health according to the application
	 * @param reason the {@linkplain CatalogInstance#reason() reason}, visible to all
	 * members until the health is set again
	 * @return a future that completes as for {@link #setHealth(String, HealthStatus)}
	 */
	public CompletableFuture<@Nullable Void> setHealth(String id, HealthStatus health, String reason) {
		return call((parts) -> parts.local().setHealth(local(parts, id), health, SafeText.of(reason)));
	}

	/**
	 * Reports the result of a {@linkplain CheckDefinition.Ttl TTL check}.
	 * @param id id of the service
	 * @param checkId id of the check
	 * @param status the result
	 * @param output a short description
	 * @return a future that completes when the change is applied; fails with an
	 * {@link IllegalArgumentException} if there is no such check
	 */
	public CompletableFuture<@Nullable Void> report(String id, String checkId, HealthStatus status, String output) {
		return call((parts) -> {
			if (!parts.checks().report(local(parts, id), checkId, status, SafeText.of(output))) {
				throw new IllegalArgumentException(
						"Service '" + SafeText.of(id) + "' has no TTL check '" + SafeText.of(checkId) + "'");
			}
		});
	}

	/**
	 * Takes all local services out of rotation, including those registered later. All
	 * members see them as critical, with the reason. Replaces an earlier member
	 * maintenance; maintenance of individual services is unaffected.
	 * @param maintenance reason and duration
	 * @return a future that completes when it has begun and, if it is persistent, is
	 * written to disk; fails with an {@link IllegalArgumentException} if it is persistent
	 * and the member has no snapshot file
	 */
	public CompletableFuture<@Nullable Void> startMaintenance(Maintenance maintenance) {
		return follow((parts) -> parts.maintenances().start(Maintenances.MEMBER, maintenance));
	}

	/**
	 * Takes a service out of rotation. Its maintenance ends with its deregistration,
	 * unless it is persistent: it then also applies to a later service with the same id.
	 * @param id id of the service
	 * @param maintenance reason and duration
	 * @return a future that completes as for {@link #startMaintenance(Maintenance)}; also
	 * fails with an {@link IllegalArgumentException} if there is no such service
	 */
	public CompletableFuture<@Nullable Void> startMaintenance(String id, Maintenance maintenance) {
		return follow((parts) -> parts.maintenances().start(local(parts, id).id(), maintenance));
	}

	/**
	 * Ends the maintenance of the member. Services that are in maintenance individually
	 * stay out of rotation.
	 * @return a future that completes when it has ended, even if there was none
	 */
	public CompletableFuture<@Nullable Void> endMaintenance() {
		return follow((parts) -> parts.maintenances().end(Maintenances.MEMBER));
	}

	/**
	 * Ends the maintenance of a service. It stays out of rotation while the member is in
	 * maintenance.
	 * @param id id of the service
	 * @return a future that completes when it has ended, even if there was none
	 */
	public CompletableFuture<@Nullable Void> endMaintenance(String id) {
		return follow((parts) -> parts.maintenances().end(id));
	}

	/**
	 * Returns the maintenance of the member.
	 * @return the maintenance, if there is one
	 */
	public Optional<Maintenance> maintenance() {
		return maintenance(Maintenances.MEMBER);
	}

	/**
	 * Returns the maintenance of a service, ignoring member maintenance.
	 * @param id id of the service
	 * @return the maintenance, if there is one
	 */
	public Optional<Maintenance> maintenance(String id) {
		ServiceDiscovery.Parts parts = this.services.parts();
		return (parts != null)
				? Optional.ofNullable(parts.maintenances().view().get(id)).map(Maintenances.Active::maintenance)
				: Optional.empty();
	}

	/**
	 * Returns the services of this member.
	 * @return a snapshot, sorted by id
	 */
	public List<LocalService> services() {
		ServiceDiscovery.Parts parts = this.services.parts();
		return (parts != null) ? List.copyOf(parts.local().view().values()) : List.of();
	}

	/**
	 * Returns a service of this member.
	 * @param id its id
	 * @return the service, if it exists
	 */
	public Optional<LocalService> service(String id) {
		ServiceDiscovery.Parts parts = this.services.parts();
		return (parts != null) ? Optional.ofNullable(parts.local().view().get(id)) : Optional.empty();
	}

	/**
	 * Waits until every catalog agrees with the local services. That may never happen if
	 * a catalog cannot be reached.
	 * @return a future that completes when all catalogs are in sync
	 */
	public CompletableFuture<@Nullable Void> whenInSync() {
		return await((parts, then) -> parts.local().whenInSync(then));
	}

	/**
	 * Waits until all present members have acknowledged the latest changes. A member that
	 * does not respond delays this until it is declared failed, so use a timeout.
	 * @return a future that completes when no acknowledgment is pending
	 */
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

	/** Returns the parts, which exist before the event loop receives a call. */
	private ServiceDiscovery.Parts parts() {
		return Objects.requireNonNull(this.services.parts(), "not started");
	}

}
