package io.membership.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.membership.ConfigException;
import io.membership.Subscription;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.coordinate.Coordinate;
import io.membership.cluster.keys.ClusterKeys;
import io.membership.cluster.keys.KeyManager;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.runtime.Futures;
import io.membership.runtime.LoopCalls;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import io.membership.runtime.TransportFactory;
import org.jspecify.annotations.Nullable;

/**
 * A member of a cluster that speaks Serf's protocol. Members have tags; they leave or
 * fail, and the cluster remembers them for a while. User events are ordered by a Lamport
 * clock, queries are answered directly to the sender, and encryption keys can change at
 * run time. A member also keeps network coordinates, and a snapshot from which it rejoins
 * after a restart. Wire-compatible with Serf agents.
 * <p>
 * Every method may be called from any thread. Methods that return a future never block,
 * and report every failure through it: an invalid argument as an
 * {@link IllegalArgumentException}, and a member that is not running or has left the
 * cluster as an {@link IllegalStateException}.
 * <p>
 * A cluster that was shut down can be started again. It then continues with its
 * listeners, its tags, its clocks and the members that it knew: listeners receive what
 * has changed meanwhile, and no event twice.
 *
 * @since 0.1.0
 */
@SuppressWarnings("DoNotCallSuggester")
public final class Cluster implements AutoCloseable {

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

	private final ClusterConfig config;

	private final ClusterCore core;

	private final Memberlist memberlist;

	private final MemberReader reader;

	private final KeyManager keys;

	/** The end of the present run, or of the previous one until the next start. */
	private volatile End end = new End();

	private static final class End {

		private final AtomicBoolean begun = new AtomicBoolean();

		private final CompletableFuture<Void> reached = new CompletableFuture<>();

	}

	private Cluster(ClusterConfig config, ClusterCore core, Memberlist memberlist) {
		this.config = config;
		this.core = core;
		this.memberlist = memberlist;
		this.reader = new MemberReader(core.persistent().view(), memberlist);
		this.keys = new ClusterKeys(new KeyRounds(this::query), this::presentNames, this::failedNames,
				this::isGoneForGood);
	}

	/**
	 * Creates a member without starting it. A listener that {@linkplain #subscribe
	 * subscribes} before the start receives every event.
	 * @param config the settings
	 * @param transports creates the transport
	 * @return the member
	 * @throws ConfigException if a setting is invalid
	 */
	public static Cluster create(ClusterConfig config, TransportFactory transports) {
		return create(config, GossipHooks.none(), transports);
	}

	/**
	 * Creates a member with hooks into the gossip layer, without starting it.
	 * @param config the settings
	 * @param hooks the hooks, called off the event loop
	 * @param transports creates the transport
	 * @return the member
	 * @throws ConfigException if a setting is invalid
	 */
	public static Cluster create(ClusterConfig config, GossipHooks hooks, TransportFactory transports) {
		config.check();
		ClusterCore core = new ClusterCore(config, hooks,
				MemoryBudget.of(config.memberlist().limits().memory(), transports.maxMemory()));
		MemberlistConfig gossip = config.memberlist()
			.withMetadata(ClusterConfig.encodeTags(config.tags(), config.protocolVersion()))
			.withVersions((versions) -> versions.withDelegateMin(ClusterConfig.PROTOCOL_MIN)
				.withDelegateMax(ClusterConfig.PROTOCOL_MAX)
				.withDelegateCurrent(config.protocolVersion()));
		Memberlist memberlist = Memberlist.create(gossip, core, transports);
		core.memberlist(memberlist);
		return new Cluster(config, core, memberlist);
	}

	/**
	 * Binds the sockets and starts the protocol. If a snapshot of an earlier run exists,
	 * reads it first and joins its members in the background.
	 * @throws IOException if the address or port cannot be bound
	 * @throws ConfigException if the snapshot file cannot be read
	 * @throws IllegalStateException if it is running, or its shutdown has not ended
	 */
	public void start() throws IOException {
		End last = this.end;
		if (last.begun.get()) {
			if (!last.reached.isDone()) {
				throw new IllegalStateException("Member '" + this.config.memberlist().name()
						+ "' is shutting down; wait until the future of shutdown() completes");
			}
			this.end = new End();
		}
		this.core.start();
	}

