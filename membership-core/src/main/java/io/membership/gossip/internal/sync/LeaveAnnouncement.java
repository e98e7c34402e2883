package io.membership.gossip.internal.sync;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.gossip.internal.send.AckedDelivery;
import io.membership.gossip.internal.send.BroadcastRouter;
import io.membership.gossip.internal.state.LocalMember;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.OpenJoins;
import io.membership.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Announces, once, that this member is leaving. Every member is notified directly and
 * acknowledges, so a leave takes two round trips instead of several gossip rounds; gossip
 * reaches those that do not respond. If all members support direct broadcast, they know
 * even before the first acknowledgment. Confined to the event loop.
 */
public final class LeaveAnnouncement {

	private static final int STEPS = 3;

	private static final long HEAD_START_NANOS = 1_000_000;

	private final NodeContext context;

	private final OpenJoins joins;

	private final LocalMember self;

	private final BroadcastRouter broadcasts;

	private final AckedDelivery delivery;

	/** Callbacks to run once the other members have been notified. */
	private final List<Runnable> waiting = new ArrayList<>();

	private boolean begun;

	private boolean told;

	public LeaveAnnouncement(NodeContext context, OpenJoins joins, LocalMember self, BroadcastRouter broadcasts,
			AckedDelivery delivery) {
		this.context = context;
		this.joins = joins;
		this.self = self;
		this.broadcasts = broadcasts;
		this.delivery = delivery;
	}

	/**
	 * Starts the announcement unless it has already started: waits for pending joins,
	 * sends all members the upper layer's leave message, and then the gossip-level leave.
	 * Each step gets a third of the time; unresponsive members delay neither the next
	 * step nor each other.
	 * @param farewell creates the message that each member must receive before the leave,
	 * or {@code null}; called once no join is pending
	 * @param limitNanos time after which retransmission stops
	 * @param then called when every live member has acknowledged the leave or, without an
	 * upper layer's message, when its gossip has finished; immediately if there are no
	 * other members
	 */
	public void announce(Supplier<Message.@Nullable User> farewell, long limitNanos, Runnable then) {
		if (this.told) {
			then.run();
			return;
		}
		this.waiting.add(then);
		if (this.begun) {
			return;
		}
		this.begun = true;
		long step = limitNanos / STEPS;
		within(step, this.joins::close, () -> {
			Message.User last = farewell.get();
			if (last == null) {
				leave(List.of(), limitNanos);
			}
			else if (this.broadcasts.broadcastDirect(last)) {
				// direct broadcast keeps the order, so the next step need not wait
				leave(List.of(last), limitNanos);
			}
			else {
				within(step, (next) -> this.delivery.send(List.of(last), step, next),
						() -> leave(List.of(last), limitNanos));
			}
		});
	}

	private void leave(List<Message> farewell, long limitNanos) {
		boolean direct = this.broadcasts.reachesAll();
		// an upper layer sets its own limit for unresponsive members
		Message.Dead dead = this.self.leave(farewell.isEmpty() ? this::told : () -> {
		});
		if (dead == null) {
			told();
			return;
		}
		List<Message> messages = new ArrayList<>(farewell);
		messages.add(dead);
		// a busy memberlist processes its queued messages newest first
		messages.addAll(farewell);
		Runnable confirm = () -> this.delivery.send(messages, limitNanos, this::told);
		if (direct) {
			// the direct broadcast must not wait behind these packets
			this.context.pauses().after(Math.min(HEAD_START_NANOS, limitNanos / STEPS), confirm);
		}
		else {
			confirm.run();
		}
	}

	private void told() {
		this.told = true;
		List<Runnable> callbacks = List.copyOf(this.waiting);
		this.waiting.clear();
		callbacks.forEach(Runnable::run);
	}

	/** Runs a step, then the next one when the first completes or times out. */
	private void within(long nanos, Consumer<Runnable> step, Runnable next) {
		Once once = new Once(next);
		step.accept(once);
		if (nanos <= 0) {
			once.run();
		}
		else if (!once.done) {
			this.context.pauses().after(nanos, once);
		}
	}

	private static final class Once implements Runnable {

		private final Runnable task;

		private boolean done;

		private Once(Runnable task) {
			this.task = task;
		}

		@Override
		public void run() {
			if (!this.done) {
				this.done = true;
				this.task.run();
			}
		}

	}

}
