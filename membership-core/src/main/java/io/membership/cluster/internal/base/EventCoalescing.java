package io.membership.cluster.internal.base;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.EventsConfig;
import io.membership.cluster.SerfEvent;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Briefly buffers events before they reach the listeners' mailboxes, so that a burst is
 * coalesced; see {@link MemberEventCoalescer} and {@link UserEventCoalescer}. All other
 * events pass through immediately. Confined to the event loop.
 */
public final class EventCoalescing {

	private final NodeRuntime runtime;

	private final Consumer<SerfEvent> downstream;

	private final @Nullable MemberEventCoalescer memberCoalescer;

	private final @Nullable UserEventCoalescer<SerfEvent.User> userEventCoalescer;

	private final FlushTimer memberFlushTimer;

	private final FlushTimer userEventFlushTimer;

	private boolean closed;

	public EventCoalescing(NodeRuntime runtime, EventsConfig.Coalescing settings, Consumer<SerfEvent> downstream) {
		this.runtime = runtime;
		this.downstream = downstream;
		MemberEventCoalescer forMembers = settings.memberPeriod().isZero() ? null : new MemberEventCoalescer(
				settings.memberPeriod().toNanos(), settings.memberQuiescentPeriod().toNanos());
		UserEventCoalescer<SerfEvent.User> forUsers = settings.userPeriod().isZero() ? null
				: new UserEventCoalescer<>(settings.userPeriod().toNanos(), settings.userQuiescentPeriod().toNanos());
		this.memberCoalescer = forMembers;
		this.userEventCoalescer = forUsers;
		this.memberFlushTimer = (forMembers == null) ? new FlushTimer(() -> false, (now) -> 0, () -> {
		}) : new FlushTimer(forMembers::hasPendingEvents, forMembers::nanosUntilFlush,
				() -> forMembers.flush().forEach(this::deliverGroup));
		this.userEventFlushTimer = (forUsers == null) ? new FlushTimer(() -> false, (now) -> 0, () -> {
		}) : new FlushTimer(forUsers::hasPendingEvents, forUsers::nanosUntilFlush,
				() -> forUsers.flush().forEach(this.downstream));
	}

	void put(SerfEvent event) {
		if (!this.closed && this.memberCoalescer != null && event instanceof SerfEvent.MembersChanged change) {
			if (change.statusOnly()) {
				deliverStatusChange(change, this.memberCoalescer);
				return;
			}
			long now = this.runtime.nanoTime();
			for (ClusterMember member : change.members()) {
				this.memberCoalescer.add(change.type(), member, now);
			}
			this.memberFlushTimer.scheduleFlush();
		}
		else if (!this.closed && this.userEventCoalescer != null && event instanceof SerfEvent.User user
				&& user.coalesce()) {
			this.userEventCoalescer.add(user.name(), user.time(), user, this.runtime.nanoTime());
			this.userEventFlushTimer.scheduleFlush();
		}
		else {
			this.downstream.accept(event);
		}
	}

	/**
	 * Delivers a status change immediately. Buffered events about the same member are
	 * flushed first, so that listeners receive them in order.
	 */
	private void deliverStatusChange(SerfEvent.MembersChanged change, MemberEventCoalescer coalescer) {
		for (ClusterMember member : change.members()) {
			if (coalescer.hasPendingEvents(member.name())) {
				this.memberFlushTimer.flushNow();
			}
			coalescer.recordDelivery(member);
		}
		this.downstream.accept(change);
	}

	/** Delivers all buffered events. */
	public void close() {
		this.closed = true;
		this.memberFlushTimer.flushNow();
		this.userEventFlushTimer.flushNow();
	}

	private void deliverGroup(MemberEventCoalescer.Group group) {
		// The coalescer reports RECOVERED for a member that came back with only its
		// status changed. That member may have been leaving rather than suspected, so
		// listeners get a status-only update instead.
		boolean statusOnly = group.type() == MemberChange.RECOVERED;
		this.downstream.accept(new SerfEvent.MembersChanged(statusOnly ? MemberChange.UPDATED : group.type(),
				group.members(), statusOnly));
	}

	/** Schedules the flush of a coalescer, with one timer at most. */
	private final class FlushTimer {

		private final BooleanSupplier hasPendingEvents;

		private final LongUnaryOperator nanosUntilFlush;

		private final Runnable flushAction;

		private boolean flushScheduled;

		private FlushTimer(BooleanSupplier hasPendingEvents, LongUnaryOperator nanosUntilFlush, Runnable flushAction) {
			this.hasPendingEvents = hasPendingEvents;
			this.nanosUntilFlush = nanosUntilFlush;
			this.flushAction = flushAction;
		}

		private void scheduleFlush() {
			if (!this.hasPendingEvents.getAsBoolean()) {
				return;
			}
			long left = this.nanosUntilFlush.applyAsLong(EventCoalescing.this.runtime.nanoTime());
			if (left <= 0) {
				this.flushAction.run();
			}
			else if (!this.flushScheduled) {
				// One timer is enough, because a new event can only extend the window. If
				// the timer fires too early, it schedules itself again.
				this.flushScheduled = true;
				EventCoalescing.this.runtime.schedule(left, () -> {
					this.flushScheduled = false;
					scheduleFlush();
				});
			}
		}

		private void flushNow() {
			if (this.hasPendingEvents.getAsBoolean()) {
				this.flushAction.run();
			}
		}

	}

}
