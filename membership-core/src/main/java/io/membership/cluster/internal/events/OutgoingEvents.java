package io.membership.cluster.internal.events;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.BooleanSupplier;

import io.membership.MemberStatus;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.cluster.internal.members.Members;
import io.membership.internal.runtime.Backlog;
import io.membership.internal.runtime.LoopCalls;
import io.membership.internal.runtime.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this member's user events no faster than all members can receive them. Confined
 * to the event loop.
 * <p>
 * An event gets its Lamport time when it is released, and only a few released events may
 * wait for the end of their gossip. That keeps a burst within the Lamport buffers of the
 * receivers, which reject an event that is 512 Lamport times old.
 */
public final class OutgoingEvents {

	private static final Logger logger = LoggerFactory.getLogger(OutgoingEvents.class);

	/**
	 * This member's events may occupy a quarter of the receivers' buffer, leaving room
	 * for other publishers.
	 */
	private static final int SHARE = 4;

	/** How often to check whether the local listeners and gossip have caught up. */
	private static final Duration POLL = Duration.ofMillis(2);

	private final ClusterContext context;

	private final UserEvents events;

	private final Members members;

	private final BooleanSupplier backlogged;

	/** Counts the events in {@link #waiting} and {@link #unsent}. */
	private final Backlog backlog;

	private final int window;

	private final RateLimit warnings = new RateLimit(Duration.ofMinutes(1));

	private final Deque<Draft> waiting = new ArrayDeque<>();

	/** Recent events that were published before there was another member, in order. */
	private final Deque<Unsent> unsent = new ArrayDeque<>();

	/** Number of older events that did not fit into {@link #unsent}. */
	private long forgotten;

	private int inFlight;

	/** Runs when no event is left to send. */
	private @Nullable Runnable whenSent;

	private boolean scheduled;

	public OutgoingEvents(ClusterContext context, UserEvents events, Members members, BooleanSupplier backlogged,
			Backlog backlog) {
		this.context = context;
		this.events = events;
		this.members = members;
		this.backlogged = backlogged;
		this.backlog = backlog;
		this.window = Math.max(1, Math.min(LamportBuffer.DEFAULT_SIZE, context.config().events().buffer()) / SHARE);
	}

	/**
	 * Queues an event for sending.
	 * @param result completes when it was released, and fails if it is too large or the
	 * queue is full
	 */
	public void publish(EventContent content, LoopCalls.Result<@Nullable Void> result) {
		if (this.waiting.size() >= this.context.config().events().queueCapacity()) {
			refuse(result);
			return;
		}
		this.waiting.add(new Draft(content, result));
		this.backlog.add(content.size());
		advance();
	}

	/**
	 * Throws an {@link IllegalArgumentException} if an event is too large. Any thread.
	 */
	public void check(EventContent content) {
		this.events.checkSize(content);
	}

	/** Runs an action once all events have been sent and gossiped. */
	public void whenSent(Runnable action) {
		this.whenSent = action;
		advance();
	}

	/**
	 * Called after a push/pull: sends the recent events that this member published while
	 * it was alone. They get a new time, because members that joined later would ignore
	 * the old one.
	 */
	public void met() {
		expire();
		if (this.forgotten > 0) {
			this.context.metrics().add(ClusterMetrics.Counter.EVENTS_NOT_SENT, this.forgotten);
			logger
				.warn("{} user events that this member published while it was alone are not sent to the other members, "
						+ "which receive only the latest {}", this.forgotten, this.unsent.size());
			this.forgotten = 0;
		}
		while (!this.unsent.isEmpty()) {
			this.waiting.addFirst(new Draft(this.unsent.removeLast().content(), null));
		}
		// after the others have become members
		advanceAfter(Duration.ZERO);
	}

