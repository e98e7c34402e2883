package io.membership.gossip.internal.sync;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.state.LocalMember;
import io.membership.gossip.internal.table.MemberTable;
import org.jspecify.annotations.Nullable;

/**
 * Announces, once, that this member is leaving, and waits until its gossip has ended.
 * Confined to the event loop.
 */
public final class LeaveAnnouncement {

	private static final int STEP_COUNT = 3;

	/** The end of a long timeout that is kept for gossiping the leave. */
	private static final long GOSSIP_NANOS = 1_000_000_000L;

	private final NodeContext context;

	private final OpenJoins openJoins;

	private final LocalMember self;

	private final MemberTable table;

	/** Completes when the other members have been notified. */
	private final CompletableFuture<@Nullable Void> done = new CompletableFuture<>();

	private boolean started;

	public LeaveAnnouncement(NodeContext context, OpenJoins openJoins, LocalMember self, MemberTable table) {
		this.context = context;
		this.openJoins = openJoins;
		this.self = self;
		this.table = table;
	}

	/**
	 * Starts the announcement unless it has already started: waits for pending joins,
	 * runs the caller's {@code before} step, and sends the leave. The first two steps
	 * each get a third of the time, and the second also what the others do not need.
	 * @param before sends what each member must receive before the leave, and then runs
	 * its argument
	 * @param limitNanos the time after which the caller stops waiting
	 * @param then called when the other members have been notified, or none remains to be
	 * notified
	 */
	public void announce(Consumer<Runnable> before, long limitNanos, Runnable then) {
		this.done.thenRun(then);
		if (!this.started) {
			this.started = true;
			long step = limitNanos / STEP_COUNT;
			long gossipAt = this.context.now() + limitNanos - GOSSIP_NANOS;
			runStepWithTimeout(step, this.openJoins::close,
					() -> runStepWithTimeout(Math.max(step, gossipAt - this.context.now()), before,
							this::broadcastLeave));
		}
	}

	private void broadcastLeave() {
		this.self.leave(() -> this.done.complete(null));
		finishWhenAlone();
	}

	/**
	 * Polls until the announcement is done, and completes it if no peer remains. Without
	 * a recipient, the leave message would never reach its transmit limit.
	 */
	private void finishWhenAlone() {
		if (this.table.othersCount() == 0) {
			this.done.complete(null);
		}
		else if (!this.done.isDone()) {
			this.context.pauseDetector()
				.schedule(this.context.config().gossip().interval().toNanos(), this::finishWhenAlone);
		}
	}

	/** Runs a step, then the next one when the first completes or times out. */
	private void runStepWithTimeout(long nanos, Consumer<Runnable> step, Runnable next) {
		Once once = new Once(next);
		step.accept(once);
		if (nanos <= 0) {
			once.run();
		}
		else if (!once.done) {
			this.context.pauseDetector().schedule(nanos, once);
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
