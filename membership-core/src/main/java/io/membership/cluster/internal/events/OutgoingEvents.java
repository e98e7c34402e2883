package io.membership.cluster.internal.events;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntSupplier;

import io.membership.cluster.ClusterMetrics;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.cluster.internal.base.SerfBroadcastQueue;
import io.membership.runtime.LoopCalls;
import io.membership.runtime.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this member's user events no faster than the others can receive them. Confined to
 * the event loop.
 * <p>
 * A receiver rejects an event that is older than its buffer of Lamport times (512 in
 * Serf). An event therefore gets its time only when it is released, in publication order,
 * and the number of events in flight is limited. A released event is gossiped if it fits
 * into one packet together with those still being gossiped; any more would make the queue
 * grow. The rest wait for an {@link EventHandover}, or are gossiped as well if the
 * cluster is too large for that.
 */
public final class OutgoingEvents {

	private static final Logger logger = LoggerFactory.getLogger(OutgoingEvents.class);

	/**
	 * Fraction of the receivers' buffer that this member's events may occupy, leaving
	 * room for other publishers.
	 */
	private static final int SHARE = 4;

	/** How long a handover waits for more events. */
	private static final Duration COLLECT = Duration.ofMillis(20);

	/** Minimum time between handovers, unless too many events are in flight. */
	private static final Duration PAUSE = Duration.ofMillis(500);

	private static final Duration WARN_INTERVAL = Duration.ofMinutes(1);

	/**
	 * A queued event.
	 * 
	 * @param result completed on release; {@code null} if the event was already released
	 * while this member was alone
	 */
	private record Draft(EventContent content, LoopCalls.@Nullable Result<@Nullable Void> result) {
	}

	private final ClusterContext context;

	private final UserEvents events;

	private final SerfBroadcastQueue gossip;

	private final EventHandover handover;

	private final IntSupplier packetRoom;

	/** Maximum number of events in flight. */
	private final int window;

	private final RateLimit warnings = new RateLimit(WARN_INTERVAL);

	private final Deque<Draft> waiting = new ArrayDeque<>();

	/** Recent events that no other member has received, in order. */
	private final Deque<Draft> unheard = new ArrayDeque<>();

	private final List<Runnable> whenEmpty = new ArrayList<>();

	/** Events about to be sent by direct broadcast. */
	private int sending;

	/** Events that gossip still transmits. */
	private int gossiped;

	private int gossipedBytes;

	/** Released events that the next handover takes. */
	private int collected;

	/** Events in the current handover. */
	private int handedOver;

	private boolean timed;

	private long lastHandover;

	public OutgoingEvents(ClusterContext context, UserEvents events, SerfBroadcastQueue gossip, EventHandover handover,
			IntSupplier packetRoom) {
		this.context = context;
		this.events = events;
		this.gossip = gossip;
		this.handover = handover;
		this.packetRoom = packetRoom;
		this.window = Math.max(1, Math.min(LamportBuffer.DEFAULT_SIZE, context.config().events().buffer()) / SHARE);
		this.lastHandover = context.now() - PAUSE.toNanos();
	}

	/**
	 * Queues an event for sending.
	 * @param result completes when it was released, and fails if it is too large or the
	 * queue is full
	 */
	public void publish(EventContent content, LoopCalls.Result<@Nullable Void> result) {
		int capacity = this.context.config().events().queueCapacity();
		if (this.waiting.size() >= capacity) {
			refuse(capacity, result);
			return;
		}
		this.waiting.add(new Draft(content, result));
		advance();
	}

	/**
	 * Runs an action once the queue is empty.
	 * @param action runs immediately or later
	 * @param limit timeout after which it runs regardless
	 */
	public void whenEmpty(Runnable action, Duration limit) {
		if (isEmpty()) {
			action.run();
			return;
		}
		this.whenEmpty.add(action);
		this.context.after(limit, () -> {
			if (this.whenEmpty.remove(action)) {
				action.run();
			}
		});
		advance();
	}

