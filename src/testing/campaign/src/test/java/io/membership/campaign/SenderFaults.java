package io.membership.campaign;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import io.membership.campaign.Burst.Load;

/** Faults that strike while messages are on their way. */
final class SenderFaults {

	private SenderFaults() {
	}

	/** A burst costs CPU time for each receiver, so only small clusters have one. */
	static void burst(ActiveFault fault) {
		if (fault.cluster.scenario.size() <= Scenario.SMALL && !fault.cluster.work.hadBurst()) {
			fault.cluster.work.burst(Load.EVENTS, fault.random);
		}
	}

	/** The victim's last packets reach only some members before it dies. */
	static void crashMidway(ActiveFault fault) {
		MemberRun sender = fault.victim.run();
		InetSocketAddress from = fault.victim.address();
		List<InetSocketAddress> missed = fault.cluster.nodes()
			.stream()
			.filter((node) -> fault.random.nextBoolean())
			.map(Node::address)
			.toList();
		fault.disturb();
		missed.forEach((to) -> fault.network().cut(from, to));
		for (MessageKind kind : MessageKind.values()) {
			fault.cluster.ledger.send(sender, kind,
					fault.random.nextInt(1, kind.isSerf() ? MessageKind.MAX_SERF_BYTES : 20_000));
		}
		Runnable restore = () -> missed.forEach((to) -> fault.network().restore(from, to));
		fault.undo(restore);
		fault.later(fault.millis(1, 8), () -> {
			restore.run();
			if (sender.isUp()) {
				ProcessFaults.crash(fault);
			}
		});
	}

	/** The victim runs a query and restarts, and the asker then sends again. */
	static void restartAfterQuery(ActiveFault fault) {
		MemberRun asker = fault.cluster.any().run();
		MemberRun receiver = fault.victim.run();
		Duration away = fault.millis(300, 5000);
		boolean graceful = fault.random.nextBoolean();
		fault.cluster.ledger.send(asker, MessageKind.QUERY, Long.BYTES);
		fault.disturb();
		fault.undo(fault.victim::start);
		fault.later(Duration.ofMillis(100), () -> {
			if (receiver.isUp() && graceful) {
				fault.victim.leave();
			}
			else if (receiver.isUp()) {
				fault.victim.crash();
			}
		});
		fault.later(away, fault.victim::start);
		fault.later(away.plusSeconds(2), () -> {
			if (asker.isUp()) {
				fault.cluster.ledger.send(asker, MessageKind.EVENT, Long.BYTES);
			}
		});
	}

	static void slowListener(ActiveFault fault) {
		MemberRun run = fault.victim.run();
		fault.blind();
		run.slowDown(fault.millis(5, 200));
		fault.undo(() -> run.slowDown(Duration.ZERO));
	}

}
