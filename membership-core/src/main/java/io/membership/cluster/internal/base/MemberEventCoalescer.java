package io.membership.cluster.internal.base;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import io.membership.MemberChange;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces bursts of member events. Has no clock: the caller passes the time and
 * schedules the flush. Not thread-safe.
 * <p>
 * A flush delivers, for each member, the shortest legal sequence of events from its last
 * delivered state to its current one. A member that flaps produces no event, or an update
 * if it came back different, or a recovery if only its status differs. One that joined
 * and failed within the window produces both events, as does one that left and was
 * reaped. The groups come in the order join, update, leave, failed, reap, which keeps the
 * order of each member's events.
 * <p>
 * Serf's coalescer keeps only the last event of a member, so that a reap hides the leave
 * before it; it repeats an update at every later flush, and orders the groups at random.
 *
 * @param <M> the members; equal members cause no update
 */
final class MemberEventCoalescer<M> {

	/**
	 * Events of one type.
	 *
	 * @param type the type
	 * @param members the members in their current state, in the order of their last
	 * events
	 */
	record Group<M>(MemberChange type, List<M> members) {
	}

	private record Reported<M>(MemberChange type, M member) {
	}

	/** The changes of one member since the last flush. */
	private static final class Pending<M> {

		private MemberChange last;

		private M member;

		private @Nullable M joined;

		private @Nullable Reported<M> departed;

		private boolean updated;

		private Pending(MemberChange type, M member) {
			this.last = type;
			this.member = member;
		}

		private void add(MemberChange type, M member) {
			this.last = type;
			this.member = member;
			switch (type) {
				case JOINED -> this.joined = member;
				case UPDATED -> {
					this.updated = true;
					this.joined = (this.joined != null) ? member : null;
				}
				case LEFT, FAILED -> this.departed = new Reported<>(type, member);
				case SUSPECTED, RECOVERED, REAPED -> {
					// the last event is sufficient
				}
			}
		}

	}

	private final CoalesceWindow window;

	private final Function<M, ?> status;

	private final Map<String, Pending<M>> pending = new LinkedHashMap<>();

	/** The state known to the application; only JOINED, LEFT and FAILED occur. */
	private final Map<String, Reported<M>> reported = new HashMap<>();

	MemberEventCoalescer(long periodNanos, long quiescentNanos, Function<M, ?> status) {
		this.status = status;
		this.window = new CoalesceWindow(periodNanos, quiescentNanos);
	}

	/** Collects an event; {@code now} is in nanoseconds. */
	void add(MemberChange type, String name, M member, long now) {
		Pending<M> changes = this.pending.remove(name);
		if (changes == null) {
			changes = new Pending<>(type, member);
		}
		changes.add(type, member);
		this.pending.put(name, changes);
		this.window.event(now);
	}

	boolean isWaiting(String name) {
		return this.pending.containsKey(name);
	}

	/** Records the state of a present member that was delivered without coalescing. */
	void delivered(String name, M member) {
		this.reported.replace(name, new Reported<>(MemberChange.JOINED, member));
	}

	boolean isWaiting() {
		return this.window.isOpen();
	}

	/** Zero or negative if a flush is due. Call only if events are pending. */
	long remaining(long now) {
		return this.window.remaining(now);
	}

	/**
	 * Closes the window, even if it has not expired.
	 * @return the events to deliver, in groups
	 */
	List<Group<M>> flush() {
		Map<MemberChange, List<M>> groups = new EnumMap<>(MemberChange.class);
		this.pending.forEach((name, changes) -> report(name, changes, groups));
		this.pending.clear();
		this.window.close();
		List<Group<M>> flushed = new ArrayList<>();
		groups.forEach((type, members) -> flushed.add(new Group<>(type, List.copyOf(members))));
		return flushed;
	}

	private void report(String name, Pending<M> changes, Map<MemberChange, List<M>> groups) {
		Reported<M> before = this.reported.get(name);
		switch (changes.last) {
			case JOINED, UPDATED, SUSPECTED, RECOVERED -> notifyPresent(name, changes, before, groups);
			case LEFT, FAILED -> notifyDeparted(name, changes, before, groups);
			case REAPED -> {
				notifyDeparted(name, changes, before, groups);
				add(groups, MemberChange.REAPED, changes.member);
				this.reported.remove(name);
			}
		}
	}

	private void notifyPresent(String name, Pending<M> changes, @Nullable Reported<M> before,
			Map<MemberChange, List<M>> groups) {
		MemberChange net = (changes.joined == null || isPresent(before)) ? MemberChange.UPDATED : MemberChange.JOINED;
		if (net == MemberChange.JOINED || changes.updated || before == null
				|| !Objects.equals(before.member(), changes.member)) {
			add(groups, net, changes.member);
		}
		else if (!this.status.apply(before.member()).equals(this.status.apply(changes.member))) {
			add(groups, MemberChange.RECOVERED, changes.member);
		}
		this.reported.put(name, new Reported<>(MemberChange.JOINED, changes.member));
	}

	private void notifyDeparted(String name, Pending<M> changes, @Nullable Reported<M> before,
			Map<MemberChange, List<M>> groups) {
		Reported<M> departed = changes.departed;
		if (before == null && changes.joined != null) {
			add(groups, MemberChange.JOINED, changes.joined);
		}
		if (departed != null) {
			if (before == null || before.type() != departed.type()) {
				add(groups, departed.type(), departed.member());
			}
			this.reported.put(name, departed);
		}
	}

	private static boolean isPresent(@Nullable Reported<?> reported) {
		return reported != null && reported.type() == MemberChange.JOINED;
	}

	private static <M> void add(Map<MemberChange, List<M>> groups, MemberChange type, M member) {
		groups.computeIfAbsent(type, (key) -> new ArrayList<>()).add(member);
	}

}
