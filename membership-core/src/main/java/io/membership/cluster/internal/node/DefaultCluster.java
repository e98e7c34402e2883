package io.membership.cluster.internal.node;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
import io.membership.cluster.internal.TraceParent;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.config.DefaultClusterConfig;
import io.membership.cluster.internal.events.EventContent;
import io.membership.cluster.internal.keys.ClusterKeys;
import io.membership.cluster.internal.members.Coordinates;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.query.IncomingQuery;
import io.membership.cluster.internal.query.QueryKeyTransport;
import io.membership.cluster.internal.query.QuerySender;
import io.membership.cluster.internal.query.RefusedQuery;
import io.membership.cluster.keys.KeyManager;
import io.membership.gossip.JoinResult;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.NetworkConfig;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.internal.SortedMembers;
import io.membership.internal.spi.Coordinate;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.spi.TransportFactory;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Cluster} by passing calls from application threads to the event loop.
 */
public final class DefaultCluster implements InternalCluster {

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

	private final ClusterCore core;

	private final InternalMemberlist memberlist;

	private final SortedMembers members;

	private final KeyManager keys;

	private DefaultCluster(ClusterCore core, InternalMemberlist memberlist) {
		this.core = core;
		this.memberlist = memberlist;
		this.members = core.persistentParts().view().published();
		this.keys = new ClusterKeys(new QueryKeyTransport(this::query, memberlist.config().encryption()),
				this::presentMemberNames, this::failedMemberNames, this::hasLeftOrIsUnknown);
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
		core.setMemberlist(memberlist);
		return new DefaultCluster(core, memberlist);
	}

	@Override
	public void start() throws IOException {
		this.core.start();
	}

	@Override
	public void setIdentity(String name, NetworkConfig network) {
		this.core.setIdentity(name, network);
	}

	@Override
	public CompletableFuture<JoinResult> join(Collection<String> addresses, boolean ignoreOld) {
		return callIfStarted((parts) -> {
			requireNameNotLost();
			return parts.joinCoordinator.join(addresses, ignoreOld);
		});
	}

	@Override
	public List<ClusterMember> allMembers() {
		return this.members.all();
	}

	@Override
	public List<ClusterMember> members() {
		return this.members.eligible();
	}

	@Override
	public boolean isActive() {
		return state() == LifecycleState.ALIVE && memberlist().isActive();
	}

	@Override
	public Subscription subscribeToMembers(BiConsumer<MemberChange, ClusterMember> listener) {
		String name = Mailbox.nameFor("member events", listener);
		return this.core.persistentParts().memberSubscribers().add(name, (event) -> {
			if (event instanceof SerfEvent.MembersChanged change) {
				change.members().forEach((member) -> listener.accept(change.type(), member));
			}
		}, false);
	}

	@Override
	public Optional<ClusterMember> member(String name) {
		return this.members.find(name);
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
		return Futures.callCatching(() -> {
			// A member that has lost its name can return, and must not bring a removed
			// tag back.
			boolean removesWhileWithdrawn = tags.isEmpty() && state() == LifecycleState.NAME_LOST;
			ClusterParts parts = removesWhileWithdrawn ? Objects.requireNonNull(this.core.parts())
					: requireRunningParts();
			return loopCalls().completeOffLoop(parts.tagAnnouncer.updateTags(tags, remove));
		});
	}

	@Override
	public CompletableFuture<@Nullable Void> publish(String name, byte[] payload, boolean coalesce) {
		return publish(name, payload, coalesce, null);
	}

	@Override
	public CompletableFuture<@Nullable Void> publish(String name, byte[] payload, boolean coalesce,
			@Nullable String traceParent) {
		EventContent content = new EventContent(name, payload.clone(), coalesce, TraceParent.validOrNull(traceParent));
		return callIfStarted((running) -> {
			running.userEvents.checkSize(content);
			return callOnEventLoop((parts, result) -> parts.outgoingEvents.publish(content, result));
		});
	}

	@Override
	public CompletableFuture<@Nullable Void> announceLeave() {
		return callIfStarted((parts) -> parts.leaveCoordinator.announceLeave());
	}

	@Override
	public CompletableFuture<@Nullable Void> leave() {
		return callIfStarted((parts) -> parts.leaveCoordinator.leave());
	}

	@Override
	public CompletableFuture<@Nullable Void> forceLeave(String name, boolean prune) {
		return Futures.callCatching(() -> requireRunningParts().leaveCoordinator.forceLeave(name, prune));
	}

	@Override
	public CompletableFuture<Boolean> forget(String name) {
		return callOnEventLoop((parts, result) -> result.complete(parts.forgetMember(name)));
	}

	@Override
	public Optional<Coordinate> coordinate(String name) {
		ClusterParts parts = this.core.parts();
		Coordinates coordinates = (parts != null) ? parts.coordinates : null;
		return Optional.ofNullable((coordinates != null) ? coordinates.coordinateOf(name) : null);
	}

	@Override
	public PendingQuery query(QueryRequest request, QueryListener listener) {
		return query(request, listener, null);
	}

