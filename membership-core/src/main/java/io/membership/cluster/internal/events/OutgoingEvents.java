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
 * Sends the user events of this member, no faster than the others can receive them.
 * Confined to the event loop.
 * <p>
 * A receiver refuses an event that is older than its buffer of Lamport times, 512 with
 * Serf. So an event gets its time only when it is released, in the order of publishing,
 * and a limited number of released events is on the way. A released event travels by
 * gossip if it fits into one packet with those that gossip still transmits; more than
 * that gossip cannot carry without a growing queue. The others wait for an
 * {@link EventHandover}. In a cluster that is too large for it, gossip takes all.
 */
public final class OutgoingEvents {

	private static final Logger logger = LoggerFactory.getLogger(OutgoingEvents.class);

	/**
	 * Share of the receivers' buffer that the events of this member take at the same
	 * time: others may publish, too.
	 */
	private static final int SHARE = 4;

	/** How long a handover waits for further events. */
	private static final Duration COLLECT = Duration.ofMillis(20);

	/** Shortest time between handovers, unless too many events are on the way. */
	private static final Duration PAUSE = Duration.ofMillis(500);

	private static final Duration WARN_INTERVAL = Duration.ofMinutes(1);

	/**
	 * An event that waits.
	 *
	 * @param result is told of the release; {@code null} if that has happened already,
	 * while there was no other member
	 */
	private record Draft(EventContent content, LoopCalls.@Nullable Result<@Nullable Void> result) {
	}

	private final ClusterContext context;

	private final UserEvents events;

	private final SerfBroadcastQueue gossip;

	private final EventHandover handover;

	private final IntSupplier packetRoom;

	/** Number of events that are on their way at the same time. */
	private final int window;

	private final RateLimit warnings = new RateLimit(WARN_INTERVAL);

	private final Deque<Draft> waiting = new ArrayDeque<>();

	/** The latest events that no other member has heard, in order. */
	private final Deque<Draft> unheard = new ArrayDeque<>();

	private final List<Runnable> whenEmpty = new ArrayList<>();

	/** Events that are about to be sent to all members at once. */
	private int sending;

	/** Events that gossip still transmits. */
	private int gossiped;

	private int gossipedBytes;

	/** Released events that the next handover takes. */
	private int collected;

	/** Events that the present handover takes. */
	private int handedOver;

	private boolean timed;

	private long lastHandover;

	/**
	 * Creates the queue.
	 * @param context the world of this member
	 * @param events gives events their time, and delivers them to this member
	 * @param gossip takes events for gossip
	 * @param handover takes the events that are too many for gossip
	 * @param packetRoom the largest message that fits into a packet
	 */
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
	 * Sends an event when its turn has come.
	 * @param result completes when it was released, and fails if it is too large or too
	 * many events wait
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
	 * Runs an action when no event waits any more.
	 * @param action runs at once or later
	 * @param limit longest time until it runs in any case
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
	 * Called when this member has exchanged its state with another one: sends the recent
	 * events from the time when it was alone. They get their time now, as members that
	 * joined later than that time ignore it.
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

	/** Gives up the events that still wait. Their futures fail with the shutdown. */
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
