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
	static void reject(Hit hit) {
		int connections = hit.random.nextInt(3);
		if (hit.swarm.disturbances.everyoneSince(hit.swarm.now() - RECOVERY.toNanos())) {
			return;
		}
		Hit reload = hit.shortened(RELOAD);
		Middleboxes middleboxes = hit.network().middleboxes();
		InetSocketAddress victim = hit.victim.address();
		for (Node other : hit.swarm.nodes()) {
			middleboxes.reject(other.address(), victim);
			middleboxes.reject(victim, other.address());
		}
		reload.undo(middleboxes::clear);
		Links.outbound(reload, LinkConditions.GOOD.withPacketsBlocked());
		Links.inbound(reload, LinkConditions.GOOD.withPacketsBlocked());
		if (connections == 1) {
			middleboxes.resetConnections(victim);
		}
		else if (connections == 2) {
			middleboxes.closeConnections(victim);
		}
	}

	/** Translates the source addresses of the victim and of about half of the others. */
	static void translate(Hit hit) {
		Middleboxes middleboxes = hit.network().middleboxes();
		for (Node node : hit.swarm.nodes()) {
			if (hit.random.nextBoolean() || node == hit.victim) {
				middleboxes.translate(node.address(), hit.swarm.simulation.nextAddress());
			}
		}
		hit.undo(middleboxes::clear);
	}

}
