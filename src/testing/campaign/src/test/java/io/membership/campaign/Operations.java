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

	static void move(Hit hit) {
		Processes.kill(hit, hit.victim);
		if (!hit.swarm.isSeed(hit.victim)) {
			hit.victim.move(hit.swarm.simulation.nextAddress());
		}
		hit.undo(hit.victim::start);
	}

	static void addressSwap(Hit hit) {
		List<Life> up = new ArrayList<>(hit.swarm.up());
		Duration gap = hit.length.dividedBy(up.size());
		for (int i = 0; i + 1 < up.size(); i += 2) {
			Node one = up.get(i).node;
			Node other = up.get(i + 1).node;
			hit.disturb(one);
			hit.disturb(other);
			hit.later(gap.multipliedBy(i), () -> swap(one, other));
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

	static void rename(Hit hit) {
		Processes.kill(hit, hit.victim);
		Node renamed = hit.swarm.rename(hit.victim);
		hit.undo(renamed::start);
	}

	static void takenAddress(Hit hit) {
		Processes.kill(hit, hit.victim);
		Neighbours neighbours = new Neighbours(hit.swarm, hit.victim.address());
		hit.undo(() -> {
			neighbours.end();
			hit.victim.start();
		});
	}

	static void leave(Hit hit) {
		hit.disturb();
		hit.victim.leave();
		hit.undo(hit.victim::start);
	}

	static void slowLeave(Hit hit) {
		hit.disturb();
		hit.later(hit.length.multipliedBy(hit.random.nextInt(5, 11)).dividedBy(10), hit.victim.announceLeave());
		hit.undo(hit.victim::start);
	}

	static void forcedLeave(Hit hit) {
		forceLeave(hit, false);
	}

	static void prune(Hit hit) {
		forceLeave(hit, true);
	}

	private static void forceLeave(Hit hit, boolean prune) {
		if (hit.random.nextBoolean()) {
			Processes.crash(hit);
		}
		else {
			Links.deaf(hit);
		}
		hit.later(hit.length.dividedBy(hit.random.nextInt(1, 6)).minusMillis(1), () -> {
			if (!hit.swarm.up().isEmpty()) {
				hit.swarm.any().life().cluster.forceLeave(hit.victim.name, prune);
			}
		});
	}

	static void forget(Hit hit) {
		hit.victim.life().cluster.allMembers()
			.stream()
			.filter((member) -> !member.isPresent())
			.min(Comparator.comparing(ClusterMember::name))
			.ifPresent((member) -> hit.victim.life().cluster.forget(member.name()));
	}

	/** In half of all cases the operator does not care that members are unreachable. */
	static void keyRotation(Hit hit) {
		if (hit.random.nextBoolean()) {
			hit.swarm.secrets.rotate(hit.victim.life());
			return;
		}
		Links.partition(hit);
		hit.later(hit.length.dividedBy(2), () -> {
			if (hit.victim.isUp()) {
				hit.swarm.secrets.rotate(hit.victim.life());
			}
		});
	}

	static void otherVersion(Hit hit) {
		Processes.kill(hit, hit.victim);
		hit.victim.versions(hit.random.nextInt(2, 6), hit.random.nextInt(4, 6));
		hit.undo(hit.victim::start);
	}

}
