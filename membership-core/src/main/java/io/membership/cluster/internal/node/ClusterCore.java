package io.membership.cluster.internal.node;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.cluster.ClusterConfig;
import io.membership.cluster.GossipHooks;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.ClusterSnapshot;
import io.membership.cluster.internal.base.Lifecycle;
import io.membership.cluster.internal.base.LocalTags;
import io.membership.cluster.internal.members.ClusterView;
import io.membership.cluster.internal.members.Coordinates;
import io.membership.gossip.Delegates;
import io.membership.gossip.Member;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.NetworkConfig;
import io.membership.gossip.UserDelegate;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.node.LayerContext;
import io.membership.gossip.internal.node.ProtocolLayer;
import io.membership.internal.runtime.LimitedExecutor;
import io.membership.internal.runtime.LoopCalls;
import io.membership.internal.runtime.Mailbox;
import io.membership.internal.runtime.MailboxMetrics;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.Subscribers;
import org.jspecify.annotations.Nullable;

/**
 * Runs Serf's protocol as a layer on gossip: starts and stops the parts, and forwards the
 * gossip layer's callbacks to them.
 */
final class ClusterCore implements ProtocolLayer {

	/**
	 * Number of listeners that can block at the same time without delaying others.
	 */
	private static final int LISTENER_THREADS = 8;

	/**
	 * Number of threads for the replies to queries. Separate, because a listener may wait
	 * for them.
	 */
	private static final int QUERY_LISTENER_THREADS = 4;

	private static final int COMPLETION_THREADS = 4;

	private volatile ClusterConfig config;

	private final GossipHooks hooks;

	private final ClusterMetrics metrics;

	private final PersistentParts persistentParts;

	private @Nullable InternalMemberlist memberlist;

	/** Set once the sockets are bound. */
	private volatile @Nullable ClusterParts parts;

	/**
	 * Creates a member that is not started.
	 * @param config the settings
	 * @param hooks the application's gossip hooks
	 * @param memory bounds the events pending for listeners
	 */
	ClusterCore(ClusterConfig config, GossipHooks hooks, MemoryBudget memory) {
		this.config = config;
		this.hooks = hooks;
		ClusterView view = new ClusterView();
		this.metrics = new ClusterMetrics(view::count);
		Subscribers<SerfEvent> subscribers = new Subscribers<>(
				Mailbox.Limits.of(config.events().queueCapacity(), memory), new EventOverflowRule(),
				this.metrics.listeners(), (work) -> requireParts().listenerExecutor.execute(work),
				() -> requireParts().context.now());
		this.persistentParts = new PersistentParts(new Lifecycle(), new LocalTags(config.tags()), view, subscribers,
				new ClusterSnapshot(config.snapshot().path(), config.snapshot().rejoinAfterLeave()),
				new LoopCalls("Member '" + config.memberlist().name() + "' is not running"), new AtomicReference<>(""));
	}

	void setMemberlist(InternalMemberlist created) {
		this.memberlist = created;
	}

	/** Starts the member. Blocks. */
	void start() throws IOException {
		if (!memberlist().isRunning()) {
			this.persistentParts.lifecycle().resetForRestart();
			this.persistentParts.snapshot().read();
		}
		memberlist().start();
		this.persistentParts.view().addLocalMember(memberlist().localMember(), this.persistentParts.tags().get());
	}

	/**
	 * Returns whether the member has been started and not shut down, and has its name.
	 */
	boolean isRunning() {
		LifecycleState state = this.persistentParts.lifecycle().state();
		return this.parts != null && memberlist().isRunning() && state != LifecycleState.SHUTDOWN
				&& state != LifecycleState.NAME_LOST;
	}

	/**
	 * Stops this layer in any state.
	 * @return completes when the gossip layer may be shut down
	 */
	CompletableFuture<Void> stop() {
		LifecycleState before = this.persistentParts.lifecycle().markShutDown();
		ClusterParts present = this.parts;
		if (before == LifecycleState.NEW || present == null) {
			return CompletableFuture.completedFuture(null);
		}
		return present.shutdown.begin();
	}

