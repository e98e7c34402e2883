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
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.membership.catalog.CatalogBackend;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.ServiceEntry;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Synchronizes the local services to one backend and tracks which revisions the backend
 * holds. Each service has at most one call in progress, which sends its latest state.
 * Services do not wait for each other, and new changes go ahead of retries and
 * heartbeats. Confined to the event loop.
 */
public final class BackendSync implements SyncTarget {

	private static final int HEARTBEATS_PER_TTL = 3;

	/** The revision of a service that is not registered. */
	private static final long ABSENT = -1;

	private static final Logger logger = LoggerFactory.getLogger(BackendSync.class);

	private final CatalogBackend backend;

	private final String name;

	private final LocalServiceState services;

	private final NodeRuntime runtime;

	private final long timeoutNanos;

	private final long heartbeatNanos;

	/** Runs calls to external backends, which may block. */
	private final Executor calls;

	private final int maxCalls;

	/** Supplies the address of services that have none. */
	private final Supplier<String> defaultAddress;

	/** The revision of each service in the catalog. */
	private final Map<String, Long> held = new HashMap<>();

	/** Services that the catalog may hold but should not. */
	private final TreeSet<String> deletes = new TreeSet<>();

	/** The revision of each service whose last call has failed. */
	private final Map<String, Long> failed = new HashMap<>();

	/** Services with a new change that wait for their call. */
	private final Map<String, CompletableFuture<@Nullable Void>> urgent = new LinkedHashMap<>();

	/** Services that wait for a retry, a repair or a heartbeat. */
	private final Map<String, CompletableFuture<@Nullable Void>> background = new LinkedHashMap<>();

	private final Set<String> busy = new HashSet<>();

	public BackendSync(CatalogBackend backend, LocalServiceState services, NodeRuntime runtime,
			CatalogConfig.Sync config, Executor calls, int maxCalls, Supplier<String> defaultAddress) {
		this.maxCalls = maxCalls;
		this.defaultAddress = defaultAddress;
		this.name = backend.name();
		this.heartbeatNanos = backend.timeToLive().toNanos() / HEARTBEATS_PER_TTL;
		this.calls = calls;
		this.backend = backend;
		this.services = services;
		this.runtime = runtime;
		this.timeoutNanos = config.timeout().toNanos();
	}

	/** Marks a deregistered service for deletion. */
	void deregistered(String id) {
		this.held.remove(id);
		this.failed.remove(id);
		this.deletes.add(id);
	}

	/** Cancels the deletion of a service that was registered again. */
	void registered(String id) {
		// the new registration replaces the old one in the catalog
		this.deletes.remove(id);
	}

	boolean isInSync(String id, long revision) {
		Long known = this.held.get(id);
		return known != null && known == revision;
	}

	int pendingDeletes() {
		return this.deletes.size();
	}

	@Override
	public CompletableFuture<@Nullable Void> syncFull() {
		Map<String, Long> before = Map.copyOf(this.held);
		CompletableFuture<@Nullable Void> compared = limited(this.backend::list)
			.thenAcceptAsync((remote) -> compare(before, remote), this.runtime::execute);
		return compared.handleAsync((ok, failure) -> {
			if (failure != null) {
				warn("the services", failure);
			}
			return CompletableFuture.allOf(compared,
					enqueue(this.background, (id) -> isPending(id) && !this.busy.contains(id)));
		}, this.runtime::execute).thenCompose((all) -> all);
	}

	@Override
	public CompletableFuture<@Nullable Void> syncChanges() {
		return enqueue(this.urgent, (id) -> isPending(id) && !Objects.equals(this.failed.get(id), revision(id)));
	}

	@Override
	public CompletableFuture<@Nullable Void> heartbeat(boolean retry) {
		return enqueue(this.background, (id) -> retry || !isPending(id));
	}

	@Override
	public long heartbeatNanos() {
		return this.heartbeatNanos;
	}