	/**
	 * Joins the cluster through known addresses.
	 * @param addresses the addresses, in the formats that {@link Memberlist#join} accepts
	 * @param ignoreOld whether to ignore user events from before the join
	 * @return the number of members reached, and the failures; fails with an
	 * {@link IllegalStateException} once this member has begun to leave
	 */
	public CompletableFuture<JoinResult> join(Collection<String> addresses, boolean ignoreOld) {
		return onParts((parts) -> parts.arrivals().join(addresses, ignoreOld));
	}

	/**
	 * Returns all known members, including left and failed ones that are still
	 * remembered.
	 * @return a snapshot, sorted by name
	 */
	public List<ClusterMember> members() {
		return this.reader.all();
	}

	/**
	 * Looks up a member.
	 * @param name its name
	 * @return the member, or empty if it is unknown
	 */
	public Optional<ClusterMember> member(String name) {
		return this.reader.named(name);
	}

	/**
	 * Returns the members that the snapshot named when this run began: those that were
	 * alive or had failed at the end of the previous run.
	 * @return the names, without this member's own; empty without a snapshot
	 */
	public Set<String> remembered() {
		return this.core.persistent().snapshot().others(this.config.memberlist().name()).keySet();
	}

	/**
	 * Replaces the tags of this member and announces them.
	 * @param tags all tags, up to 512 bytes when encoded
	 * @return completes when the change is queued for gossip; fails with a
	 * {@link ConfigException} if they are too large, and with an
	 * {@link IllegalStateException} once this member has begun to leave
	 */
	public CompletableFuture<Void> updateTags(Map<String, String> tags) {
		return onParts((parts) -> {
			if (!this.core.isRunning()) {
				return CompletableFuture.failedFuture(calls().notRunning());
			}
			return calls().follow(parts.tags().change(tags));
		});
	}

	/**
	 * Sends a user event to the whole cluster, this member included. The events of one
	 * member are sent in the order of these calls, no faster than the other members can
	 * receive them; the others wait.
	 * @param name its name
	 * @param payload its payload; name and payload together must not exceed the
	 * configured limit
	 * @param coalesce whether receivers may deliver only the latest event of that name
	 * @return completes when its turn to be sent has come, so a caller with many events
	 * can wait; fails with an {@link IllegalArgumentException} if it is too large, and
	 * with an {@link IllegalStateException} if as many events wait as
	 * {@link EventsConfig#queueCapacity()} allows
	 */
	public CompletableFuture<@Nullable Void> publish(String name, byte[] payload, boolean coalesce) {
		return publish(name, payload, coalesce, null);
	}

	/**
	 * Sends a user event that belongs to a trace. Members that use this library get the
	 * span with the event, if both fit into the limit of its size, and if gossip carries
	 * the event: a member that was absent gets it later, without the span.
	 * @param name its name
	 * @param payload its payload
	 * @param coalesce whether receivers may deliver only the latest event of that name
	 * @param traceParent the span in which the application publishes, as in W3C's header
	 * traceparent; {@code null} for none. Malformed text counts as none: tracing never
	 * stops an event
	 * @return as {@link #publish(String, byte[], boolean)} does
	 */
	public CompletableFuture<@Nullable Void> publish(String name, byte[] payload, boolean coalesce,
			@Nullable String traceParent) {
		EventContent content = new EventContent(name, payload.clone(), coalesce, TraceParent.orNull(traceParent));
		return Futures.attempt(() -> {
			UserEvents.checkSize(this.config, name, content.payload());
			return call((parts, result) -> parts.outgoing().publish(content, result));
		});
	}

