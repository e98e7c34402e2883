package io.membership.cluster.internal.base;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.internal.spi.MemberDetails;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces bursts of member events. Has no clock: the caller passes the time and
 * schedules the flush. Not thread-safe.
 * <p>
 * A flush delivers, for each member, the shortest legal sequence of events from its last
 * delivered state to its current one. A member that flaps produces no event, or an update
 * if it came back different, or a recovery if only its status differs. A new member that
 * joined and failed within the window produces both events, as does one that left and was
 * reaped. The groups come in the order join, update, recovery, leave, failed, reap, which
 * keeps the order of each member's events.
 * <p>
 * Serf's coalescer keeps only the last event of a member, so that a reap hides the leave
 * before it; it repeats an update at every later flush, and orders the groups at random.
 */
final class MemberEventCoalescer {

	/**
	 * Events of one type.
	 *
	 * @param type the type
	 * @param members the members in their current state, in the order of their last
	 * events
	 */
	record Group(MemberChange type, List<ClusterMember> members) {
	}

	private record Reported(MemberChange type, ClusterMember member) {
	}

	/** The changes of one member since the last flush. */
	private static final class PendingChanges {

		private MemberChange lastChange;

		private ClusterMember member;

		private @Nullable ClusterMember joinedMember;

		private @Nullable Reported departure;

		private boolean updated;

		private PendingChanges(MemberChange type, ClusterMember member) {
			this.lastChange = type;
			this.member = member;
		}

		private void add(MemberChange type, ClusterMember member) {
			this.lastChange = type;
			this.member = member;
			switch (type) {
				case JOINED -> this.joinedMember = member;
				case UPDATED -> {
					this.updated = true;
					this.joinedMember = (this.joinedMember != null) ? member : null;
				}
				case LEFT, FAILED -> this.departure = new Reported(type, member);
				case SUSPECTED, RECOVERED, REAPED -> {
					// These changes need no state besides lastChange.
				}
			}
		}

	}

	private final CoalesceWindow window;

	private final Map<String, PendingChanges> pendingChanges = new LinkedHashMap<>();

	/** The state known to the application; only JOINED, LEFT and FAILED occur. */
	private final Map<String, Reported> lastReported = new HashMap<>();

	MemberEventCoalescer(long periodNanos, long quiescentNanos) {
		this.window = new CoalesceWindow(periodNanos, quiescentNanos);
	}

	/** Collects an event; {@code now} is in nanoseconds. */
	void add(MemberChange type, ClusterMember member, long now) {
		PendingChanges changes = this.pendingChanges.remove(member.name());
		if (changes == null) {
			changes = new PendingChanges(type, member);
		}
		changes.add(type, member);
		this.pendingChanges.put(member.name(), changes);
		this.window.recordEvent(now);
	}

	boolean hasPendingEvents(String name) {
		return this.pendingChanges.containsKey(name);
	}

	/** Records the state of a present member that was delivered without coalescing. */
	void recordDelivery(ClusterMember member) {
		this.lastReported.replace(member.name(), new Reported(MemberChange.JOINED, member));
	}

	boolean hasPendingEvents() {
		return this.window.isOpen();
	}

	/** Zero or negative if a flush is due. Call only if events are pending. */
	long nanosUntilFlush(long now) {
		return this.window.nanosUntilFlush(now);
	}

	/**
	 * Closes the window, even if it has not expired.
	 * @return the events to deliver, in groups
	 */
	List<Group> flush() {
		Map<MemberChange, List<ClusterMember>> groups = new EnumMap<>(MemberChange.class);
		this.pendingChanges.forEach((name, changes) -> collectNetChanges(name, changes, groups));
		this.pendingChanges.clear();
		this.window.close();
		List<Group> flushed = new ArrayList<>();
		groups.forEach((type, members) -> flushed.add(new Group(type, List.copyOf(members))));
		return flushed;
	}

	private void collectNetChanges(String name, PendingChanges changes, Map<MemberChange, List<ClusterMember>> groups) {
		Reported before = this.lastReported.get(name);
		switch (changes.lastChange) {
			case JOINED, UPDATED, SUSPECTED, RECOVERED -> collectJoinOrUpdate(name, changes, before, groups);
			case LEFT, FAILED -> collectDeparture(name, changes, before, groups);
			case REAPED -> {
				collectDeparture(name, changes, before, groups);
				addToGroup(groups, MemberChange.REAPED, changes.member);
				this.lastReported.remove(name);
			}
		}
	}

	private void collectJoinOrUpdate(String name, PendingChanges changes, @Nullable Reported before,
			Map<MemberChange, List<ClusterMember>> groups) {
		MemberChange net = (changes.joinedMember == null || isPresent(before)) ? MemberChange.UPDATED
				: MemberChange.JOINED;
		if (net == MemberChange.JOINED || changes.updated || before == null
				|| !hasSameContent(before.member(), changes.member)) {
			addToGroup(groups, net, changes.member);
		}
		else if (before.member().status() != changes.member.status()) {
			addToGroup(groups, MemberChange.RECOVERED, changes.member);
		}
		this.lastReported.put(name, new Reported(MemberChange.JOINED, changes.member));
	}

	private void collectDeparture(String name, PendingChanges changes, @Nullable Reported before,
			Map<MemberChange, List<ClusterMember>> groups) {
		Reported departed = changes.departure;
		if (before == null && changes.joinedMember != null) {
			addToGroup(groups, MemberChange.JOINED, changes.joinedMember);
		}
		if (departed != null) {
			if (before == null || before.type() != departed.type()) {
				addToGroup(groups, departed.type(), departed.member());
			}
			this.lastReported.put(name, departed);
		}
	}

	/** A new status or timestamp does not count as a change of content. */
	private static boolean hasSameContent(ClusterMember one, ClusterMember other) {
		return one.address().equals(other.address()) && one.tags().equals(other.tags())
				&& MemberDetails.of(one).versions().equals(MemberDetails.of(other).versions());
	}

	private static boolean isPresent(@Nullable Reported reported) {
		return reported != null && reported.type() == MemberChange.JOINED;
	}

	private static void addToGroup(Map<MemberChange, List<ClusterMember>> groups, MemberChange type,
			ClusterMember member) {
		groups.computeIfAbsent(type, (key) -> new ArrayList<>()).add(member);
	}

}
