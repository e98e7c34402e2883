package io.membership.cluster.internal.node;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.Subscription;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.GossipHooks;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.SerfListener;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.InternalCluster;
import io.membership.cluster.internal.TraceParent;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.config.DefaultClusterConfig;
import io.membership.cluster.internal.coordinate.Coordinate;
import io.membership.cluster.internal.events.EventContent;
import io.membership.cluster.internal.keys.ClusterKeys;
import io.membership.cluster.internal.members.Coordinates;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.members.MemberReader;
import io.membership.cluster.internal.query.IncomingQuery;
import io.membership.cluster.internal.query.KeyRounds;
import io.membership.cluster.internal.query.QueryTimeout;
import io.membership.cluster.internal.query.RefusedQuery;
import io.membership.cluster.keys.KeyManager;
import io.membership.gossip.JoinResult;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.NetworkConfig;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.internal.runtime.Futures;
import io.membership.internal.runtime.LoopCalls;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.TransportFactory;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Cluster} by passing calls from application threads to the event loop.
 */
public final class DefaultCluster implements InternalCluster {

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

	private final ClusterCore core;

	private final InternalMemberlist memberlist;

	private final MemberReader reader;

	private final KeyManager keys;

	/** The shutdown of the current run, or of the previous one until the next start. */
	private volatile End end = new End();

	private static final class End {

		private final AtomicBoolean begun = new AtomicBoolean();

		private final CompletableFuture<Void> reached = new CompletableFuture<>();

	}

	private DefaultCluster(ClusterCore core, InternalMemberlist memberlist) {
		this.core = core;
		this.memberlist = memberlist;
		this.reader = new MemberReader(core.persistent().view(), memberlist);
		this.keys = new ClusterKeys(new KeyRounds(this::query, memberlist.config().encryption()), this::presentNames,
				this::failedNames, this::isGoneForGood);
	}

	public static InternalCluster create(ClusterConfig config, GossipHooks hooks, TransportFactory transports) {
		config.check();
		ClusterCore core = new ClusterCore(config, hooks,
				MemoryBudget.of(config.memberlist().limits().memory(), transports.maxMemory()));
		MemberlistConfig gossip = config.memberlist()
			.withMetadata(DefaultClusterConfig.encodeTags(config.tags(), config.protocolVersion()))
			.withVersions((versions) -> versions.withDelegateMin(DefaultClusterConfig.PROTOCOL_MIN)
				.withDelegateMax(DefaultClusterConfig.PROTOCOL_MAX)
				.withDelegateCurrent(config.protocolVersion()));
		InternalMemberlist memberlist = DefaultMemberlist.create(gossip, core, transports);
		core.memberlist(memberlist);
		InternalCluster cluster = new DefaultCluster(core, memberlist);
		memberlist.whenFailed((cause) -> cluster.shutdown());
		return cluster;
	}

	@Override
	public void start() throws IOException {
		End last = this.end;
		if (last.begun.get()) {
			if (!last.reached.isDone()) {
				throw new IllegalStateException("Member '" + this.core.config().memberlist().name()
						+ "' is shutting down; wait until the future of shutdown() completes");
			}
			this.end = new End();
		}
		this.core.start();
	}

	@Override
	public void setIdentity(String name, NetworkConfig network) {
		this.core.setIdentity(name, network);
	}

	@Override
	public CompletableFuture<JoinResult> join(Collection<String> addresses, boolean ignoreOld) {
		return onParts((parts) -> parts.arrivals().join(addresses, ignoreOld));
	}

	@Override
	public List<ClusterMember> allMembers() {
		return this.reader.all();
	}

	@Override
	public boolean isActive() {
		return state() == LifecycleState.ALIVE && memberlist().isActive();
	}

	@Override
	public Subscription subscribeToMembers(BiConsumer<MemberChange, ClusterMember> listener) {
		Subscription subscription = subscribePaused((event) -> {
			if (event instanceof SerfEvent.MembersChanged change) {
				change.members().forEach((member) -> listener.accept(change.type(), member));
			}
		}, Set.of(SerfEvent.MembersChanged.class));
		subscription.resume();
		return subscription;
	}

	@Override
	public Optional<ClusterMember> member(String name) {
		return this.reader.named(name);
	}

	@Override
	public CompletableFuture<Void> updateTags(Map<String, String> tags, Collection<String> remove) {
		return changeTags(tags, remove::contains);
	}

	@Override
	public CompletableFuture<Void> replaceTags(Map<String, String> tags) {
		return changeTags(tags, (name) -> true);
	}

	private CompletableFuture<Void> changeTags(Map<String, String> tags, Predicate<String> remove) {
		return onParts((parts) -> {
			if (!this.core.isRunning()) {
				return CompletableFuture.failedFuture(calls().notRunning());
			}
			return calls().follow(parts.tags().change(tags, remove));
		});
	}

	@Override
	public CompletableFuture<@Nullable Void> publish(String name, byte[] payload, boolean coalesce) {
		return publish(name, payload, coalesce, null);
	}

	@Override
	public CompletableFuture<@Nullable Void> publish(String name, byte[] payload, boolean coalesce,
			@Nullable String traceParent) {
		EventContent content = new EventContent(name, payload.clone(), coalesce, TraceParent.orNull(traceParent));
		return onParts((running) -> {
			running.outgoing().check(content);
			return call((parts, result) -> parts.outgoing().publish(content, result));
		});
	}

