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
 * Announces, once, that this member leaves. Every member is told directly and
 * acknowledges it, so a leave takes two round trips and not the time of gossip; gossip
 * reaches those that do not answer. If all members understand direct broadcast, they know
 * before the first acknowledgement. Confined to the event loop.
 */
public final class LeaveAnnouncement {

	private static final int STEPS = 3;

	private static final long HEAD_START_NANOS = 1_000_000;

	private final NodeContext context;

	private final OpenJoins joins;

	private final LocalMember self;

	private final BroadcastRouter broadcasts;

	private final AckedDelivery delivery;

	/** Callbacks to run when the others know. */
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
	 * Starts the announcement, if it has not started yet. Lets open joins end, tells all
	 * members the farewell, and then that this member is gone. Each step has a third of
	 * the time; members that do not answer hold up neither the next step nor each other.
	 * @param farewell creates a message that each member must receive before it sees this
	 * one gone, or {@code null}; called when no join is open any more
	 * @param limitNanos time after which nothing is repeated
	 * @param then called when every present member has acknowledged the leave, or,
	 * without a farewell, when it has been gossiped as often as any other news;
	 * immediately if there is no other member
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
		// a layer sets a limit until which it waits for members that do not answer
		Message.Dead dead = this.self.leave(farewell.isEmpty() ? this::told : () -> {
		});
		if (dead == null) {
			told();
			return;
		}
		List<Message> messages = new ArrayList<>(farewell);
		messages.add(dead);
		// a busy memberlist handles the latest of the waiting messages first
		messages.addAll(farewell);
		Runnable confirm = () -> this.delivery.send(messages, limitNanos, this::told);
		if (direct) {
			// the direct broadcast must not wait behind these packets
			this.context.stalls().after(Math.min(HEAD_START_NANOS, limitNanos / STEPS), confirm);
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

	/** Runs a step, and the next one as soon as it is done or its time is over. */
	private void within(long nanos, Consumer<Runnable> step, Runnable next) {
		Once once = new Once(next);
		step.accept(once);
		if (nanos <= 0) {
			once.run();
		}
		else if (!once.done) {
			this.context.stalls().after(nanos, once);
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
