package io.membership.simulation.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether simulated members agree: each responsive member must see exactly the
 * responsive members on its side of a partition.
 */
final class Agreement {

	private List<Set<SimulatedMember>> partition = List.of();

	/** Sets the sides of the partition; empty if there is no partition. */
	void setPartition(List<? extends Collection<SimulatedMember>> groups) {
		this.partition = groups.stream().map(Set::copyOf).toList();
	}

	/** Returns whether the views agree. Listeners may still be behind. */
	boolean viewsAgree(Collection<SimulatedMember> members) {
		return members.stream()
			.filter(SimulatedMember::isResponsive)
			.collect(Collectors.groupingBy(this::partitionSideOf))
			.values()
			.stream()
			.allMatch(Agreement::seeEachOther);
	}

	/** Returns whether the listeners of all responsive members have their events. */
	boolean listenersHaveCaughtUp(Collection<SimulatedMember> members) {
		return members.stream()
			.filter(SimulatedMember::isResponsive)
			.allMatch((member) -> member.process().listenersHaveCaughtUp());
	}

	private static boolean seeEachOther(List<SimulatedMember> side) {
		Set<String> names = side.stream().map(SimulatedMember::name).collect(Collectors.toSet());
		List<MemberProcess> processes = side.stream().map(SimulatedMember::process).toList();
		// Cheap checks come first, because tests may ask after every event.
		return processes.stream().allMatch((process) -> process.aliveCount() == names.size())
				&& processes.stream().allMatch(MemberProcess::seesNoSuspectOrLeavingMember)
				&& processes.stream().allMatch((process) -> process.aliveMemberNames().equals(names));
	}

	/** Returns the index of the group; members in no group share the last index. */
	private int partitionSideOf(SimulatedMember member) {
		int side = 0;
		while (side < this.partition.size() && !this.partition.get(side).contains(member)) {
			side++;
		}
		return side;
	}

}
