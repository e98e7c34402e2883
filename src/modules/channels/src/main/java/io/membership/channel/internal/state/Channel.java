package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.topic.Topic;
import io.membership.channel.internal.topic.Topics;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One channel in one run of a member: sends changes through a {@link Topic}, and recovers
 * missed ones through the {@link ChannelExchange}. A message of the topic is one of:
 * <pre>
 * 00 | change
 * 01            the sender has changes that it could not send: exchange states with it
 * </pre> Confined to the event loop, except for the methods that
 * {@link DefaultStateChannel} calls.
 */
final class Channel implements Topic.Listener {

	private static final Logger logger = LoggerFactory.getLogger(Channel.class);

	/** Only a backstop, because the leave has its own timeout. */
	private static final Duration MAX_LEAVE_DURATION = Duration.ofMinutes(10);

	private static final String TOPIC_PREFIX = "_channel/";

	private static final byte TYPE_CHANGE = 0;

	private static final byte TYPE_RESYNC = 1;

	private static final long RESYNC_DELAY_NANOS = 200_000_000L;

	/** Time after which unacknowledged changes are also offered over TCP. */
	private static final long ACK_TIMEOUT_NANOS = 2_000_000_000L;

	private static final long MAX_WAITING_BYTES = 8 * 1024 * 1024;

	private static final int TASK_OVERHEAD_BYTES = 64;

	/** The size of the changes that wait for the event loop. */
	private final AtomicLong waitingBytes = new AtomicLong();

	/** The changes that found no room there, and have yet to be deferred. */
	private final AtomicLong skippedChanges = new AtomicLong();

	private final long maxWaitingBytes;

	private final NodeRuntime runtime;

	private final LoopCalls loopCalls;

	private final Map<String, ClusterMember> members;

	private final StateChannelConfig config;

	private final ChannelCounters metrics;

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

	/** Whether the handover that precedes the leave has not ended. */
	private boolean handingOver;

	private boolean leaving;

	Channel(ExtensionHost context, ChannelCounters metrics, Map<String, ClusterMember> members,
			StateChannelConfig config, ReplicatedState state, Consumer<Channel> onClose) {
		this.localName = context.name();
		this.runtime = context.runtime();
		this.loopCalls = context.loopCalls();
		this.maxWaitingBytes = Math.min(MAX_WAITING_BYTES, context.memory().limit() / 8);
		this.metrics = metrics;
		this.members = members;
		this.config = config;
		this.stateCalls = new StateCalls(this.runtime, this::runOnEventLoop, config, state, this.metrics,
				new ChannelMemory(context.memory()), context.runningListeners());
		this.exchange = new ChannelExchange(this.localName, this.runtime, this, this.stateCalls, context, members);
		this.onClose = onClose;
	}

	String name() {
		return this.config.name();
	}

	void broadcast(byte[] change) {
		if (this.waitingBytes.get() >= this.maxWaitingBytes) {
			if (this.skippedChanges.getAndIncrement() == 0) {
				runOnEventLoop(this::deferSkippedChanges);
			}
			return;
		}
		byte[] message = new ByteWriter(1 + change.length).u8(TYPE_CHANGE).raw(change).toByteArray();
		this.waitingBytes.addAndGet(TASK_OVERHEAD_BYTES + message.length);
		runOnEventLoop(() -> {
			this.waitingBytes.addAndGet(-TASK_OVERHEAD_BYTES - message.length);
			sendOrRequestResync(message);
		});
	}

	private void deferSkippedChanges() {
		long count = this.skippedChanges.getAndSet(0);
		if (count > 0 && this.topic != null && !this.closed) {
			this.exchange.onLocalChange();
			defer(this.topic, count);
		}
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
		defer(open, 1);
	}

	private void defer(Topic open, long count) {
		this.metrics.add(Counter.DEFERRED, count);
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

	/**
	 * Flushes, and fails if a deferred change is not handed over in the given time. It
	 * waits for the fetch, which carries the changes that were made without any receiver.
	 */
	CompletableFuture<@Nullable Void> flush(Duration timeout) {
		return this.loopCalls.call((result) -> runOnEventLoop(() -> {
			// Another thread may have yet to queue the task that covers the caller's
			// change.
			deferSkippedChanges();
			CompletableFuture<?> handedOver = whenFetched()
				.thenCompose((fetched) -> this.exchange.handover().hasDeferredChanges() ? handOver(timeout)
						: CompletableFuture.completedFuture(false));
			handedOver.whenComplete((merged, failure) -> {
				if (failure != null) {
					result.fail(Futures.unwrapCompletionException(failure));
				}
				else {
					this.resyncSent
						.thenRun(() -> Objects.requireNonNull(this.topic).flush(() -> result.complete(null)));
				}
			});
		}));
	}

	/** Completes when this member may leave without taking any of the state with it. */
	CompletableFuture<?> handOverBeforeLeave() {
		this.leaving = true;
		if (!this.exchange.catchUp().hasState() && !this.exchange.hasLocalChanges()) {
			return this.resyncSent;
		}
		this.handingOver = true;
		return handOver(MAX_LEAVE_DURATION).handle((merged, failure) -> {
			this.handingOver = false;
			if (!Boolean.TRUE.equals(merged) && !this.closed && !this.config.onEventLoop()) {
				logger.info("No remaining member has channel {} open, so its state ends with this one", name());
			}
			return this.resyncSent;
		}).thenCompose((resync) -> resync);
	}

	/** Any thread. */
	boolean isCaughtUp() {
		return this.exchange.catchUp().hasState();
	}

	/** Any thread. */
	@Nullable Integer snapshotBytes() {
		return this.stateCalls.snapshotBytes();
	}

	void reportUnconfirmedChanges() {
		if (this.handingOver || this.exchange.handover().hasDeferredChanges()) {
			logger.warn("Channel {} ends before another member has confirmed its state, so changes may be lost. {} {}",
					name(),
					this.handingOver ? "Raise membership.leave.timeout." : "Flush it, or leave the cluster first.",
					this.exchange.adviseOnSize());
		}
	}

	CompletableFuture<@Nullable Void> whenFetched() {
		return this.exchange.catchUp().whenFetched();
	}

	private CompletableFuture<Boolean> handOver(Duration timeout) {
		return this.closed
				? CompletableFuture.failedFuture(new IllegalStateException("Channel '" + name() + "' is closed"))
				: this.exchange.handover().start(timeout);
	}

	CompletableFuture<Boolean> catchUp(Duration timeout) {
		return this.loopCalls.call((result) -> runOnEventLoop(() -> {
			if (this.closed) {
				result.complete(false);
			}
			else {
				this.exchange.catchUp().call(timeout.toNanos()).whenComplete(result::completeOrFail);
			}
		}));
	}

	void exchangeSoon() {
		runOnEventLoop(this.exchange::exchangeSoon);
	}

	void exchangeSoon(String member) {
		runOnEventLoop(() -> this.exchange.exchangeSoon(member));
	}

	ChannelCounters metrics() {
		return this.metrics;
	}

	void close() {
		runOnEventLoop(() -> {
			if (!this.closed && this.topic != null) {
				this.closed = true;
				reportUnconfirmedChanges();
				this.topic.close();
				this.exchange.catchUp().close();
				this.exchange.handover().close();
				this.onClose.accept(this);
			}
		});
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

	boolean isLeaving() {
		return this.leaving;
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
