package io.membership.channel;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.internal.topic.Topic;
import io.membership.channel.internal.topic.Topics;
import io.membership.gossip.internal.node.ExtensionHost;
import io.membership.internal.runtime.LoopCalls;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.wire.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * One channel of one member: sends changes through a {@link Topic}, and recovers missed
 * ones through the {@link ChannelExchange}. A message of the topic is one of: <pre>
 * 00 | change
 * 01            the sender has changes that it could not send: exchange states with it
 * </pre> Confined to the event loop, except for the methods of {@link StateChannel}.
 */
final class Channel implements StateChannel, Topic.Listener {

	private static final Duration DEFAULT_HANDOVER_TIMEOUT = Duration.ofSeconds(5);

	private static final String TOPIC_PREFIX = "_channel/";

	private static final byte TYPE_CHANGE = 0;

	private static final byte TYPE_RESYNC = 1;

	private static final long RESYNC_DELAY_NANOS = 200_000_000L;

	/** Time after which unacknowledged changes are also offered over TCP. */
	private static final long ACK_TIMEOUT_NANOS = 2_000_000_000L;

	private final NodeRuntime runtime;

	private final LoopCalls loopCalls;

	private final Map<String, ClusterMember> members;

	private final StateChannelConfig config;

	private final ChannelMetrics metrics;

	private final StateCalls stateCalls;

	private final ChannelExchange exchange;

	private final Consumer<Channel> onClose;

	private final String localName;

	private @Nullable ClusterMember localMember;

	private @Nullable Topic topic;

	/** Incomplete while the other members have yet to be asked to exchange states. */
	private CompletableFuture<@Nullable Void> resyncSent = CompletableFuture.completedFuture(null);

	private boolean awaitingAck;

	private boolean closed;

	private volatile boolean closeRequested;

	Channel(ExtensionHost context, ChannelMetrics metrics, Map<String, ClusterMember> members,
			StateChannelConfig config, ReplicatedState state, Consumer<Channel> onClose) {
		this.localName = context.nodeContext().name();
		this.runtime = context.nodeContext().runtime();
		this.loopCalls = context.loopCalls();
		this.metrics = metrics;
		this.members = members;
		this.config = config;
		this.stateCalls = new StateCalls(this.runtime, this::runOnEventLoop, config, state, this.metrics,
				new ChannelMemory(context.nodeContext().memory()), context.nodeContext().runningListeners());
		this.exchange = new ChannelExchange(this.localName, this.runtime, this, this.stateCalls, context, members);
		this.onClose = onClose;
	}

	@Override
	public String name() {
		return this.config.name();
	}

	@Override
	public void broadcast(byte[] change) {
		if (change.length > this.config.maxStateBytes()) {
			throw new IllegalArgumentException("A change of " + change.length + " bytes is over the limit of "
					+ this.config.maxStateBytes() + " bytes of channel '" + name() + "'");
		}
		byte[] message = new ByteWriter().u8(TYPE_CHANGE).raw(change).toByteArray();
		runOnEventLoop(() -> sendOrRequestResync(message));
	}

	private void sendOrRequestResync(byte[] message) {
		Topic open = this.topic;
		if (open == null || this.closed) {
			return;
		}
		this.exchange.onLocalChange();
		if (message.length <= Topic.MAX_MESSAGE_BYTES && open.send(message, null)) {
			this.metrics.add(Counter.BYTES_SENT, (long) message.length * this.members.size());
			scheduleAckTimeout(open);
			return;
		}
		this.metrics.increment(Counter.DEFERRED);
		this.exchange.handover().onChangeDeferred();
		if (this.resyncSent.isDone()) {
			this.resyncSent = new CompletableFuture<>();
			askPeersToResync(open);
		}
	}

	private void askPeersToResync(Topic open) {
		// The delay lets one request cover a whole burst of deferred changes.
		this.runtime.schedule(RESYNC_DELAY_NANOS, () -> {
			if (open.send(new byte[] { TYPE_RESYNC }, null)) {
				this.resyncSent.complete(null);
			}
			else {
				open.flush(() -> askPeersToResync(open));
			}
		});
	}

	/**
	 * Schedules a state exchange in case the acknowledgments stall. An exchange uses TCP,
	 * so it works even if packets are blocked. An unacknowledged change alone means
	 * nothing, because steady writes always have one in transit.
	 */
	private void scheduleAckTimeout(Topic open) {
		if (this.awaitingAck) {
			return;
		}
		this.awaitingAck = true;
		long before = open.acknowledgedPosition();
		this.runtime.schedule(ACK_TIMEOUT_NANOS, () -> {
			this.awaitingAck = false;
			if (open.isAcknowledged()) {
				return;
			}
			if (open.acknowledgedPosition() > before) {
				scheduleAckTimeout(open);
			}
			else {
				this.exchange.exchangeSoon();
			}
		});
	}

	@Override
	public CompletableFuture<@Nullable Void> flush() {
		return flush(DEFAULT_HANDOVER_TIMEOUT);
	}