	/** Abandons the queued events. Their futures fail on shutdown. */
	public void close() {
		int left = this.waiting.size();
		this.waiting.forEach((draft) -> this.backlog.remove(draft.content().size()));
		this.waiting.clear();
		if (left > 0) {
			this.context.metrics().add(ClusterMetrics.Counter.EVENTS_NOT_SENT, left);
			logger.warn("This member stops with {} unsent user events", left);
		}
	}

	private void refuse(LoopCalls.Result<@Nullable Void> result) {
		this.context.metrics().increment(ClusterMetrics.Counter.EVENTS_NOT_SENT);
		String problem = "User event refused: " + this.waiting.size()
				+ " events wait to be sent, the limit of membership.events.queue-capacity. "
				+ "Wait for the futures of earlier events before you publish more, or raise the limit";
		if (this.warnings.tryAcquire(this.context.now())) {
			logger.warn("{}", problem);
		}
		result.fail(new IllegalStateException(problem));
	}

	private void advance() {
		// the gossip of an event does not end while it has no receiver
		boolean alone = !this.members.hasOthers();
		while (!this.waiting.isEmpty() && (this.inFlight < this.window || alone)) {
			// an event that a full queue drops would free its place in the window
			if (this.backlogged.getAsBoolean() || (!alone && this.events.isBacklogged())) {
				advanceAfter(POLL);
				return;
			}
			Draft draft = this.waiting.remove();
			this.backlog.remove(draft.content().size());
			release(draft.content(), draft.result());
		}
		Runnable action = this.whenSent;
		if (action != null && this.waiting.isEmpty() && (this.inFlight == 0 || alone)) {
			this.whenSent = null;
			action.run();
		}
	}

	/** Called when a member has gone, which may have been the last receiver. */
	public void memberGone() {
		advanceAfter(Duration.ZERO);
	}

	private void advanceAfter(Duration delay) {
		if (!this.scheduled && (!this.waiting.isEmpty() || this.whenSent != null)) {
			this.scheduled = true;
			this.context.after(delay, () -> {
				this.scheduled = false;
				advance();
			});
		}
	}

	private void release(EventContent content, LoopCalls.@Nullable Result<@Nullable Void> result) {
		try {
			// a failed member gets the events by push/pull when it returns
			if (!this.members.hasOthers() && this.members.in(MemberStatus.FAILED).isEmpty()) {
				if (result != null) {
					this.events.deliverHere(content);
				}
				keep(content);
			}
			else {
				this.events.send(content, result != null, this::finished);
				this.inFlight++;
			}
			if (result != null) {
				result.complete(null);
			}
		}
		catch (IllegalArgumentException ex) {
			Objects.requireNonNull(result).fail(ex);
		}
	}

	private void keep(EventContent content) {
		if (this.unsent.isEmpty()) {
			this.context.after(UserEvents.MAX_WAIT, this::expireRepeatedly);
		}
		this.unsent.add(new Unsent(content, this.context.now()));
		this.backlog.add(content.size());
		if (this.unsent.size() > LamportBuffer.DEFAULT_SIZE) {
			this.backlog.remove(this.unsent.remove().content().size());
			this.forgotten++;
		}
	}

	private void expireRepeatedly() {
		expire();
		if (!this.unsent.isEmpty()) {
			this.context.after(UserEvents.MAX_WAIT, this::expireRepeatedly);
		}
	}

	/** An expired event is not lost: it has reached the only member of its time. */
	private void expire() {
		while (!this.unsent.isEmpty()
				&& this.context.now() - this.unsent.element().published() >= UserEvents.MAX_WAIT.toNanos()) {
			this.backlog.remove(this.unsent.remove().content().size());
			this.forgotten = 0;
		}
	}

	private void finished() {
		this.inFlight--;
		advanceAfter(Duration.ZERO);
	}

	/**
	 * A queued event.
	 *
	 * @param content the event
	 * @param result completed on release; {@code null} if the event was already delivered
	 * while this member was alone
	 */
	private record Draft(EventContent content, LoopCalls.@Nullable Result<@Nullable Void> result) {
	}

	private record Unsent(EventContent content, long published) {
	}

}