	/**
	 * Compares the local services with the catalog, in both directions. Services that
	 * were sent in the meantime are skipped, because the list may be older.
	 */
	private void compare(Map<String, Long> before, Collection<ServiceEntry> remote) {
		Map<String, ServiceEntry> remoteById = new HashMap<>();
		remote.forEach((entry) -> remoteById.put(entry.service().id(), entry));
		remoteById.keySet().stream().filter((id) -> revision(id) == ABSENT).forEach(this.deletes::add);
		for (LocalServiceState.Local local : this.services.all()) {
			if (!entry(local).equals(remoteById.get(local.id()))) {
				this.held.remove(local.id(), before.get(local.id()));
			}
		}
		this.services.publish();
	}

	private long revision(String id) {
		LocalServiceState.Local local = this.services.find(id);
		return (local != null) ? local.revision() : ABSENT;
	}

	private boolean isPending(String id) {
		long revision = revision(id);
		return (revision != ABSENT) ? !isInSync(id, revision) : this.deletes.contains(id);
	}

	private ServiceEntry entry(LocalServiceState.Local local) {
		ServiceEntry entry = local.entry();
		return entry.service().address().isEmpty()
				? new ServiceEntry(entry.service().withAddress(this.defaultAddress.get()), entry.health()) : entry;
	}

	/** Queues a call for each selected service, deregistrations first. */
	private CompletableFuture<@Nullable Void> enqueue(Map<String, CompletableFuture<@Nullable Void>> queue,
			Predicate<String> selected) {
		List<String> ids = new ArrayList<>(this.deletes);
		this.services.all().forEach((local) -> ids.add(local.id()));
		CompletableFuture<?>[] results = ids.stream()
			.filter(selected)
			.map((id) -> queue.computeIfAbsent(id, (key) -> new CompletableFuture<>()))
			.toArray(CompletableFuture<?>[]::new);
		startCalls();
		return CompletableFuture.allOf(results);
	}

	private void startCalls() {
		for (Map<String, CompletableFuture<@Nullable Void>> queue : List.of(this.urgent, this.background)) {
			var waiting = queue.entrySet().iterator();
			while (this.busy.size() < this.maxCalls && waiting.hasNext()) {
				var next = waiting.next();
				if (this.busy.add(next.getKey())) {
					call(next.getKey(), next.getValue());
					waiting.remove();
				}
			}
		}
	}

	private void call(String id, CompletableFuture<@Nullable Void> result) {
		long revision = revision(id);
		send(id).whenComplete((ok, failure) -> this.runtime.execute(() -> {
			this.busy.remove(id);
			if (failure == null) {
				succeeded(id, revision);
				result.complete(null);
			}
			else {
				// the state of the service in the catalog is unknown now
				this.held.remove(id);
				if (!Objects.equals(this.failed.put(id, revision), revision)) {
					warn("service '" + SafeText.of(id) + "'", failure);
				}
				result.completeExceptionally(failure);
			}
			this.services.publish();
			startCalls();
		}));
	}

	private CompletableFuture<@Nullable Void> send(String id) {
		LocalServiceState.Local local = this.services.find(id);
		if (local == null) {
			return isPending(id) ? limited(() -> this.backend.deregister(id)) : CompletableFuture.completedFuture(null);
		}
		ServiceEntry entry = entry(local);
		return isPending(id) ? limited(() -> this.backend.register(entry)) : limited(() -> this.backend.confirm(entry));
	}

	private void succeeded(String id, long revision) {
		if (revision(id) != ABSENT) {
			this.held.put(id, revision);
		}
		else if (revision == ABSENT) {
			this.deletes.remove(id);
		}
		if (this.failed.remove(id) != null) {
			logger.info("Service '{}' is in sync with catalog '{}' again", SafeText.of(id), this.name);
		}
	}

	private void warn(String what, Throwable failure) {
		Throwable reason = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		logger.warn("Could not sync {} to catalog '{}', retrying later: {}", what, this.name, reason.toString());
	}

	private <T> CompletableFuture<T> limited(Supplier<CompletableFuture<T>> call) {
		CompletableFuture<T> limited = new CompletableFuture<>();
		this.calls.execute(() -> {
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
			this.runtime.schedule(this.timeoutNanos, () -> limited
				.completeExceptionally(new TimeoutException("Catalog '" + this.name + "' did not respond in time")));
		}
		return limited;
	}

}
