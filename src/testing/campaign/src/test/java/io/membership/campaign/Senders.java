package io.membership.campaign;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import io.membership.campaign.Burst.Load;

/** Faults that strike while messages are on their way. */
final class Senders {

	private Senders() {
	}

	/** A burst costs CPU time for each receiver, so only small clusters have one. */
	static void burst(Hit hit) {
		if (hit.swarm.scenario.size() <= Scenario.SMALL && !hit.swarm.work.hadBurst()) {
			hit.swarm.work.burst(Load.EVENTS, hit.random);
		}
	}

	/** The victim's last packets reach only some members before it dies. */
	static void crashMidway(Hit hit) {
		Life sender = hit.victim.life();
		InetSocketAddress from = hit.victim.address();
		List<InetSocketAddress> missed = hit.swarm.nodes()
			.stream()
			.filter((node) -> hit.random.nextBoolean())
			.map(Node::address)
			.toList();
		hit.disturb();
		missed.forEach((to) -> hit.network().cut(from, to));
		for (Way way : Way.values()) {
			hit.swarm.ledger.send(sender, way, hit.random.nextInt(1, way.isSerf() ? Way.MAX_SERF_BYTES : 20_000));
		}
		Runnable restore = () -> missed.forEach((to) -> hit.network().restore(from, to));
		hit.undo(restore);
		hit.later(hit.millis(1, 8), () -> {
			restore.run();
			if (sender.isUp()) {
				Processes.crash(hit);
			}
		});
	}

	/** The victim runs a query and restarts, and the asker then sends again. */
	static void restartAfterQuery(Hit hit) {
		Life asker = hit.swarm.any().life();
		Life receiver = hit.victim.life();
		Duration away = hit.millis(300, 5000);
		boolean graceful = hit.random.nextBoolean();
		hit.swarm.ledger.send(asker, Way.QUERY, Long.BYTES);
		hit.disturb();
		hit.undo(hit.victim::start);
		hit.later(Duration.ofMillis(100), () -> {
			if (receiver.isUp() && graceful) {
				hit.victim.leave();
			}
			else if (receiver.isUp()) {
				hit.victim.crash();
			}
		});
		hit.later(away, hit.victim::start);
		hit.later(away.plusSeconds(2), () -> {
			if (asker.isUp()) {
				hit.swarm.ledger.send(asker, Way.EVENT, Long.BYTES);
			}
		});
	}

	static void slowListener(Hit hit) {
		Life life = hit.victim.life();
		hit.blind();
		life.slowDown(hit.millis(5, 200));
		hit.undo(() -> life.slowDown(Duration.ZERO));
	}

}