	private boolean isEmpty() {
		return this.waiting.isEmpty() && this.collected == 0 && this.handedOver == 0;
	}

	/**
	 * Called after a push/pull: sends the recent events that this member published while
	 * it was alone. They get a new time, because members that joined later would ignore
	 * the old one.
	 */
	public void met() {
		if (this.unheard.isEmpty()) {
			return;
		}
		while (!this.unheard.isEmpty()) {
			this.waiting.addFirst(this.unheard.removeLast());
		}
		// after the others have become members
		this.context.runtime().execute(this::advance);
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

	private void refuse(int capacity, LoopCalls.Result<@Nullable Void> result) {
		this.context.metrics().increment(ClusterMetrics.Counter.EVENTS_NOT_SENT);
		String problem = "User event refused: " + capacity
				+ " events wait to be sent, the limit of membership.events.queue-capacity. "
				+ "Wait for the futures of earlier events before you publish more, or raise the limit";
		if (this.warnings.tryAcquire(this.context.now())) {
			logger.atWarn().addKeyValue("waiting", capacity).log("{}", problem);
		}
		result.fail(new IllegalStateException(problem));
	}

	private void advance() {
		while (!this.waiting.isEmpty()
				&& this.sending + this.gossiped + this.collected + this.handedOver < this.window) {
			release(this.waiting.remove());
		}
		if (this.collected > 0 && this.handedOver == 0) {
			planHandover();
		}
		if (isEmpty()) {
			List<Runnable> actions = List.copyOf(this.whenEmpty);
			this.whenEmpty.clear();
			actions.forEach(Runnable::run);
		}
	}

	private void release(Draft draft) {
		LoopCalls.Result<@Nullable Void> result = draft.result();
		if (result == null) {
			if (this.handover.isAlone()) {
				keep(draft);
			}
			else {
				share(this.events.renew(draft.content()));
			}
			return;
		}
		try {
			if (this.handover.isAlone()) {
				this.events.deliverHere(draft.content());
				keep(new Draft(draft.content(), null));
			}
			else {
				share(this.events.release(draft.content()));
			}
			result.complete(null);
		}
		catch (IllegalArgumentException ex) {
			result.fail(ex);
		}
	}

	private void keep(Draft draft) {
		this.unheard.add(draft);
		if (this.unheard.size() > LamportBuffer.DEFAULT_SIZE) {
			this.unheard.remove();
		}
	}

	private void share(byte[] encoded) {
		this.sending++;
		if (this.gossip.broadcastDirect(encoded, this::sent)) {
			return;
		}
		this.sending--;
		boolean inOrder = this.collected == 0 && this.handedOver == 0;
		boolean fits = this.gossipedBytes + encoded.length <= this.packetRoom.getAsInt();
		if (this.handover.isFeasible() && !(inOrder && fits)) {
			this.collected++;
			return;
		}
		this.gossiped++;
		this.gossipedBytes += encoded.length;
		this.gossip.queue(encoded, () -> {
			this.gossiped--;
			this.gossipedBytes -= encoded.length;
			this.context.runtime().execute(this::advance);
		});
	}

	private void sent() {
		this.sending--;
		this.context.runtime().execute(this::advance);
	}

	private void planHandover() {
		if (!this.waiting.isEmpty() || !this.whenEmpty.isEmpty()) {
			handOver();
		}
		else if (!this.timed) {
			this.timed = true;
			long sinceLast = this.context.now() - this.lastHandover;
			long delay = Math.max(COLLECT.toNanos(), PAUSE.toNanos() - sinceLast);
			this.context.after(Duration.ofNanos(delay), () -> {
				this.timed = false;
				if (this.collected > 0 && this.handedOver == 0) {
					handOver();
				}
			});
		}
	}

	private void handOver() {
		this.lastHandover = this.context.now();
		this.handedOver = this.collected;
		this.collected = 0;
		this.handover.begin(() -> {
			this.handedOver = 0;
			advance();
		});
	}

}
