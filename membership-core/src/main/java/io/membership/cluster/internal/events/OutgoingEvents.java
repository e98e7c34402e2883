package io.membership.cluster.internal.events;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

import io.membership.MemberStatus;
import io.membership.cluster.ClusterMetrics;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.internal.node.LayerContext;
import io.membership.runtime.LoopCalls;
import io.membership.runtime.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this member's user events no faster than all members can receive them. Confined
 * to the event loop.
 * <p>
 * An event gets its Lamport time when it is released, and only a few released events may
 * wait for room in the send buffer or for the end of their gossip. That passes on the
 * back pressure of direct broadcast, and keeps gossip within the Lamport buffer of Serf
 * agents, which reject an event that is 512 times old.
 */
public final class OutgoingEvents {

	private static final Logger logger = LoggerFactory.getLogger(OutgoingEvents.class);

	/**
	 * Fraction of the receivers' buffer that this member's events may occupy, leaving
	 * room for other publishers.
	 */
	private static final int SHARE = 4;

	/** How often to check whether the local listeners have caught up. */
	private static final Duration POLL = Duration.ofMillis(2);

	private final ClusterContext context;

	private final LayerContext gossip;

	private final UserEvents events;

	private final Members members;

	private final BooleanSupplier backlogged;

	/** Maximum number of events in flight. */
	private final int window;

	private final RateLimit warnings = new RateLimit(Duration.ofMinutes(1));

	private final Deque<Draft> waiting = new ArrayDeque<>();

	/** Recent events that were published before there was another member, in order. */
	private final Deque<EventContent> unsent = new ArrayDeque<>();

	/** Number of older events that did not fit into {@link #unsent}. */
	private long forgotten;

	private int inFlight;

	private boolean scheduled;

	public OutgoingEvents(ClusterContext context, LayerContext gossip, UserEvents events, Members members,
			BooleanSupplier backlogged) {
		this.context = context;
		this.gossip = gossip;
		this.events = events;
		this.members = members;
		this.backlogged = backlogged;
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
		this.waiting.add(new Draft(content, result, new ArrayList<>(0)));
		advance();
	}

	/**
	 * Runs an action when all members have acknowledged the events and other broadcasts
	 * so far.
	 */
	public void flush(Runnable acknowledged) {
		if (this.waiting.isEmpty()) {
			this.gossip.flush(acknowledged);
		}
		else {
			this.waiting.getLast().flushes().add(acknowledged);
		}
	}

	/**
	 * Called after a push/pull: sends the recent events that this member published while
	 * it was alone. They get a new time, because members that joined later would ignore
	 * the old one.
	 */
	public void met() {
		if (this.forgotten > 0) {
			this.context.metrics().add(ClusterMetrics.Counter.EVENTS_NOT_SENT, this.forgotten);
			logger.atWarn()
				.addKeyValue("events", this.forgotten)
				.log("{} user events that this member published while it was alone are not sent to the other members, "
						+ "which receive only the latest {}", this.forgotten, this.unsent.size());
			this.forgotten = 0;
		}
		while (!this.unsent.isEmpty()) {
			this.waiting.addFirst(new Draft(this.unsent.removeLast(), null, new ArrayList<>(0)));
		}
		// after the others have become members
		advanceAfter(Duration.ZERO);
	}

	/** Abandons the queued events. Their futures fail on shutdown. */
	public void close() {
		int left = this.waiting.size();
		this.waiting.clear();
		if (left > 0) {
			this.context.metrics().add(ClusterMetrics.Counter.EVENTS_NOT_SENT, left);
			logger.atWarn().addKeyValue("events", left).log("This member stops with {} unsent user events", left);
		}
	}

	private void refuse(LoopCalls.@Nullable Result<@Nullable Void> result) {
		this.context.metrics().increment(ClusterMetrics.Counter.EVENTS_NOT_SENT);
		String problem = "User event refused: " + this.waiting.size()
				+ " events wait to be sent, the limit of membership.events.queue-capacity. "
				+ "Wait for the futures of earlier events before you publish more, or raise the limit";
		if (this.warnings.tryAcquire(this.context.now())) {
			logger.atWarn().addKeyValue("waiting", this.waiting.size()).log("{}", problem);
		}
		if (result != null) {
			result.fail(new IllegalStateException(problem));
		}
	}

	private void advance() {
		while (!this.waiting.isEmpty() && this.inFlight < this.window) {
			if (this.backlogged.getAsBoolean()) {
				advanceAfter(POLL);
				return;
			}
			Draft draft = this.waiting.remove();
			release(draft.content(), draft.result());
			draft.flushes().forEach(this.gossip::flush);
		}
	}

	private void advanceAfter(Duration delay) {
		if (!this.scheduled && !this.waiting.isEmpty()) {
			this.scheduled = true;
			this.context.after(delay, () -> {
				this.scheduled = false;
				advance();
			});
		}
	}

	private void release(EventContent content, LoopCalls.@Nullable Result<@Nullable Void> result) {
		try {
			// direct broadcast retains events for a failed member
			if (!this.members.hasOthers() && this.members.in(MemberStatus.FAILED).isEmpty()) {
				if (result != null) {
					this.events.deliverHere(content);
				}
				keep(content);
			}
			else if (this.events.send(content, result != null, this::finished)) {
				this.inFlight++;
			}
			else {
				refuse(result);
				return;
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
		this.unsent.add(content);
		if (this.unsent.size() > LamportBuffer.DEFAULT_SIZE) {
			this.unsent.remove();
			this.forgotten++;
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
	 * @param flushes the calls of {@link #flush} that followed it
	 */
	private record Draft(EventContent content, LoopCalls.@Nullable Result<@Nullable Void> result,
			List<Runnable> flushes) {
	}

}
