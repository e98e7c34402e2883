package io.membership.catalog.internal.local;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.membership.catalog.CatalogBackend;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.ServiceEntry;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Synchronizes the local services to one backend and tracks which revisions the backend
 * holds. Each service has at most one call in progress, which sends its latest state.
 * Calls for different services run concurrently up to a limit, and new changes go ahead
 * of retries and heartbeats. Confined to the event loop.
 */
public final class BackendSync implements SyncTarget {

	private static final int HEARTBEATS_PER_TTL = 3;

	/** The revision of a service that is not registered. */
	private static final long NO_REVISION = -1;

	private static final Logger logger = LoggerFactory.getLogger(BackendSync.class);

	private final CatalogBackend backend;

	private final String backendName;

	private final LocalServiceState services;

	private final NodeRuntime runtime;

	private final long timeoutNanos;

	private final long heartbeatIntervalNanos;

	/** Runs calls to external backends, which may block. */
	private final Executor callExecutor;

	private final int maxConcurrentCalls;

	/** Supplies the address of services that have none. */
	private final Supplier<String> defaultAddress;

	/** The revision of each service in the catalog. */
	private final Map<String, Long> syncedRevisions = new HashMap<>();

	/** Services that the catalog may hold but should not. */
	private final TreeSet<String> pendingDeletes = new TreeSet<>();

	/** The revision of each service whose last call has failed. */
	private final Map<String, Long> failedRevisions = new HashMap<>();

	/** Services with a new change that wait for their call. */
	private final Map<String, CompletableFuture<@Nullable Void>> changeQueue = new LinkedHashMap<>();

	/** Services that wait for a retry, a repair or a heartbeat. */
	private final Map<String, CompletableFuture<@Nullable Void>> fullSyncAndHeartbeatQueue = new LinkedHashMap<>();

	private final Set<String> inFlightServiceIds = new HashSet<>();

	private boolean stopped;

	public BackendSync(CatalogBackend backend, LocalServiceState services, NodeRuntime runtime,
			CatalogConfig.Sync config, Executor callExecutor, int maxConcurrentCalls, Supplier<String> defaultAddress) {
		this.maxConcurrentCalls = maxConcurrentCalls;
		this.defaultAddress = defaultAddress;
		this.backendName = backend.name();
		this.heartbeatIntervalNanos = backend.timeToLive().toNanos() / HEARTBEATS_PER_TTL;
		this.callExecutor = callExecutor;
		this.backend = backend;
		this.services = services;
		this.runtime = runtime;
		this.timeoutNanos = config.timeout().toNanos();
	}

	/** Marks a deregistered service for deletion. */
	void onDeregistered(String id) {
		this.syncedRevisions.remove(id);
		this.failedRevisions.remove(id);
		this.pendingDeletes.add(id);
	}

	/** Cancels the deletion of a service that was registered again. */
	void onRegistered(String id) {
		// The new registration replaces the old one in the catalog.
		this.pendingDeletes.remove(id);
	}

	boolean isInSync(String id, long revision) {
		Long known = this.syncedRevisions.get(id);
		return known != null && known == revision;
	}

	int pendingDeleteCount() {
		return this.pendingDeletes.size();
	}

	@Override
	public CompletableFuture<@Nullable Void> reconcile() {
		Map<String, Long> before = Map.copyOf(this.syncedRevisions);
		CompletableFuture<@Nullable Void> compared = callWithTimeout(this.backend::list)
			.thenAcceptAsync((remote) -> markDifferencesForSync(before, remote), this.runtime::execute);
		return compared.handleAsync((ok, failure) -> {
			if (failure != null) {
				logSyncFailure("the services", failure);
			}
			return CompletableFuture.allOf(compared, enqueueCalls(this.fullSyncAndHeartbeatQueue,
					(id) -> isOutOfSync(id) && !this.inFlightServiceIds.contains(id)));
		}, this.runtime::execute).thenCompose((all) -> all);
	}

	@Override
	public CompletableFuture<@Nullable Void> sendPending() {
		return enqueueCalls(this.changeQueue,
				(id) -> isOutOfSync(id) && !Objects.equals(this.failedRevisions.get(id), localRevision(id)));
	}

	@Override
	public CompletableFuture<@Nullable Void> sendHeartbeats() {
		return enqueueCalls(this.fullSyncAndHeartbeatQueue, (id) -> true);
	}

	@Override
	public long heartbeatIntervalNanos() {
		return this.heartbeatIntervalNanos;
	}

	@Override
	public void onStopped() {
		this.stopped = true;
	}

	/**
	 * Compares the local services with the catalog, in both directions. A service that
	 * was sent while the catalog was being listed is skipped, because the list may not
	 * reflect that call yet.
	 */
	private void markDifferencesForSync(Map<String, Long> before, Collection<ServiceEntry> remote) {
		Map<String, ServiceEntry> remoteById = new HashMap<>();
		remote.forEach((entry) -> remoteById.put(entry.service().id(), entry));
		remoteById.keySet().stream().filter((id) -> localRevision(id) == NO_REVISION).forEach(this.pendingDeletes::add);
		for (LocalServiceState.RegisteredService local : this.services.allServices()) {
			if (!entryWithAddress(local).equals(remoteById.get(local.id()))) {
				this.syncedRevisions.remove(local.id(), before.get(local.id()));
			}
		}
		this.services.publishSnapshot();
	}