	/**
	 * Leaves the cluster: announces an intent first, so other members do not mistake the
	 * leave for a failure, and then leaves the gossip layer. The member keeps answering
	 * until {@link #shutdown()}.
	 * @return completes as soon as all other members have acknowledged the leave, at the
	 * latest after {@link LeaveConfig#propagateDelay()}; immediately if there is no other
	 * member, or this one has left before. Fails with an {@link IllegalStateException}
	 * while another leave is in progress
	 */
	public CompletableFuture<@Nullable Void> leave() {
		return onParts((parts) -> parts.departures().leave());
	}

	/**
	 * Declares a failed member left, so no member tries to reconnect to it. A member that
	 * is alive refutes this.
	 * @param name its name
	 * @param prune whether all members also forget it at once
	 * @return completes when the intent has been gossiped; fails with a
	 * {@link TimeoutException} after the broadcast time-out, and with an
	 * {@link IllegalArgumentException} for this member itself
	 */
	public CompletableFuture<@Nullable Void> forceLeave(String name, boolean prune) {
		return onParts((parts) -> this.core.isRunning() ? parts.departures().force(name, prune)
				: CompletableFuture.failedFuture(calls().notRunning()));
	}

	/**
	 * Forgets a failed or left member at once, on this member only.
	 * @param name its name
	 * @return whether a member was forgotten
	 */
	public CompletableFuture<Boolean> forget(String name) {
		return call((parts, result) -> result.complete(parts.members().forgetGone(name)));
	}

	/**
	 * Returns the network coordinate of a member: this member's own, or the latest one
	 * received from another.
	 * @param name name of the member
	 * @return the coordinate, or empty if it is unknown
	 */
	public Optional<Coordinate> coordinate(String name) {
		ClusterParts parts = this.core.parts();
		Coordinates coordinates = (parts != null) ? parts.coordinates() : null;
		return Optional.ofNullable((coordinates != null) ? coordinates.of(name) : null);
	}

	/**
	 * Sends a query to the cluster, this member included if it matches the filters.
	 * @param request the query and its filters
	 * @param listener receives acks and answers; not called if this member is not running
	 * @return the query; its futures fail with an {@link IllegalStateException} if this
	 * member is not running
	 */
	public PendingQuery query(QueryRequest request, QueryListener listener) {
		ClusterParts parts = this.core.parts();
		return (parts != null && this.core.isRunning()) ? parts.queries().ask(request, listener)
				: new RefusedQuery(calls().notRunning());
	}

	/**
	 * Returns the default time-out of queries, which grows with the cluster.
	 * @return gossip interval times multiplier times ceil(log10(members + 1))
	 */
	public Duration defaultQueryTimeout() {
		return QueryTimeout.of(this.config, this.memberlist);
	}

	/**
	 * Adds a listener. It receives all later events, on another thread and one at a time.
	 * Each listener has a bounded mailbox, so a slow one does not delay the others. When
	 * the mailbox is full, user events and queries are dropped and counted, and events of
	 * one member are merged into their net effect.
	 * @param listener receives the events
	 * @return ends the subscription
	 * @see ClusterMetrics#listeners()
	 */
	public Subscription subscribe(ClusterListener listener) {
		return subscribe(listener, false);
	}

	/**
	 * Adds a listener whose events are collected until {@link Subscription#resume()}.
	 * @param listener receives the events, as for {@link #subscribe}
	 * @return resumes and ends the subscription
	 */
	public Subscription subscribePaused(ClusterListener listener) {
		return subscribe(listener, true);
	}

	/**
	 * Adds a listener for some kinds of events, which are collected until
	 * {@link Subscription#resume()}. Separate listeners for user events and queries can
	 * wait in one for what the other does.
	 * @param listener receives the events, as for {@link #subscribe}
	 * @param kinds the kinds of events that it receives
	 * @return resumes and ends the subscription
	 */
	public Subscription subscribePaused(ClusterListener listener, Set<Class<? extends ClusterEvent>> kinds) {
		return this.core.persistent()
			.subscribers()
			.add(listener.getClass().getName(), listener::clusterEvent, true,
					(event) -> kinds.contains(event.getClass()));
	}

