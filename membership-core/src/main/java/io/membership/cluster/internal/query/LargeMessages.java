package io.membership.cluster.internal.query;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;

import io.membership.cluster.internal.base.ClusterContext;
import io.membership.gossip.internal.send.Links;
import io.membership.internal.spi.Transfer;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Sends the queries and answers that are too large for a packet on {@link Links}, and
 * repeats them if a link fails. Confined to the event loop.
 * <p>
 * Messages wait in order, so a burst does not starve its first calls. Under overload,
 * that would make every message late. The newest therefore goes first while the oldest is
 * in the last quarter of its timeout (adaptive LIFO), and expired messages are dropped.
 * For that reason, the link's queue holds only turns, and each chooses its message when
 * it comes.
 */
public final class LargeMessages {

	/** A recipient that refuses or resets this many connections fails the message. */
	private static final int MAX_ATTEMPTS = 3;

	/** The delay before each repeat but the first. */
	private static final Duration REPEAT_DELAY = Duration.ofMillis(250);

	private final Map<Recipient, Backlog> backlogs = new HashMap<>();

	private final ClusterContext context;

	private final Links links;

	public LargeMessages(ClusterContext context, Links links) {
		this.context = context;
		this.links = links;
	}

	/**
	 * Sends a message when its turn comes.
	 * @param timeoutNanos how much longer the caller waits
	 * @param repeatNanos how long after its first transmission the recipient is certain
	 * to recognize a duplicate
	 * @param encoder encodes the message, given the nanoseconds that were left at its
	 * first transmission
	 * @return completes when the recipient has read it, or fails with a
	 * {@link TimeoutException} if it was dropped; completing it withdraws the message
	 */
	CompletableFuture<@Nullable Void> send(String member, InetSocketAddress to, long timeoutNanos, long repeatNanos,
			LongFunction<byte[]> encoder) {
		Outgoing message = new Outgoing(new Recipient(member, to), timeoutNanos, repeatNanos, encoder);
		message.sent.handle((nothing, failure) -> message.waitsIn != null && message.waitsIn.remove(message));
		message.enqueue();
		return message.sent;
	}

	private record Recipient(String member, InetSocketAddress address) {
	}

	/** The messages that wait for one recipient. There is a turn for each of them. */
	private static final class Backlog {

		private final Deque<Outgoing> waiting = new ArrayDeque<>();

		private int turns;

	}

	/** A place in the queue of a link. */
	private final class Turn implements Transfer<Message> {

		private final Recipient recipient;

		private @Nullable Backlog backlog;

		private @Nullable Outgoing chosen;

		Turn(Recipient recipient, Backlog backlog) {
			this.recipient = recipient;
			this.backlog = backlog;
			backlog.turns++;
		}

		@Override
		public @Nullable Message message() {
			Backlog backlog = leaveBacklog();
			while (backlog != null && !backlog.waiting.isEmpty()) {
				Outgoing next = backlog.waiting.getFirst().isNearlyExpired() ? backlog.waiting.removeLast()
						: backlog.waiting.removeFirst();
				Message message = next.transmit();
				if (message != null) {
					this.chosen = next;
					return message;
				}
			}
			return null;
		}

		@Override
		public void acknowledged() {
			if (this.chosen != null) {
				this.chosen.sent.complete(null);
			}
		}

		@Override
		public void failed(IOException cause) {
			Backlog backlog = leaveBacklog();
			if (backlog != null && backlog.waiting.size() > backlog.turns) {
				this.chosen = backlog.waiting.removeFirst();
			}
			if (this.chosen != null) {
				this.chosen.repeatOrFail(cause);
			}
		}

		/** Returns the backlog, unless this turn has come before. */
		private @Nullable Backlog leaveBacklog() {
			Backlog backlog = this.backlog;
			this.backlog = null;
			if (backlog != null && --backlog.turns == 0) {
				LargeMessages.this.backlogs.remove(this.recipient);
			}
			return backlog;
		}

	}

	/** A message that its recipient has not acknowledged yet. */
	private final class Outgoing {

		private final CompletableFuture<@Nullable Void> sent = new CompletableFuture<>();

		private final long queuedAt = LargeMessages.this.context.now();

		private final Recipient recipient;

		private final long timeoutNanos;

		private final long repeatNanos;

		private final LongFunction<byte[]> encoder;

		private @Nullable Deque<Outgoing> waitsIn;

		/** Zero until the first transmission. */
		private long nanosLeftWhenFirstSent;

		private int failures;

		private @Nullable IOException lastFailure;

		Outgoing(Recipient recipient, long timeoutNanos, long repeatNanos, LongFunction<byte[]> encoder) {
			this.recipient = recipient;
			this.timeoutNanos = timeoutNanos;
			this.repeatNanos = repeatNanos;
			this.encoder = encoder;
		}

		void enqueue() {
			if (this.sent.isDone()) {
				return;
			}
			Backlog backlog = LargeMessages.this.backlogs.computeIfAbsent(this.recipient, (key) -> new Backlog());
			backlog.waiting.add(this);
			this.waitsIn = backlog.waiting;
			// Reuse the turns of dropped messages, or they would pile up under overload.
			if (backlog.waiting.size() > backlog.turns) {
				LargeMessages.this.links.send(this.recipient.member(), this.recipient.address(),
						new Turn(this.recipient, backlog));
			}
		}

		/** Returns the message to write now, or fails it if that is too late. */
		@Nullable Message transmit() {
			this.waitsIn = null;
			long left = nanosLeft();
			if (left <= 0 || !canRepeat()) {
				this.sent.completeExceptionally((left > 0) ? this.lastFailure
						: new TimeoutException("the call timed out waiting for a connection"));
				return null;
			}
			// A repeat keeps the timeout, from which a paused recipient deducts its whole
			// pause.
			this.nanosLeftWhenFirstSent = Math.max(this.nanosLeftWhenFirstSent, left);
			return new Message.User(this.encoder.apply(this.nanosLeftWhenFirstSent));
		}

		void repeatOrFail(IOException cause) {
			this.waitsIn = null;
			this.lastFailure = cause;
			this.failures++;
			ClusterContext context = LargeMessages.this.context;
			// A silent recipient may only be paused, so it gets as long as a stream does.
			boolean givesUp = (cause instanceof SocketTimeoutException)
					? context.now() - this.queuedAt >= context.config().memberlist().transport().tcpTimeout().toNanos()
							&& this.failures > 1
					: this.failures >= MAX_ATTEMPTS;
			if (givesUp || !canRepeat()) {
				this.sent.completeExceptionally(cause);
			}
			else {
				context.schedule((this.failures > 1) ? REPEAT_DELAY : Duration.ZERO, this::enqueue);
			}
		}

		private boolean canRepeat() {
			return this.nanosLeftWhenFirstSent == 0 || this.nanosLeftWhenFirstSent - nanosLeft() < this.repeatNanos;
		}

		boolean isNearlyExpired() {
			long left = nanosLeft();
			return left > 0 && left < this.timeoutNanos / 4;
		}

		private long nanosLeft() {
			return this.timeoutNanos - (LargeMessages.this.context.now() - this.queuedAt);
		}

	}

}