	/** Flushes, and fails if a deferred change is not handed over in the given time. */
	CompletableFuture<@Nullable Void> flush(Duration timeout) {
		return this.loopCalls.call((result) -> runOnEventLoop(() -> {
			CompletableFuture<?> handedOver = this.exchange.handover().hasDeferredChanges() ? handOver(timeout)
					: CompletableFuture.completedFuture(null);
			handedOver.whenComplete((merged, failure) -> {
				if (failure != null) {
					result.fail(failure);
				}
				else {
					this.resyncSent
						.thenRun(() -> Objects.requireNonNull(this.topic).flush(() -> result.complete(null)));
				}
			});
		}));
	}

	private CompletableFuture<Boolean> handOver(Duration timeout) {
		return this.closed
				? CompletableFuture.failedFuture(new IllegalStateException("Channel '" + name() + "' is closed"))
				: this.exchange.handover().start(timeout);
	}

	@Override
	public CompletableFuture<Boolean> catchUp(Duration timeout) {
		return this.loopCalls.call((result) -> runOnEventLoop(() -> {
			if (this.closed) {
				result.complete(false);
			}
			else {
				this.exchange.catchUp().call(timeout.toNanos()).whenComplete(result::completeOrFail);
			}
		}));
	}

	@Override
	public void exchangeSoon() {
		runOnEventLoop(this.exchange::exchangeSoon);
	}

	@Override
	public void exchangeSoon(String member) {
		runOnEventLoop(() -> this.exchange.exchangeSoon(member));
	}

	@Override
	public ChannelMetrics metrics() {
		return this.metrics;
	}

	@Override
	public void close() {
		runOnEventLoop(() -> {
			if (!this.closed && this.topic != null) {
				this.closed = true;
				this.topic.close();
				this.exchange.catchUp().close();
				this.exchange.handover().close();
				this.onClose.accept(this);
			}
		});
		// Set the flag last. It allows a new channel with the same name, which must be
		// opened on the event loop after the task above has closed this one.
		this.closeRequested = true;
	}

	/** Returns whether another channel may take this name. Any thread. */
	boolean isCloseRequested() {
		return this.closeRequested;
	}

	@Override
	public void onMessage(Topic.Delivery delivery) {
		byte[] message = delivery.payload();
		String sender = delivery.sender();
		this.metrics.add(Counter.BYTES_RECEIVED, message.length);
		this.exchange.reconsiderPeer(sender);
		if (message.length == 1 && message[0] == TYPE_RESYNC) {
			this.exchange.exchangeSoon(sender);
		}
		else if (message.length == 0 || message[0] != TYPE_CHANGE) {
			this.metrics.increment(Counter.REFUSED);
		}
		else if (!this.exchange.refuseIfOversized(message.length - 1)) {
			this.metrics.increment(Counter.CHANGES_RECEIVED);
			this.exchange.catchUp().onChannelUsed();
			// A change can arrive before gossip has delivered its sender's channels tag.
			// The state may reject a change from a member that it does not know yet, so
			// exchange states with the sender once it appears.
			this.exchange.deferExchangeIfAbsent(sender);
			byte[] change = Arrays.copyOfRange(message, 1, message.length);
			this.stateCalls.call(change.length, (replica) -> replica.merge(change),
					() -> this.exchange.exchangeSoon(sender));
		}
	}

	@Override
	public void onMessagesLost(String sender, long count) {
		this.exchange.exchangeSoon(sender);
	}

	@Override
	public boolean isReady() {
		return this.stateCalls.isReady();
	}

	StateChannelConfig config() {
		return this.config;
	}

	boolean isClosed() {
		return this.closed;
	}

	void open(Topics topics) {
		this.topic = topics.open(TOPIC_PREFIX + name(), Topic.Kind.STATE, this);
		this.exchange.start();
	}

	/** Called when a member that supports channels has appeared. */
	void onMemberAppeared(String member, boolean wasAlone) {
		this.exchange.onMemberAppeared(member, wasAlone);
	}

	boolean isLocalMemberYoungerThan(ClusterMember other) {
		return this.localMember == null || PeerSearch.BY_AGE.compare(other, this.localMember) < 0;
	}

	void onMemberChanged(ClusterMember member, boolean known) {
		if (member.name().equals(this.localName)) {
			this.localMember = member;
		}
		else if (!this.members.containsKey(member.name())) {
			this.exchange.onMemberGone(member.name());
		}
		this.exchange.reconsiderPeer(member.name());
		this.stateCalls.onMemberChanged(member, known);
	}

	void receive(ChannelMessage message, int bytes) {
		this.metrics.add(Counter.BYTES_RECEIVED, bytes);
		if (!this.exchange.refuseIfOversized(bytes)) {
			this.exchange.receive(message);
		}
	}

	/** Runs a task on the event loop, after the channel has been opened there. */
	void runOnEventLoop(Runnable work) {
		if (this.runtime.inEventLoop() && this.topic != null) {
			work.run();
		}
		else {
			this.runtime.execute(work);
		}
	}

}
