package io.membership.campaign;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.membership.ClusterMember;

/** What operators do to a cluster, at bad times. */
final class Operations {

	private Operations() {
	}

	static void move(ActiveFault fault) {
		ProcessFaults.kill(fault, fault.victim);
		if (!fault.cluster.isSeed(fault.victim)) {
			fault.victim.move(fault.cluster.simulation.nextAddress());
		}
		fault.undo(fault.victim::start);
	}

	static void addressSwap(ActiveFault fault) {
		List<MemberRun> up = new ArrayList<>(fault.cluster.up());
		Duration gap = fault.length.dividedBy(up.size());
		for (int i = 0; i + 1 < up.size(); i += 2) {
			Node one = up.get(i).node;
			Node other = up.get(i + 1).node;
			fault.disturb(one);
			fault.disturb(other);
			fault.later(gap.multipliedBy(i), () -> swap(one, other));
		}
	}

	private static void swap(Node one, Node other) {
		if (!one.isUp() || !other.isUp()) {
			return;
		}
		InetSocketAddress address = one.address();
		one.crash();
		other.crash();
		one.move(other.address());
		other.move(address);
		one.start();
		other.start();
	}

	static void rename(ActiveFault fault) {
		ProcessFaults.kill(fault, fault.victim);
		Node renamed = fault.cluster.rename(fault.victim);
		fault.undo(renamed::start);
	}

	static void takenAddress(ActiveFault fault) {
		ProcessFaults.kill(fault, fault.victim);
		ForeignCluster neighbours = new ForeignCluster(fault.cluster, fault.victim.address());
		fault.undo(() -> {
			neighbours.end();
			fault.victim.start();
		});
	}

	static void leave(ActiveFault fault) {
		fault.disturb();
		fault.victim.leave();
		fault.undo(fault.victim::start);
	}

	static void slowLeave(ActiveFault fault) {
		fault.disturb();
		fault.later(fault.length.multipliedBy(fault.random.nextInt(5, 11)).dividedBy(10), fault.victim.announceLeave());
		fault.undo(fault.victim::start);
	}

	static void forcedLeave(ActiveFault fault) {
		forceLeave(fault, false);
	}

	static void prune(ActiveFault fault) {
		forceLeave(fault, true);
	}

	private static void forceLeave(ActiveFault fault, boolean prune) {
		if (fault.random.nextBoolean()) {
			ProcessFaults.crash(fault);
		}
		else {
			NetworkFaults.deaf(fault);
		}
		fault.later(fault.length.dividedBy(fault.random.nextInt(1, 6)).minusMillis(1), () -> {
			if (!fault.cluster.up().isEmpty()) {
				fault.cluster.any().run().cluster.forceLeave(fault.victim.name, prune);
			}
		});
	}

	static void forget(ActiveFault fault) {
		fault.victim.run().cluster.allMembers()
			.stream()
			.filter((member) -> !member.isPresent())
			.min(Comparator.comparing(ClusterMember::name))
			.ifPresent((member) -> fault.victim.run().cluster.forget(member.name()));
	}

	/** In half of all cases the operator does not care that members are unreachable. */
	static void keyRotation(ActiveFault fault) {
		if (fault.random.nextBoolean()) {
			fault.cluster.secrets.rotate(fault.victim.run());
			return;
		}
		NetworkFaults.partition(fault);
		fault.later(fault.length.dividedBy(2), () -> {
			if (fault.victim.isUp()) {
				fault.cluster.secrets.rotate(fault.victim.run());
			}
		});
	}

	static void otherVersion(ActiveFault fault) {
		ProcessFaults.kill(fault, fault.victim);
		fault.victim.versions(fault.random.nextInt(2, 6), fault.random.nextInt(4, 6));
		fault.undo(fault.victim::start);
	}

}