	ClusterConfig config() {
		return this.config;
	}

	void setIdentity(String name, NetworkConfig network) {
		memberlist().setIdentity(name, network);
		ClusterConfig before = this.config;
		this.config = before.withMemberlist((gossip) -> gossip.withName(name).withNetwork((former) -> network));
	}

	PersistentParts persistentParts() {
		return this.persistentParts;
	}

	ClusterMetrics metrics() {
		return this.metrics;
	}

	/** Returns the parts, or {@code null} before the sockets are bound. */
	@Nullable ClusterParts parts() {
		return this.parts;
	}

	// called by gossip

	@Override
	public Delegates delegates() {
		return Delegates.none()
			.withEvents(this::onMemberEvent)
			.withUser(new SerfMessageDelegate())
			.withConflict((existing, other) -> requireParts().nameConflicts.onConflict(existing, other))
			.withPing((member, roundTrip, payload) -> {
				Coordinates coordinates = requireParts().coordinates;
				if (coordinates != null) {
					coordinates.onPingCompleted(member, roundTrip, payload);
				}
			})
			.withMerge(this.hooks.merge())
			.withAlive(this.hooks.alive())
			.withObserver(this.hooks.observer());
	}

	@Override
	public MailboxMetrics listenerMetrics() {
		return this.metrics.listeners();
	}

	@Override
	public void onBound(NodeRuntime runtime, LayerContext context) {
		this.parts = new ClusterParts(
				new ClusterContext(this.config, runtime, this.metrics, context.memory(),
						context.memberlist().metrics()::increment),
				context, context.memberlist(), this.persistentParts,
				new LimitedExecutor(runtime.blockingExecutor(), LISTENER_THREADS),
				new LimitedExecutor(runtime.blockingExecutor(), QUERY_LISTENER_THREADS), this.parts);
		this.persistentParts.loopCalls()
			.open(runtime, new LimitedExecutor(runtime.blockingExecutor(), COMPLETION_THREADS));
		this.persistentParts.lifecycle().tryTransition(LifecycleState.NEW, LifecycleState.ALIVE);
	}

	@Override
	public void onStarted() {
		requireParts().start();
	}

	@Override
	public void onJoinAttemptStarted() {
		requireParts().joinCoordinator.onInitialJoinStarted();
	}

	@Override
	public void onJoinAttemptEnded(int reached) {
		requireParts().joinCoordinator.onInitialJoinCompleted(reached);
	}

	private void onMemberEvent(MemberlistEvent event) {
		Member member = event.member();
		switch (event.type()) {
			case JOINED -> requireParts().members.onJoined(member);
			case UPDATED -> requireParts().members.onUpdated(member);
			case LEFT, FAILED -> {
				requireParts().members.onLeftOrFailed(member);
				requireParts().outgoingEvents.onMemberGone();
			}
			case SUSPECTED, RECOVERED -> requireParts().members.onSuspicionChanged(event.type(), member);
			case REAPED -> throw new IllegalStateException("The gossip layer does not report reaped members");
		}
	}

	private ClusterParts requireParts() {
		return Objects.requireNonNull(this.parts, "The member is not started");
	}

	private InternalMemberlist memberlist() {
		return Objects.requireNonNull(this.memberlist, "The gossip layer has not been created");
	}

	/** Receives messages and states that other members send through gossip. */
	private final class SerfMessageDelegate implements UserDelegate {

		@Override
		public void message(byte[] message) {
			requireParts().inbox.receive(message);
		}

		@Override
		public byte[] localState(boolean join) {
			return requireParts().stateExchange.encodeLocalState();
		}

		@Override
		public void mergeRemoteState(byte[] remote, boolean join) {
			requireParts().stateExchange.mergeRemoteState(remote, join);
		}

	}

}
