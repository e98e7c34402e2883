package io.membership.campaign;

import java.net.InetSocketAddress;
import java.time.Duration;

import io.membership.simulation.LinkConditions;
import io.membership.simulation.NodeFaults;

/** Faults of processes and their machines. */
final class ProcessFaults {

	private ProcessFaults() {
	}

	static void pause(ActiveFault fault) {
		fault.disturb();
		fault.victim.faults().pause(fault.length);
	}

	static void suspension(ActiveFault fault) {
		pause(fault);
		NetworkFaults.inbound(fault, LinkConditions.GOOD.withPacketsBlocked().withStreamsBlocked());
	}

	static void throttling(ActiveFault fault) {
		fault.disturb();
		NodeFaults process = fault.victim.faults();
		Duration pause = fault.millis(100, 1000);
		fault.repeat(Duration.ofSeconds(1), () -> process.pause(pause));
	}

	static void slowMotion(ActiveFault fault) {
		fault.disturbAll();
		NodeFaults process = fault.victim.faults();
		process.slow(fault.millis(1, 40));
		fault.undo(() -> process.slow(Duration.ZERO));
	}

	static void stuckThreads(ActiveFault fault) {
		fault.blind();
		fault.victim.faults().stickBlocking(fault.length);
	}

	static void clockStep(ActiveFault fault) {
		fault.victim.faults().stepWallClock(Duration.ofSeconds(fault.random.nextLong(-400_000_000, 400_000_000)));
	}

	static void clockDrift(ActiveFault fault) {
		NodeFaults process = fault.victim.faults();
		process.drift(fault.random.nextDouble(0.9, 1.1));
		fault.undo(() -> process.drift(1));
	}

	static void crash(ActiveFault fault) {
		kill(fault, fault.victim);
		fault.undo(fault.victim::start);
	}

	static void unseenRestart(ActiveFault fault) {
		InetSocketAddress address = fault.victim.address();
		fault.network().silent(address, true);
		fault.disturb();
		fault.victim.crash();
		fault.later(fault.millis(100, 4000), fault.victim::start);
		fault.undo(() -> fault.network().silent(address, false));
		fault.undo(fault.victim::start);
	}

	static void massRestart(ActiveFault fault) {
		double share = fault.random.nextDouble();
		for (MemberRun run : fault.cluster.up()) {
			if (fault.random.nextDouble() < share) {
				kill(fault, run.node);
				fault.later(fault.length.dividedBy(fault.random.nextInt(1, 10)), run.node::start);
				fault.undo(run.node::start);
			}
		}
	}

	static void fullDisk(ActiveFault fault) {
		Disk disk = fault.victim.disk();
		disk.fill();
		fault.undo(disk::free);
	}

	static void tornDisk(ActiveFault fault) {
		crash(fault);
		fault.victim.disk().tear(fault.random.nextDouble());
	}

	static void lostDisk(ActiveFault fault) {
		crash(fault);
		fault.victim.disk().lose();
	}

	/** Kills a process; in some cases its host does not even refuse connections then. */
	static void kill(ActiveFault fault, Node node) {
		InetSocketAddress address = node.address();
		fault.network().silent(address, fault.random.nextInt(3) == 0);
		fault.disturb(node);
		node.crash();
		fault.undo(() -> fault.network().silent(address, false));
	}

}
