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
import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this member's user events no faster than it can gossip them. Confined to the
 * event loop.
 * <p>
 * An event gets its Lamport time when it is released from the send queue. It is then in
 * flight until its gossip ends, and the number of events in flight is limited. That keeps
 * a burst within the Lamport buffers of the receivers, which reject an event that is 512
 * Lamport times old.
 */
public final class OutgoingEvents {

	private static final Logger logger = LoggerFactory.getLogger(OutgoingEvents.class);

	/**
	 * This member's events may occupy a quarter of the receivers' buffer, leaving room
	 * for other publishers.
	 */
	private static final int BUFFER_TO_IN_FLIGHT_RATIO = 4;

	/** How often to check whether the local listeners and gossip have caught up. */
	private static final Duration BACKLOG_POLL_INTERVAL = Duration.ofMillis(2);

	private final ClusterContext context;

	private final UserEvents events;

	private final Members members;

	private final BooleanSupplier listenersBacklogged;

	/** Counts the events in {@link #sendQueue} and {@link #retainedWhileAlone}. */
	private final BacklogCounter backlog;

	private final int maxInFlight;

	private final RateLimit warningRateLimit = new RateLimit(Duration.ofMinutes(1));

	private final Deque<QueuedEvent> sendQueue = new ArrayDeque<>();

	/** Recent events that were published before there was another member, in order. */
	private final Deque<RetainedEvent> retainedWhileAlone = new ArrayDeque<>();

	/** Number of older events that did not fit into {@link #retainedWhileAlone}. */
	private long droppedWhileAloneCount;

	private int inFlightCount;

	/** Runs when no event is left to send. */
	private @Nullable Runnable onAllSent;

	/** Whether {@link #onAllSent} also waits for the events in flight. */
	private boolean awaitsGossip;

	private boolean sendScheduled;

	public OutgoingEvents(ClusterContext context, UserEvents events, Members members,
			BooleanSupplier listenersBacklogged, BacklogCounter backlog) {
		this.context = context;
		this.events = events;
		this.members = members;
		this.listenersBacklogged = listenersBacklogged;
		this.backlog = backlog;
		this.maxInFlight = Math.max(1,
				Math.min(LamportBuffer.DEFAULT_SIZE, context.config().events().buffer()) / BUFFER_TO_IN_FLIGHT_RATIO);
	}

	/**
	 * Queues an event for sending.
	 * @param result completes when it was released, and fails if it is too large or the
	 * queue is full
	 */
	public void publish(EventContent content, LoopCalls.Result<@Nullable Void> result) {
		if (this.sendQueue.size() >= this.context.config().events().queueCapacity()) {
			rejectAsQueueFull(result);
			return;
		}
		this.sendQueue.add(new QueuedEvent(content, result));
		this.backlog.add(content.size());
		sendQueuedEvents();
	}

	/**
	 * Runs an action once all events have left the send queue. Replaces a waiting action.
	 */
	public void whenAllSent(Runnable action) {
		this.onAllSent = action;
		sendQueuedEvents();
	}

	/** Like {@link #whenAllSent}, but also waits until their gossip has ended. */
	public void whenAllGossiped(Runnable action) {
		this.awaitsGossip = true;
		whenAllSent(action);
	}

	/**
	 * Called after a push/pull: sends the recent events that this member published while
	 * it was alone. They get a new time, because members that joined later would ignore
	 * the old one.
	 */
	public void onStateExchanged() {
		if (this.droppedWhileAloneCount > 0) {
			this.context.metrics().add(ClusterMetrics.Counter.EVENTS_NOT_SENT, this.droppedWhileAloneCount);
			logger.warn(
					"{} user events that this member published while it was alone are not sent to the other members, "
							+ "which receive only the latest {}",
					this.droppedWhileAloneCount, this.retainedWhileAlone.size());
			this.droppedWhileAloneCount = 0;
		}
		while (!this.retainedWhileAlone.isEmpty()) {
			this.sendQueue.addFirst(new QueuedEvent(this.retainedWhileAlone.removeLast().content(), null));
		}
		scheduleSend(Duration.ZERO);
	}

	/** Abandons the queued events. Their futures fail on shutdown. */
	public void close() {
		int left = this.sendQueue.size();
		this.sendQueue.forEach((queued) -> this.backlog.remove(queued.content().size()));
		this.sendQueue.clear();
		if (left > 0) {
			this.context.metrics().add(ClusterMetrics.Counter.EVENTS_NOT_SENT, left);
			logger.warn("This member stops with {} unsent user events. Wait for the futures of publish, "
					+ "or raise membership.leave.timeout", left);
		}
		if (this.inFlightCount > 0 && this.members.hasOtherMembers()) {
			logger.warn(
					"This member stops before it has finished gossiping {} user events; other members may miss them",
					this.inFlightCount);
		}
	}