	@Override
	public PendingQuery query(QueryRequest request, QueryListener listener, @Nullable Set<String> awaitedMembers) {
		try {
			return requireRunningParts().querySender.sendQuery(request, listener, awaitedMembers);
		}
		catch (IllegalStateException ex) {
			return new RefusedQuery(ex);
		}
	}

	@Override
	public Duration defaultQueryTimeout() {
		return QuerySender.defaultTimeout(this.core.config(), this.memberlist);
	}

	@Override
	public Subscription subscribe(SerfListener listener) {
		return this.core.persistentParts()
			.subscribers()
			.add(Mailbox.nameFor("cluster events", listener), (event) -> deliverUnlessExpired(event, listener), false);
	}

	@Override
	public Subscription subscribePaused(String name, SerfListener listener, Set<Class<? extends SerfEvent>> kinds) {
		return this.core.persistentParts()
			.subscribers()
			.add(name, (event) -> deliverUnlessExpired(event, listener), true,
					(event) -> kinds.contains(event.getClass()), true);
	}

	@Override
	public Subscription subscribeSlowListener(String name, SerfListener listener, Predicate<SerfEvent> wanted) {
		return this.core.persistentParts().subscribers().add(name, listener::clusterEvent, true, wanted, false);
	}

	@Override
	public KeyManager keys() {
		return this.keys;
	}

	@Override
	public LifecycleState state() {
		return this.core.persistentParts().lifecycle().state();
	}

	@Override
	public Map<String, String> tags() {
		return this.core.persistentParts().tags().get();
	}

	@Override
	public void setConsoleLocation(String location) {
		this.core.persistentParts().consoleLocation().set(location);
	}

	@Override
	public void whenNameLostOrHeld(Runnable action) {
		this.core.persistentParts().lifecycle().addTransitionListener((state) -> {
			if (state == LifecycleState.NAME_LOST || state == LifecycleState.ALIVE) {
				runtime().blockingExecutor().execute(action);
			}
		});
	}

	@Override
	public NodeRuntime runtime() {
		return context().runtime();
	}

	@Override
	public RunningListeners runningListeners() {
		return this.memberlist.runningListeners();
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
		return parts.context;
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
		this.core.persistentParts().lifecycle().markShutDown();
		return this.memberlist.shutdown();
	}

	@Override
	public void whenShutDown(Runnable action) {
		this.core.whenStopped(action);
	}

	@Override
	public void close() {
		Futures.await(shutdown(), CLOSE_TIMEOUT);
	}

	/**
	 * Runs an operation on the calling thread. The future fails if the member was never
	 * started.
	 */
	private <T extends @Nullable Object> CompletableFuture<T> callIfStarted(
			Function<ClusterParts, CompletableFuture<T>> operation) {
		ClusterParts parts = this.core.parts();
		return (parts != null) ? Futures.callCatching(() -> operation.apply(parts))
				: CompletableFuture.failedFuture(loopCalls().notRunningException());
	}

	/** Runs a call on the event loop; the future fails if the member is not running. */
	private <T extends @Nullable Object> CompletableFuture<T> callOnEventLoop(
			BiConsumer<ClusterParts, LoopCalls.Result<T>> work) {
		return Futures.callCatching(() -> {
			ClusterParts parts = requireRunningParts();
			return loopCalls().call((result) -> work.accept(parts, result));
		});
	}

	private ClusterParts requireRunningParts() {
		requireNameNotLost();
		ClusterParts parts = this.core.parts();
		if (parts == null || !this.core.isRunning()) {
			throw loopCalls().notRunningException();
		}
		if (parts.leaveCoordinator.hasLeaveBegun()) {
			throw new IllegalStateException(
					"Member '" + name() + "' has left the cluster; shut it down and start it again to join");
		}
		return parts;
	}

	private void requireNameNotLost() {
		if (state() == LifecycleState.NAME_LOST) {
			throw new IllegalStateException("Member '" + name() + "' has lost a name conflict, and rejoins when the "
					+ "other node with that name is gone. Give each member a unique membership.node-name");
		}
	}

	/** A query can expire while it waits in the mailbox. */
	private static void deliverUnlessExpired(SerfEvent event, SerfListener listener) {
		boolean expired = event instanceof SerfEvent.Query query && query.query() instanceof IncomingQuery incoming
				&& incoming.skipIfExpired();
		if (!expired) {
			listener.clusterEvent(event);
		}
	}

	private LoopCalls loopCalls() {
		return this.core.persistentParts().loopCalls();
	}

	private boolean hasLeftOrIsUnknown(String name) {
		MemberEntry member = this.core.persistentParts().view().get(name);
		return member == null || member.state() == MemberStatus.LEFT;
	}

	private Set<String> failedMemberNames() {
		return allMembers().stream()
			.filter(ClusterMember::hasFailed)
			.map(ClusterMember::name)
			.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	private Set<String> presentMemberNames() {
		Set<String> names = new LinkedHashSet<>();
		this.memberlist.gossipMembers().forEach((member) -> names.add(member.name()));
		return names;
	}

}
