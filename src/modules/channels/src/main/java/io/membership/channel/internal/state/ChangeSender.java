package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.internal.topic.Topic;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.Cancellable;
import org.jspecify.annotations.Nullable;

/**
 * Sends the changes of a channel through its {@link Topic}. A message is one of: <pre>
 * 00 | change
 * 01            the sender has changes that it could not send: exchange states with it
 * </pre> Confined to the event loop, except for {@link #broadcast}.
 */
final class ChangeSender {

	/** Follows the local changes. */
	interface Listener {

		void onLocalChange();

		/** A change was not sent, so only an exchange can carry it. */
		void onChangeDeferred();

		void onAcknowledgmentsStalled();

	}

	static final byte TYPE_CHANGE = 0;

	static final byte TYPE_RESYNC = 1;

	private static final long RESYNC_DELAY_NANOS = 200_000_000L;

	/** Time after which unacknowledged changes are also offered over TCP. */
	private static final long ACK_TIMEOUT_NANOS = 2_000_000_000L;

	private static final long MAX_WAITING_BYTES = 8 * 1024 * 1024;

	private static final int TASK_OVERHEAD_BYTES = 64;

	/** The size of the changes of all channels that wait for the event loop. */
	private final AtomicLong waitingBytes;

	/** The changes that found no room there, and have yet to be deferred. */
	private final AtomicLong skippedChanges = new AtomicLong();

	private final ChannelContext context;

	private final Executor eventLoop;

	private final Listener listener;

	private final long maxWaitingBytes;

	private @Nullable Topic topic;

	/** Incomplete while the other members have yet to be asked to exchange states. */
	private CompletableFuture<@Nullable Void> resyncSent = CompletableFuture.completedFuture(null);

	private boolean awaitingAck;

	ChangeSender(ChannelContext context, AtomicLong waitingBytes, Executor eventLoop, Listener listener) {
		this.context = context;
		this.waitingBytes = waitingBytes;
		this.eventLoop = eventLoop;
		this.listener = listener;
		this.maxWaitingBytes = Math.min(MAX_WAITING_BYTES, context.host().memory().limit() / 8);
	}

	void open(Topic opened) {
		this.topic = opened;
	}

	/** Any thread. A state on the event loop never waits, so it is never skipped. */
	void broadcast(byte[] change) {
		if (this.waitingBytes.get() >= this.maxWaitingBytes && !this.context.runtime().inEventLoop()) {
			if (this.skippedChanges.getAndIncrement() == 0) {
				this.eventLoop.execute(this::deferSkippedChanges);
			}
			return;
		}
		byte[] message = new ByteWriter(1 + change.length).u8(TYPE_CHANGE).raw(change).toByteArray();
		this.waitingBytes.addAndGet(TASK_OVERHEAD_BYTES + message.length);
		this.eventLoop.execute(() -> {
			this.waitingBytes.addAndGet(-TASK_OVERHEAD_BYTES - message.length);
			sendOrDefer(message);
		});
	}

	void deferSkippedChanges() {
		long count = this.skippedChanges.getAndSet(0);
		if (count > 0 && !this.context.isClosed()) {
			this.listener.onLocalChange();
			defer(count);
		}
	}

	private void sendOrDefer(byte[] message) {
		if (this.context.isClosed()) {
			return;
		}
		this.listener.onLocalChange();
		if (message.length <= Topic.MAX_MESSAGE_BYTES && topic().send(message, null)) {
			this.context.metrics()
				.add(Counter.BYTES_SENT, (long) message.length * this.context.holders().present().size());
			scheduleAckTimeout();
		}
		else {
			defer(1);
		}
	}

	private void defer(long count) {
		this.context.metrics().add(Counter.DEFERRED, count);
		this.listener.onChangeDeferred();
		if (this.resyncSent.isDone()) {
			this.resyncSent = new CompletableFuture<>();
			askPeersToResync();
		}
	}

	private void askPeersToResync() {
		// The delay lets one request cover a whole burst of deferred changes.
		this.context.runtime().schedule(RESYNC_DELAY_NANOS, () -> {
			if (topic().send(new byte[] { TYPE_RESYNC }, null)) {
				this.resyncSent.complete(null);
			}
			else {
				topic().flush(this::askPeersToResync);
			}
		});
	}

	/**
	 * Schedules a state exchange in case the acknowledgments stall. An exchange uses TCP,
	 * so it works even if packets are blocked. An unacknowledged change alone means
	 * nothing, because steady writes always have one in transit.
	 */
	private void scheduleAckTimeout() {
		if (this.awaitingAck) {
			return;
		}
		this.awaitingAck = true;
		long before = topic().acknowledgedPosition();
		this.context.runtime().schedule(ACK_TIMEOUT_NANOS, () -> {
			this.awaitingAck = false;
			if (topic().isAcknowledged()) {
				return;
			}
			if (topic().acknowledgedPosition() > before) {
				scheduleAckTimeout();
			}
			else {
				this.listener.onAcknowledgmentsStalled();
			}
		});
	}

	/** Completes when the peers have been asked to fetch the deferred changes. */
	CompletableFuture<@Nullable Void> whenResyncSent() {
		return this.resyncSent;
	}

	/** Completes when all present receivers have acknowledged what was sent so far. */
	CompletableFuture<@Nullable Void> whenAcknowledged() {
		CompletableFuture<@Nullable Void> acknowledged = new CompletableFuture<>();
		this.resyncSent.thenRun(() -> topic().flush(() -> acknowledged.complete(null)));
		return acknowledged;
	}

	/** Like {@link #whenAcknowledged}, but only waits while they make progress. */
	CompletableFuture<@Nullable Void> whenAcknowledgedOrStalled(Duration period) {
		CompletableFuture<@Nullable Void> acknowledged = new CompletableFuture<>();
		this.resyncSent.thenRun(() -> topic().flushResponsive(() -> acknowledged.complete(null)));
		return whenDoneOrStalled(acknowledged, period);
	}

	/**
	 * Completes with an acknowledgment, or when a period has passed without progress,
	 * which is at most two periods after the last one.
	 */
	CompletableFuture<@Nullable Void> whenDoneOrStalled(CompletableFuture<@Nullable Void> acknowledged,
			Duration period) {
		CompletableFuture<@Nullable Void> ended = acknowledged.copy();
		completeIfStalled(ended, period);
		return ended;
	}

	private void completeIfStalled(CompletableFuture<?> ended, Duration period) {
		long before = topic().acknowledgedPosition();
		if (!ended.isDone()) {
			Cancellable timer = this.context.runtime().schedule(period.toNanos(), () -> {
				if (topic().acknowledgedPosition() > before) {
					completeIfStalled(ended, period);
				}
				else {
					ended.complete(null);
				}
			});
			ended.thenRun(timer::cancel);
		}
	}

	private Topic topic() {
		return Objects.requireNonNull(this.topic);
	}

}
