package io.membership.cluster.internal.base;

import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.EventsConfig;
import io.membership.cluster.SerfEvent;
import io.membership.internal.MemberDetails;
import io.membership.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Briefly buffers events before they reach the listeners' mailboxes, so that a burst is
 * coalesced; see {@link MemberEventCoalescer} and {@link UserEventCoalescer}. All other
 * events pass through immediately. Confined to the event loop.
 */
public final class EventCoalescing {

	/**
	 * Treats members that differ only in timestamps as equal, since that is not an
	 * update.
	 */
	private record Seen(ClusterMember member) {

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Seen that && this.member.address().equals(that.member.address())
					&& this.member.tags().equals(that.member.tags())
					&& MemberDetails.of(this.member).versions().equals(MemberDetails.of(that.member).versions());
		}

		@Override
		public int hashCode() {
			return Objects.hash(this.member.address(), this.member.tags());
		}

	}

	private final NodeRuntime runtime;

	private final Consumer<SerfEvent> next;

	private final @Nullable MemberEventCoalescer<Seen> members;

	private final @Nullable UserEventCoalescer<SerfEvent.User> users;

	private final Window memberWindow;

	private final Window userWindow;

	private boolean closed;

	public EventCoalescing(NodeRuntime runtime, EventsConfig.Coalescing settings, Consumer<SerfEvent> next) {
		this.runtime = runtime;
		this.next = next;
		MemberEventCoalescer<Seen> forMembers = settings.memberPeriod().isZero() ? null
				: new MemberEventCoalescer<>(settings.memberPeriod().toNanos(),
						settings.memberQuiescentPeriod().toNanos(), (seen) -> seen.member().status());
		UserEventCoalescer<SerfEvent.User> forUsers = settings.userPeriod().isZero() ? null
				: new UserEventCoalescer<>(settings.userPeriod().toNanos(), settings.userQuiescentPeriod().toNanos());
		this.members = forMembers;
		this.users = forUsers;
		this.memberWindow = (forMembers == null) ? new Window(() -> false, (now) -> 0, () -> {
		}) : new Window(forMembers::isWaiting, forMembers::remaining, () -> forMembers.flush().forEach(this::pass));
		this.userWindow = (forUsers == null) ? new Window(() -> false, (now) -> 0, () -> {
		}) : new Window(forUsers::isWaiting, forUsers::remaining, () -> forUsers.flush().forEach(this.next));
	}

	void put(SerfEvent event) {
		if (!this.closed && this.members != null && event instanceof SerfEvent.MembersChanged change) {
			if (change.statusOnly()) {
				passImmediately(change, this.members);
				return;
			}
			long now = this.runtime.nanoTime();
			for (ClusterMember member : change.members()) {
				this.members.add(change.type(), member.name(), new Seen(member), now);
			}
			this.memberWindow.scheduleFlush();
		}
		else if (!this.closed && this.users != null && event instanceof SerfEvent.User user && user.coalesce()) {
			this.users.add(user.name(), user.time(), user, this.runtime.nanoTime());
			this.userWindow.scheduleFlush();
		}
		else {
			this.next.accept(event);
		}
	}

	/**
	 * Passes a change of status, which must not overtake earlier events of its member.
	 */
	private void passImmediately(SerfEvent.MembersChanged change, MemberEventCoalescer<Seen> coalescer) {
		for (ClusterMember member : change.members()) {
			if (coalescer.isWaiting(member.name())) {
				this.memberWindow.end();
			}
			coalescer.delivered(member.name(), new Seen(member));
		}
		this.next.accept(change);
	}

	/** Delivers all buffered events. */
	public void close() {
		this.closed = true;
		this.memberWindow.end();
		this.userWindow.end();
	}

	private void pass(MemberEventCoalescer.Group<Seen> group) {
		List<ClusterMember> changed = group.members().stream().map(Seen::member).toList();
		// the member may have been leaving rather than suspected
		boolean statusOnly = group.type() == MemberChange.RECOVERED;
		this.next.accept(
				new SerfEvent.MembersChanged(statusOnly ? MemberChange.UPDATED : group.type(), changed, statusOnly));
	}

	/** Schedules the flush of a coalescer, with one timer at most. */
	private final class Window {

		private final BooleanSupplier waiting;

		private final LongUnaryOperator remaining;

		private final Runnable flush;

		private boolean timed;

		private Window(BooleanSupplier waiting, LongUnaryOperator remaining, Runnable flush) {
			this.waiting = waiting;
			this.remaining = remaining;
			this.flush = flush;
		}

		private void scheduleFlush() {
			if (!this.waiting.getAsBoolean()) {
				return;
			}
			long left = this.remaining.applyAsLong(EventCoalescing.this.runtime.nanoTime());
			if (left <= 0) {
				this.flush.run();
			}
			else if (!this.timed) {
				// a window is only ever extended, so a timer set earlier never fires too
				// late
				this.timed = true;
				EventCoalescing.this.runtime.schedule(left, () -> {
					this.timed = false;
					scheduleFlush();
				});
			}
		}

		private void end() {
			if (this.waiting.getAsBoolean()) {
				this.flush.run();
			}
		}

	}

}
