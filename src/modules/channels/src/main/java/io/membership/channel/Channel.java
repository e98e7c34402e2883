package io.membership.channel;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.internal.topic.Topic;
import io.membership.channel.internal.topic.Topics;
import io.membership.gossip.internal.node.ExtensionHost;
import io.membership.internal.runtime.LoopCalls;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.RateLimit;
import io.membership.internal.wire.ByteWriter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One channel of one member: sends changes through a {@link Topic}, and recovers missed
 * ones through the {@link ChannelExchange}. A message of the topic is one of: <pre>
 * 00 | change
 * 01            the sender has changes that it could not send: exchange states with it
 * </pre> Confined to the event loop, except for the methods of {@link StateChannel}.
 */
final class Channel implements StateChannel, Topic.Listener {

	private static final Logger logger = LoggerFactory.getLogger(Channel.class);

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

	private final RateLimit warningRateLimit = new RateLimit(Duration.ofSeconds(30));

	private final String localName;

	private @Nullable ClusterMember localMember;

	private @Nullable Topic topic;

	/** Whether the other members have yet to be asked to exchange states. */
	private boolean resyncPending;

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
		boolean fits = message.length <= Topic.MAX_MESSAGE_BYTES;
		if (fits && open.send(message, null)) {
			this.metrics.add(Counter.BYTES_SENT, (long) message.length * this.members.size());
			scheduleAckTimeout(open);
			return;
		}
		this.metrics.increment(Counter.DEFERRED);
		if (this.warningRateLimit.tryAcquire(this.runtime.nanoTime())) {
			logger.warn(
					"A change of channel {} was not broadcast because {}. The other members fetch it over TCP, "
							+ "so it is lost if this member stops first",
					name(), fits ? "the send queue is full" : "it exceeds 1 MiB");
		}
		if (!this.resyncPending) {
			this.resyncPending = true;
			askPeersToResync(open);
		}
	}

	private void askPeersToResync(Topic open) {
		// The delay lets one request cover a whole burst of deferred changes.
		this.runtime.schedule(RESYNC_DELAY_NANOS, () -> {
			this.resyncPending = !open.send(new byte[] { TYPE_RESYNC }, null);
			if (this.resyncPending) {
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
		return this.loopCalls.call((result) -> flush(() -> result.complete(null)));
	}

	private void flush(Runnable acknowledged) {
		if (this.topic == null) {
			acknowledged.run();
		}
		else if (this.resyncPending) {
			this.runtime.schedule(RESYNC_DELAY_NANOS, () -> flush(acknowledged));
		}
		else {
			this.topic.flush(acknowledged);
		}
	}

	@Override
	public CompletableFuture<Boolean> catchUp(Duration timeout) {
		return this.loopCalls
			.call((result) -> runOnEventLoop(() -> this.exchange.startCatchUp(timeout.toNanos(), result)));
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
				this.exchange.catchUp().complete(false);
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
			this.exchange.catchUp().onChange(false);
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
		return this.localMember == null || CatchUp.BY_AGE.compare(other, this.localMember) < 0;
	}

	void onMemberChanged(ClusterMember member, boolean known) {
		if (member.name().equals(this.localName)) {
			this.localMember = member;
		}
		else if (!this.members.containsKey(member.name())) {
			this.exchange.catchUp().onMemberGone(member.name());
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