	/**
	 * Returns the manager of the encryption keys of the whole cluster.
	 * @return the manager
	 */
	public KeyManager keys() {
		return this.keys;
	}

	/**
	 * Returns the lifecycle state of this member.
	 * @return the state
	 */
	public ClusterState state() {
		return this.core.persistent().lifecycle().state();
	}

	/**
	 * Returns the current tags of this member, without the tag that the cluster itself
	 * adds ({@link StateChannel#TAG}).
	 * @return all tags, sorted by name
	 */
	public Map<String, String> tags() {
		return this.core.persistent().tags().get();
	}

	/**
	 * Opens a channel on which members that run this library share a state. When the
	 * first channel opens, this member announces its support by the tag
	 * {@value StateChannel#TAG}.
	 * @param settings name and settings; must be the same on every member
	 * @param state this member's copy of the state
	 * @return the channel
	 * @throws IllegalStateException if this member is not running, speaks a protocol
	 * without tags, or already has an open channel of that name
	 * @throws ConfigException if there is no room for the tag
	 */
	public StateChannel channel(StateChannelConfig settings, ReplicatedState state) {
		return requireRunning().channels().open(settings, state);
	}

	/**
	 * Returns the event loop, the clock and the randomness of this member, for layers
	 * built on it.
	 * @return the runtime
	 * @throws IllegalStateException if this member was not started
	 */
	public NodeRuntime runtime() {
		return context().runtime();
	}

	/**
	 * Returns the memory for what other nodes say, for layers built on this member. Each
	 * run has its own.
	 * @return the budget, which {@link io.membership.gossip.LimitsConfig#memory()} sizes
	 * @throws IllegalStateException if this member was not started
	 */
	public MemoryBudget memory() {
		return context().memory();
	}

	private ClusterContext context() {
		ClusterParts parts = this.core.parts();
		if (parts == null) {
			throw new IllegalStateException("Member '" + this.config.memberlist().name() + "' was not started");
		}
		return parts.context();
	}

	/**
	 * Returns the counters and gauges of this member.
	 * @return a live view of the metrics
	 */
	public ClusterMetrics metrics() {
		return this.core.metrics();
	}

	/**
	 * Returns the settings.
	 * @return the configuration
	 */
	public ClusterConfig config() {
		return this.config;
	}

	/**
	 * Returns the gossip layer below.
	 * @return the member of the gossip cluster
	 */
	public Memberlist memberlist() {
		return this.memberlist;
	}

	/**
	 * Stops this member without announcing a leave. First writes pending changes to the
	 * snapshot, which may take a quarter of a second. Idempotent.
	 * @return completes when the sockets are closed
	 */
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

	/**
	 * Registers an action to run after this member has been shut down, for layers built
	 * on it.
	 * @param action the action; must not block
	 */
	public void whenShutDown(Runnable action) {
		this.end.reached.thenRun(action);
	}

	/** Shuts the member down and waits up to 5 s until its sockets are closed. */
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

	private Subscription subscribe(ClusterListener listener, boolean paused) {
		return this.core.persistent().subscribers().add(listener.getClass().getName(), listener::clusterEvent, paused);
	}

	private LoopCalls calls() {
		return this.core.persistent().calls();
	}

	private ClusterParts requireRunning() {
		ClusterParts parts = this.core.parts();
		if (parts == null || !this.core.isRunning()) {
			throw calls().notRunning();
		}
		return parts;
	}

	private boolean isGoneForGood(String name) {
		MemberEntry member = this.core.persistent().view().get(name);
		return member == null || member.state() == MemberState.LEFT;
	}

	private Set<String> failedNames() {
		return this.core.persistent()
			.view()
			.sorted()
			.stream()
			.filter((member) -> member.state() == MemberState.FAILED)
			.map(MemberEntry::name)
			.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	private Set<String> presentNames() {
		Set<String> names = new LinkedHashSet<>();
		this.memberlist.members().forEach((member) -> names.add(member.name()));
		return names;
	}

}