	private void rejectAsQueueFull(LoopCalls.Result<@Nullable Void> result) {
		this.context.metrics().increment(ClusterMetrics.Counter.EVENTS_NOT_SENT);
		String problem = "User event refused: " + this.sendQueue.size()
				+ " events wait to be sent, the limit of membership.events.queue-capacity. "
				+ "Wait for the futures of earlier events before you publish more, or raise the limit";
		if (this.warningRateLimit.tryAcquire(this.context.now())) {
			logger.warn("{}", problem);
		}
		result.fail(new IllegalStateException(problem));
	}

	private void sendQueuedEvents() {
		// Without other members, the gossip of the events in flight makes no progress.
		// Waiting for them would hold up new events and a leave.
		boolean alone = !this.members.hasOtherMembers();
		while (!this.sendQueue.isEmpty() && (this.inFlightCount < this.maxInFlight || alone)) {
			// Wait for slow listeners and for gossip. A full broadcast queue drops
			// events, and a dropped event counts as finished, so the in-flight limit
			// alone would not slow this member down.
			if (this.listenersBacklogged.getAsBoolean() || (!alone && this.events.isBacklogged())) {
				scheduleSend(BACKLOG_POLL_INTERVAL);
				return;
			}
			QueuedEvent queued = this.sendQueue.remove();
			this.backlog.remove(queued.content().size());
			sendOrRetain(queued.content(), queued.result());
		}
		Runnable action = this.onAllSent;
		if (action != null && this.sendQueue.isEmpty() && (!this.awaitsGossip || this.inFlightCount == 0 || alone)) {
			this.onAllSent = null;
			action.run();
		}
	}

	/** Called when a member has gone, which may have been the last receiver. */
	public void onMemberGone() {
		scheduleSend(Duration.ZERO);
	}

	private void scheduleSend(Duration delay) {
		if (!this.sendScheduled && (!this.sendQueue.isEmpty() || this.onAllSent != null)) {
			this.sendScheduled = true;
			this.context.schedule(delay, () -> {
				this.sendScheduled = false;
				sendQueuedEvents();
			});
		}
	}

	private void sendOrRetain(EventContent content, LoopCalls.@Nullable Result<@Nullable Void> result) {
		try {
			// If a failed member is known, send the event normally. That puts it into the
			// Lamport buffer, from which the member gets it by push/pull if it returns.
			if (!this.members.hasOtherMembers() && this.members.withStatus(MemberStatus.FAILED).isEmpty()) {
				if (result != null) {
					this.events.deliverLocally(content);
				}
				retainUntilPeerJoins(content);
			}
			else {
				this.events.send(content, result != null, this::onGossipFinished);
				this.inFlightCount++;
			}
			if (result != null) {
				result.complete(null);
			}
		}
		catch (IllegalArgumentException ex) {
			Objects.requireNonNull(result).fail(ex);
		}
	}

	private void retainUntilPeerJoins(EventContent content) {
		if (this.retainedWhileAlone.isEmpty()) {
			this.context.schedule(UserEvents.RECENT_EVENT_AGE, this::expireRetainedEventsPeriodically);
		}
		this.retainedWhileAlone.add(new RetainedEvent(content, this.context.now()));
		this.backlog.add(content.size());
		if (this.retainedWhileAlone.size() > LamportBuffer.DEFAULT_SIZE) {
			this.backlog.remove(this.retainedWhileAlone.remove().content().size());
			this.droppedWhileAloneCount++;
		}
	}

	private void expireRetainedEventsPeriodically() {
		expireRetainedEvents();
		if (!this.retainedWhileAlone.isEmpty()) {
			this.context.schedule(UserEvents.RECENT_EVENT_AGE, this::expireRetainedEventsPeriodically);
		}
	}

	/**
	 * Drops the events that have waited too long for a peer. They do not count as lost,
	 * because this member was the whole cluster and has received them. Call this before a
	 * member is added. The remaining events are then owed to it, even if it became known
	 * by gossip and the first push/pull is much later.
	 */
	public void expireRetainedEvents() {
		while (!this.retainedWhileAlone.isEmpty() && !this.members.hasOtherMembers()
				&& this.events.isHistory(this.retainedWhileAlone.element().publishedAtNanos())) {
			this.backlog.remove(this.retainedWhileAlone.remove().content().size());
			this.droppedWhileAloneCount = 0;
		}
	}

	private void onGossipFinished() {
		this.inFlightCount--;
		scheduleSend(Duration.ZERO);
	}

	/**
	 * A queued event.
	 *
	 * @param content the event
	 * @param result completed on release; {@code null} if the event was already delivered
	 * while this member was alone
	 */
	private record QueuedEvent(EventContent content, LoopCalls.@Nullable Result<@Nullable Void> result) {
	}

	private record RetainedEvent(EventContent content, long publishedAtNanos) {
	}

}
