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
import io.membership.gossip.internal.node.LayerContext;
import io.membership.gossip.internal.node.ProtocolLayer;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.spi.Subscribers;
import org.jspecify.annotations.Nullable;

/**
 * Runs Serf's protocol as a layer on gossip: starts and stops the parts, and forwards the
 * gossip layer's callbacks to them.
 */
final class ClusterCore implements ProtocolLayer {

	private volatile ClusterConfig config;

	private final GossipHooks hooks;

	private final ClusterMetrics metrics;

	private final RunningListeners runningListeners = new RunningListeners();

	private final PersistentParts persistentParts;

	private @Nullable InternalMemberlist memberlist;

	/** Set once the sockets are bound. */
	private volatile @Nullable ClusterParts parts;

	/** Completes at the end of the current or next run. */
	private volatile CompletableFuture<Void> stopped = new CompletableFuture<>();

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
		this.persistentParts = new PersistentParts(new Lifecycle(), new LocalTags(config.tags()), view,
				createSubscribers(memory), createSubscribers(memory),
				new ClusterSnapshot(config.snapshot().path(), config.snapshot().rejoinAfterLeave()),
				new LoopCalls("Member '" + config.memberlist().name() + "' is not running"), new AtomicReference<>(""));
	}

	private Subscribers<SerfEvent> createSubscribers(MemoryBudget memory) {
		return new Subscribers<>(Mailbox.Limits.of(this.config.events().queueCapacity(), memory),
				new EventOverflowRule(), this.metrics.listeners(), this.runningListeners,
				(work) -> requireParts().context.runtime().blockingExecutor().execute(work),
				() -> requireParts().context.now());
	}

	void setMemberlist(InternalMemberlist created) {
		this.memberlist = created;
	}

	/** Starts the member. Blocks. */
	void start() throws IOException {

		memberlist().start();
		this.persistentParts.view().addLocalMember(memberlist().localMember(), this.persistentParts.tags().get());
	}

	/**
	 * Returns whether the member has been started, and has neither been shut down nor
	 * lost a name conflict.
	 */
	boolean isRunning() {
		LifecycleState state = this.persistentParts.lifecycle().state();
		return this.parts != null && memberlist().isRunning() && state != LifecycleState.SHUTDOWN
				&& state != LifecycleState.NAME_LOST;
	}

	/**
	 * Runs an action after the current or next run; immediately if the member has been
	 * shut down.
	 */
	void whenStopped(Runnable action) {
		this.stopped.thenRun(action);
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
	public RunningListeners runningListeners() {
		return this.runningListeners;
	}

	@Override
	public void onStarting() {
		this.persistentParts.lifecycle().resetForRestart();
		this.persistentParts.snapshot().read();
		if (this.stopped.isDone()) {
			this.stopped = new CompletableFuture<>();
		}
	}

	@Override
	public void onBound(NodeRuntime runtime, LayerContext context) {
		this.parts = new ClusterParts(
				new ClusterContext(this.config, runtime, this.runningListeners, this.metrics, context.memory(),
						context.memberlist().metrics()::increment),
				context, context.memberlist(), this.persistentParts, this.parts);
		this.persistentParts.loopCalls().open(runtime, runtime.blockingExecutor());
		this.persistentParts.lifecycle().tryTransition(LifecycleState.NEW, LifecycleState.ALIVE);
	}

	@Override
	public byte[] onStarted() {
		requireParts().start();
		return requireParts().tagAnnouncer.startAnnouncing();
	}

	@Override
	public CompletableFuture<Void> onStopping() {
		this.persistentParts.lifecycle().markShutDown();
		return requireParts().shutdown.flush();
	}

	@Override
	public void onStopped() {
		requireParts().shutdown.abandonPendingWork();
		this.persistentParts.loopCalls().close();
		this.stopped.complete(null);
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
			case JOINED -> {
				requireParts().pendingQueries.onMemberJoined(member.name());
				requireParts().outgoingEvents.expireRetainedEvents();
				requireParts().members.onJoined(member);
			}
			case UPDATED -> requireParts().members.onUpdated(member);
			case LEFT, FAILED -> {
				requireParts().members.onLeftOrFailed(member);
				requireParts().outgoingEvents.onMemberGone();
			}
			case SUSPECTED, RECOVERED -> requireParts().members.onSuspicionChanged(event.type(), member);
			case REAPED -> requireParts().members.onEvicted(member);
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