	private long localRevision(String id) {
		LocalServiceState.RegisteredService local = this.services.find(id);
		return (local != null) ? local.revision() : NO_REVISION;
	}

	private boolean isOutOfSync(String id) {
		long revision = localRevision(id);
		return (revision != NO_REVISION) ? !isInSync(id, revision) : this.pendingDeletes.contains(id);
	}

	private ServiceEntry entryWithAddress(LocalServiceState.RegisteredService local) {
		ServiceEntry entry = local.entry();
		return entry.service().address().isEmpty()
				? new ServiceEntry(entry.service().withAddress(this.defaultAddress.get()), entry.health()) : entry;
	}

	/** Queues a call for each selected service, deregistrations first. */
	private CompletableFuture<@Nullable Void> enqueueCalls(Map<String, CompletableFuture<@Nullable Void>> queue,
			Predicate<String> selected) {
		List<String> ids = new ArrayList<>(this.pendingDeletes);
		this.services.allServices().forEach((local) -> ids.add(local.id()));
		CompletableFuture<?>[] results = ids.stream()
			.filter(selected)
			.map((id) -> queue.computeIfAbsent(id, (key) -> new CompletableFuture<>()))
			.toArray(CompletableFuture<?>[]::new);
		startQueuedCalls();
		return CompletableFuture.allOf(results);
	}

	private void startQueuedCalls() {
		for (Map<String, CompletableFuture<@Nullable Void>> queue : List.of(this.changeQueue,
				this.fullSyncAndHeartbeatQueue)) {
			var waiting = queue.entrySet().iterator();
			while (this.inFlightServiceIds.size() < this.maxConcurrentCalls && waiting.hasNext()) {
				var next = waiting.next();
				if (this.inFlightServiceIds.add(next.getKey())) {
					sendService(next.getKey(), next.getValue());
					waiting.remove();
				}
			}
		}
	}

	private void sendService(String id, CompletableFuture<@Nullable Void> result) {
		long revision = localRevision(id);
		sendLatestState(id).whenComplete((ok, failure) -> this.runtime.execute(() -> {
			this.inFlightServiceIds.remove(id);
			if (failure == null) {
				onCallSucceeded(id, revision);
				result.complete(null);
			}
			else {
				// The failed call may or may not have changed the catalog.
				this.syncedRevisions.remove(id);
				if (!Objects.equals(this.failedRevisions.put(id, revision), revision)) {
					logSyncFailure("service '" + SafeText.of(id) + "'", failure);
				}
				result.completeExceptionally(failure);
			}
			this.services.publishSnapshot();
			startQueuedCalls();
		}));
	}

	private CompletableFuture<@Nullable Void> sendLatestState(String id) {
		LocalServiceState.RegisteredService local = this.services.find(id);
		if (local == null) {
			return isOutOfSync(id) ? callWithTimeout(() -> this.backend.deregister(id))
					: CompletableFuture.completedFuture(null);
		}
		ServiceEntry entry = entryWithAddress(local);
		return isOutOfSync(id) ? callWithTimeout(() -> this.backend.register(entry))
				: callWithTimeout(() -> this.backend.confirm(entry));
	}

	private void onCallSucceeded(String id, long revision) {
		if (localRevision(id) != NO_REVISION) {
			this.syncedRevisions.put(id, revision);
		}
		else if (revision == NO_REVISION) {
			this.pendingDeletes.remove(id);
		}
		if (this.failedRevisions.remove(id) != null) {
			logger.info("Service '{}' is in sync with catalog '{}' again", SafeText.of(id), this.backendName);
		}
	}

	private void logSyncFailure(String what, Throwable failure) {
		if (this.stopped) {
			return;
		}
		Throwable reason = Futures.unwrapCompletionException(failure);
		logger.warn("Could not sync {} to catalog '{}', retrying later: {}", what, this.backendName,
				SafeText.describe(reason));
	}

	private <T> CompletableFuture<T> callWithTimeout(Supplier<CompletableFuture<T>> call) {
		CompletableFuture<T> limited = new CompletableFuture<>();
		this.callExecutor.execute(() -> {
			CompletableFuture.completedFuture(call).thenCompose(Supplier::get).whenComplete((value, failure) -> {
				if (failure != null) {
					limited.completeExceptionally(failure);
				}
				else {
					limited.complete(value);
				}
			});
		});
		if (!limited.isDone()) {
			this.runtime.schedule(this.timeoutNanos, () -> limited.completeExceptionally(
					new TimeoutException("Catalog '" + this.backendName + "' did not respond in time")));
		}
		return limited;
	}

}
