package io.membership.campaign;

import java.net.InetSocketAddress;
import java.time.Duration;

import io.membership.simulation.LinkConditions;
import io.membership.simulation.Middleboxes;

/** Faults of firewalls, proxies and address translators. */
final class Firewalls {

	/** Shorter than the shortest suspicion of all presets. */
	private static final Duration RELOAD = Duration.ofSeconds(2);

	/** Time in which the suspicions that a reload has caused are refuted. */
	private static final Duration RECOVERY = Duration.ofSeconds(10);

	private Firewalls() {
	}

	/** Rejects all traffic of the victim, and keeps, resets or closes its connections. */
	static void reject(ActiveFault fault) {
		int connections = fault.random.nextInt(3);
		if (fault.cluster.disturbances.everyoneSince(fault.cluster.now() - RECOVERY.toNanos())) {
			return;
		}
		ActiveFault reload = fault.shortened(RELOAD);
		Middleboxes middleboxes = fault.network().middleboxes();
		InetSocketAddress victim = fault.victim.address();
		for (Node other : fault.cluster.nodes()) {
			middleboxes.reject(other.address(), victim);
			middleboxes.reject(victim, other.address());
		}
		reload.undo(middleboxes::clear);
		NetworkFaults.outbound(reload, LinkConditions.GOOD.withPacketsBlocked());
		NetworkFaults.inbound(reload, LinkConditions.GOOD.withPacketsBlocked());
		if (connections == 1) {
			middleboxes.resetConnections(victim);
		}
		else if (connections == 2) {
			middleboxes.closeConnections(victim);
		}
	}

	/** Translates the source addresses of the victim and of about half of the others. */
	static void translate(ActiveFault fault) {
		Middleboxes middleboxes = fault.network().middleboxes();
		for (Node node : fault.cluster.nodes()) {
			if (fault.random.nextBoolean() || node == fault.victim) {
				middleboxes.translate(node.address(), fault.cluster.simulation.nextAddress());
			}
		}
		fault.undo(middleboxes::clear);
	}

}
