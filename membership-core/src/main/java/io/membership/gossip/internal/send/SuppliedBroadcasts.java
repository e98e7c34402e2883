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
import io.membership.internal.runtime.RateLimit;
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
	private static final int OVERHEAD = 3;

	private static final Duration WARN_INTERVAL = Duration.ofSeconds(30);

	private final NodeContext context;

	private final MemberTable table;

	private final BroadcastDelegate delegate;

	private final AsyncCall question;

	private final DefaultTransmitLimitedQueue lane;

	private final BroadcastQueues queues;

	private final int limit;

	private final Deque<List<byte[]>> answers = new ArrayDeque<>();

	private final RateLimit warnings = new RateLimit(WARN_INTERVAL);

	public SuppliedBroadcasts(NodeContext context, MemberTable table, BroadcastDelegate delegate,
			BroadcastQueues queues, int maxMessageBytes) {
		this.context = context;
		this.table = table;
		this.delegate = delegate;
		this.question = new AsyncCall(context.runtime(), context.runtime().blocking());
		this.queues = queues;
		this.lane = queues.newSendOnceQueue();
		this.limit = maxMessageBytes + OVERHEAD;
	}

	public void start() {
		this.context.pauses().after(this.context.config().gossip().interval().toNanos(), this::tick);
	}

	private void tick() {
		start();
		int packets = Math.max(1, this.context.config().gossip().nodes());
		if (!this.question.isOpen() && this.answers.isEmpty() && this.table.othersCount() > 0) {
			this.question.<List<List<byte[]>>>ask(() -> ask(packets), (provided) -> {
				if (provided != null) {
					this.answers.addAll(provided);
					next();
				}
			});
		}
	}

	private List<List<byte[]>> ask(int packets) {
		List<List<byte[]>> provided = new ArrayList<>();
		try {
			while (provided.size() < packets) {
				List<byte[]> messages = this.delegate.broadcasts(OVERHEAD, this.limit);
				if (messages.isEmpty()) {
					break;
				}
				provided.add(messages.stream().filter(this::fits).map(byte[]::clone).toList());
			}
		}
		catch (Exception | StackOverflowError | AssertionError | LinkageError ex) {
			this.context.metrics().listeners().failed(ex);
			if (this.warnings.tryAcquire(this.context.now())) {
				logger.warn("A delegate has thrown an exception instead of providing broadcasts", ex);
			}
		}
		return provided;
	}

	private boolean fits(byte[] message) {
		if (message.length + OVERHEAD <= this.limit) {
			return true;
		}
		this.context.metrics().increment(Counter.BROADCASTS_DROPPED);
		if (this.warnings.tryAcquire(this.context.now())) {
			logger.warn(
					"A delegate has provided a broadcast of {} bytes, but a packet has room for {}; send it reliably",
					message.length, this.limit - OVERHEAD);
		}
		return false;
	}

	/** Queues the next batch once the previous one has been sent. */
	private void next() {
		while (this.lane.size() == 0 && !this.answers.isEmpty()) {
			this.answers.remove()
				.forEach(
						(message) -> this.lane.queue(MessageCodec.encode(new Message.User(message)), null, this::next));
			this.queues.queued();
		}
	}

}