	@Override
	public CompletableFuture<@Nullable Void> announceLeave() {
		return onParts((parts) -> parts.departures().announceLeave());
	}

	@Override
	public CompletableFuture<@Nullable Void> leave() {
		return onParts((parts) -> parts.departures().leave());
	}

	@Override
	public CompletableFuture<@Nullable Void> forceLeave(String name, boolean prune) {
		return onParts((parts) -> this.core.isRunning() ? parts.departures().force(name, prune)
				: CompletableFuture.failedFuture(calls().notRunning()));
	}

	@Override
	public CompletableFuture<Boolean> forget(String name) {
		return call((parts, result) -> result.complete(parts.forgetMember(name)));
	}

	@Override
	public Optional<Coordinate> coordinate(String name) {
		ClusterParts parts = this.core.parts();
		Coordinates coordinates = (parts != null) ? parts.coordinates() : null;
		return Optional.ofNullable((coordinates != null) ? coordinates.of(name) : null);
	}

	@Override
	public PendingQuery query(QueryRequest request, QueryListener listener) {
		ClusterParts parts = this.core.parts();
		return (parts != null && this.core.isRunning()) ? parts.queries().ask(request, listener)
				: new RefusedQuery(calls().notRunning());
	}

	@Override
	public Duration defaultQueryTimeout() {
		return QueryTimeout.of(this.core.config(), this.memberlist);
	}

	@Override
	public Subscription subscribe(SerfListener listener) {
		return this.core.persistent()
			.subscribers()
			.add(listener.getClass().getName(), (event) -> deliver(event, listener), false);
	}

	@Override
	public Subscription subscribePaused(SerfListener listener, Set<Class<? extends SerfEvent>> kinds) {
		return this.core.persistent()
			.subscribers()
			.add(listener.getClass().getName(), (event) -> deliver(event, listener), true,
					(event) -> kinds.contains(event.getClass()));
	}

	@Override
	public KeyManager keys() {
		return this.keys;
	}

	@Override
	public LifecycleState state() {
		return this.core.persistent().lifecycle().state();
	}

	@Override
	public Map<String, String> tags() {
		return this.core.persistent().tags().get();
	}

	@Override
	public void setConsole(String location) {
		this.core.persistent().console().set(location);
	}

	@Override
	public NodeRuntime runtime() {
		return context().runtime();
	}

	@Override
	public MemoryBudget memory() {
		return context().memory();
	}

	private ClusterContext context() {
		ClusterParts parts = this.core.parts();
		if (parts == null) {
			throw new IllegalStateException("Member '" + this.core.config().memberlist().name() + "' was not started");
		}
		return parts.context();
	}

	@Override
	public ClusterMetrics metrics() {
		return this.core.metrics();
	}

	@Override
	public ClusterConfig config() {
		return this.core.config();
	}

	@Override
	public InternalMemberlist memberlist() {
		return this.memberlist;
	}

	@Override
	public CompletableFuture<Void> shutdown() {
		End present = this.end;
		if (present.begun.compareAndSet(false, true)) {
			this.core.stop().thenCompose((drained) -> this.memberlist.shutdown()).whenComplete((ok, failure) -> {
				calls().close();
				present.reached.complete(null);
			});
		}
		return present.reached;
	}

	@Override
	public void whenShutDown(Runnable action) {
		this.end.reached.thenRun(action);
	}

	@Override
	public void close() {
		Futures.await(shutdown(), CLOSE_TIMEOUT);
	}

	/** Calls the parts; the future fails if the member was not started. */
	private <T extends @Nullable Object> CompletableFuture<T> onParts(
			Function<ClusterParts, CompletableFuture<T>> operation) {
		ClusterParts parts = this.core.parts();
		return (parts != null) ? Futures.attempt(() -> operation.apply(parts))
				: CompletableFuture.failedFuture(calls().notRunning());
	}

	/** Runs a call on the event loop; the future fails if the member is not running. */
	private <T extends @Nullable Object> CompletableFuture<T> call(BiConsumer<ClusterParts, LoopCalls.Result<T>> work) {
		return onParts((parts) -> this.core.isRunning() ? calls().call((result) -> work.accept(parts, result))
				: CompletableFuture.failedFuture(calls().notRunning()));
	}

	/** A query can expire while it waits in the mailbox. */
	private static void deliver(SerfEvent event, SerfListener listener) {
		boolean expired = event instanceof SerfEvent.Query query && query.query() instanceof IncomingQuery incoming
				&& incoming.expire();
		if (!expired) {
			listener.clusterEvent(event);
		}
	}

	private LoopCalls calls() {
		return this.core.persistent().calls();
	}

	private boolean isGoneForGood(String name) {
		MemberEntry member = this.core.persistent().view().get(name);
		return member == null || member.state() == MemberStatus.LEFT;
	}

	private Set<String> failedNames() {
		return this.core.persistent()
			.view()
			.sorted()
			.stream()
			.filter((member) -> member.state() == MemberStatus.FAILED)
			.map(MemberEntry::name)
			.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	private Set<String> presentNames() {
		Set<String> names = new LinkedHashSet<>();
		this.memberlist.gossipMembers().forEach((member) -> names.add(member.name()));
		return names;
	}

}
