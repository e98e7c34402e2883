package io.membership.simulation.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether the members of a simulated cluster agree: each running member must see
 * exactly the running members of its side of a partition.
 */
final class Agreement {

	private final List<SimulatedMember> members;

	private List<Set<SimulatedMember>> partition = List.of();

	/**
	 * Creates the check for a cluster without a partition.
	 * @param members the live list of all members
	 */
	Agreement(List<SimulatedMember> members) {
		this.members = members;
	}

	/** Sets the sides of the partition; none for a whole network. */
	void partition(List<? extends Collection<SimulatedMember>> groups) {
		this.partition = groups.stream().map(Set::copyOf).toList();
	}

	/** Returns whether the views agree. Listeners may still be behind. */
	boolean viewsAgree() {
		List<SimulatedMember> running = running();
		return running.stream().allMatch((member) -> member.sees(expectedBy(member, running)));
	}

	/** Returns whether the listeners of all running members have their events. */
	boolean listenersHaveCaughtUp() {
		return running().stream().allMatch(SimulatedMember::listenersHaveCaughtUp);
	}

	private List<SimulatedMember> running() {
		return this.members.stream().filter(SimulatedMember::isResponsive).toList();
	}

	private Set<String> expectedBy(SimulatedMember member, List<SimulatedMember> running) {
		return running.stream()
			.filter((other) -> sideOf(other) == sideOf(member))
			.map(SimulatedMember::name)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	/** The number of the group; the one of all others comes last. */
	private int sideOf(SimulatedMember member) {
		int side = 0;
		while (side < this.partition.size() && !this.partition.get(side).contains(member)) {
			side++;
		}
		return side;
	}

}
