package io.membership.gossip.internal.sync;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.state.LocalMember;
import io.membership.gossip.internal.table.MemberTable;

/**
 * Announces, once, that this member is leaving, and waits until its gossip has ended.
 * Confined to the event loop.
 */
public final class LeaveAnnouncement {

	private static final int STEPS = 3;

	private final NodeContext context;

	private final OpenJoins joins;

	private final LocalMember self;

	private final MemberTable table;

	/** Callbacks to run once the other members have been notified. */
	private final List<Runnable> waiting = new ArrayList<>();

	private boolean begun;

	private boolean done;

	public LeaveAnnouncement(NodeContext context, OpenJoins joins, LocalMember self, MemberTable table) {
		this.context = context;
		this.joins = joins;
		this.self = self;
		this.table = table;
	}

	/**
	 * Starts the announcement unless it has already started: waits for pending joins,
	 * runs the previous step of the caller, and sends the leave. The first two steps each
	 * get a third of the time.
	 * @param before sends what each member must receive before the leave, and then runs
	 * its argument
	 * @param limitNanos the time after which the caller stops waiting
	 * @param then called when the other members have been notified; immediately if there
	 * are none
	 */
	public void announce(Consumer<Runnable> before, long limitNanos, Runnable then) {
		if (this.done) {
			then.run();
			return;
		}
		this.waiting.add(then);
		if (!this.begun) {
			this.begun = true;
			long step = limitNanos / STEPS;
			within(step, this.joins::close, () -> within(step, before, this::leave));
		}
	}

	private void leave() {
		this.self.leave(this::done);
		finishWhenAlone();
	}

	/** Gossip never ends once there is no member to receive it. */
	private void finishWhenAlone() {
		if (this.table.othersCount() == 0) {
			done();
		}
		else if (!this.done) {
			this.context.pauses().after(this.context.config().gossip().interval().toNanos(), this::finishWhenAlone);
		}
	}

	private void done() {
		this.done = true;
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
