package io.membership.campaign;

import java.net.InetSocketAddress;
import java.time.Duration;

import io.membership.simulation.LinkConditions;
import io.membership.simulation.NodeFaults;

/** Faults of processes and their machines. */
final class Processes {

	private Processes() {
	}

	static void pause(Hit hit) {
		hit.disturb();
		hit.victim.faults().pause(hit.length);
	}

	static void suspension(Hit hit) {
		pause(hit);
		Links.inbound(hit, LinkConditions.GOOD.withPacketsBlocked().withStreamsBlocked());
	}

	static void throttling(Hit hit) {
		hit.disturb();
		NodeFaults process = hit.victim.faults();
		Duration pause = hit.millis(100, 1000);
		hit.repeat(Duration.ofSeconds(1), () -> process.pause(pause));
	}

	static void slowMotion(Hit hit) {
		hit.disturbAll();
		NodeFaults process = hit.victim.faults();
		process.slow(hit.millis(1, 40));
		hit.undo(() -> process.slow(Duration.ZERO));
	}

	static void stuckThreads(Hit hit) {
		hit.blind();
		hit.victim.faults().stickBlocking(hit.length);
	}

	static void clockStep(Hit hit) {
		hit.victim.faults().stepWallClock(Duration.ofSeconds(hit.random.nextLong(-400_000_000, 400_000_000)));
	}

	static void clockDrift(Hit hit) {
		NodeFaults process = hit.victim.faults();
		process.drift(hit.random.nextDouble(0.9, 1.1));
		hit.undo(() -> process.drift(1));
	}

	static void crash(Hit hit) {
		kill(hit, hit.victim);
		hit.undo(hit.victim::start);
	}

	static void unseenRestart(Hit hit) {
		InetSocketAddress address = hit.victim.address();
		hit.network().silent(address, true);
		hit.disturb();
		hit.victim.crash();
		hit.later(hit.millis(100, 4000), hit.victim::start);
		hit.undo(() -> hit.network().silent(address, false));
		hit.undo(hit.victim::start);
	}

	static void massRestart(Hit hit) {
		double share = hit.random.nextDouble();
		for (Life life : hit.swarm.up()) {
			if (hit.random.nextDouble() < share) {
				kill(hit, life.node);
				hit.later(hit.length.dividedBy(hit.random.nextInt(1, 10)), life.node::start);
				hit.undo(life.node::start);
			}
		}
	}

	static void fullDisk(Hit hit) {
		Disk disk = hit.victim.disk();
		disk.fill();
		hit.undo(disk::free);
	}

	static void tornDisk(Hit hit) {
		crash(hit);
		hit.victim.disk().tear(hit.random.nextDouble());
	}

	static void lostDisk(Hit hit) {
		crash(hit);
		hit.victim.disk().lose();
	}

	/** Kills a process; in some cases its host does not even refuse connections then. */
	static void kill(Hit hit, Node node) {
		InetSocketAddress address = node.address();
		hit.network().silent(address, hit.random.nextInt(3) == 0);
		hit.disturb(node);
		node.crash();
		hit.undo(() -> hit.network().silent(address, false));
	}

}
