package io.membership.gossip.internal.send;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import io.membership.gossip.BroadcastDelegate;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.internal.runtime.AsyncCall;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gossips the messages that a {@link BroadcastDelegate} provides. Prefetches one round
 * off the event loop, because a packet cannot wait for the application. A batch is queued
 * only after the previous one has been sent, because two batches can contain the same
 * message, which must not appear twice in one packet. Confined to the event loop.
 */
public final class SuppliedBroadcasts {

	private static final Logger logger = LoggerFactory.getLogger(SuppliedBroadcasts.class);

	/** Length prefix in a compound packet, plus the type byte of a user message. */
	private static final int MESSAGE_OVERHEAD_BYTES = 3;

	private static final Duration WARN_INTERVAL = Duration.ofSeconds(30);

	private final NodeContext context;

	private final MemberTable table;

	private final BroadcastDelegate delegate;

	private final AsyncCall delegateCall;

	private final DefaultTransmitLimitedQueue sendOnceQueue;

	private final BroadcastQueues queues;

	private final int maxBatchBytes;

	private final Deque<List<byte[]>> pendingBatches = new ArrayDeque<>();

	private final RateLimit warningLimit = new RateLimit(WARN_INTERVAL);

	public SuppliedBroadcasts(NodeContext context, MemberTable table, BroadcastDelegate delegate,
			BroadcastQueues queues, int maxMessageBytes) {
		this.context = context;
		this.table = table;
		this.delegate = delegate;
		this.delegateCall = new AsyncCall(context.runtime(), context.runtime().blockingExecutor());
		this.queues = queues;
		this.sendOnceQueue = queues.newSendOnceQueue();
		this.maxBatchBytes = maxMessageBytes + MESSAGE_OVERHEAD_BYTES;
	}

	public void start() {
		this.context.pauseDetector().schedule(this.context.config().gossip().interval().toNanos(), this::onFetchTimer);
	}

	private void onFetchTimer() {
		start();
		int packets = Math.max(1, this.context.config().gossip().nodes());
		if (!this.delegateCall.isInProgress() && this.pendingBatches.isEmpty() && this.table.othersCount() > 0) {
			this.delegateCall.<List<List<byte[]>>>start(() -> fetchBatches(packets), (provided) -> {
				if (provided != null) {
					this.pendingBatches.addAll(provided);
					queueNextBatch();
				}
			});
		}
	}

	private List<List<byte[]>> fetchBatches(int packets) {
		List<List<byte[]>> provided = new ArrayList<>();
		try {
			while (provided.size() < packets) {
				List<byte[]> messages = this.delegate.broadcasts(MESSAGE_OVERHEAD_BYTES, this.maxBatchBytes);
				if (messages.isEmpty()) {
					break;
				}
				provided.add(messages.stream().filter(this::acceptOrReportOversized).map(byte[]::clone).toList());
			}
		}
		catch (Throwable ex) {
			this.context.metrics().listenerMetrics().recordFailure();
			if (this.warningLimit.tryAcquire(this.context.now())) {
				logger.error("A delegate has thrown an exception instead of providing broadcasts",
						SafeText.printable(ex));
			}
		}
		return provided;
	}

	private boolean acceptOrReportOversized(byte[] message) {
		if (message.length + MESSAGE_OVERHEAD_BYTES <= this.maxBatchBytes) {
			return true;
		}
		this.context.metrics().increment(Counter.BROADCASTS_DROPPED);
		if (this.warningLimit.tryAcquire(this.context.now())) {
			logger.warn(
					"A delegate has provided a broadcast of {} bytes, but a packet has room for {}; send it reliably",
					message.length, this.maxBatchBytes - MESSAGE_OVERHEAD_BYTES);
		}
		return false;
	}

	/** Queues the next batch once the previous one has been sent. */
	private void queueNextBatch() {
		while (this.sendOnceQueue.size() == 0 && !this.pendingBatches.isEmpty()) {
			this.pendingBatches.remove()
				.forEach((message) -> this.sendOnceQueue.queue(MessageCodec.encode(new Message.User(message)), null,
						this::queueNextBatch));
			this.queues.onBroadcastQueued();
		}
	}

}
