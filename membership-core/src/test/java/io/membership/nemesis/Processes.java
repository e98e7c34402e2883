package io.membership.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.testing.ProcessorQuota;
import io.membership.testing.ProgramResult;

import static org.assertj.core.api.Assertions.assertThat;

/** Faults of processes and machines. */
final class Processes {

	private static final Duration PAUSE = Duration.ofSeconds(12);

	private Processes() {
	}

	static void pause(Arena arena) {
		pause(arena, arena.nodes(Program.JAVA, 1));
	}

	static void twoPauses(Arena arena) {
		pause(arena, arena.nodes(Program.JAVA, 2));
	}

	private static void pause(Arena arena, List<Node> victims) {
		arena.history().reason(arena.without(victims), victims);
		victims.forEach((node) -> node.run().process().signal("-STOP"));
		arena.pass(PAUSE);
		victims.forEach((node) -> node.run().process().signal("-CONT"));
	}

	static void throttling(Arena arena) {
		List<Node> victim = arena.nodes(Program.JAVA, 1);
		arena.history().reason(arena.without(victim), victim);
		try (ProcessorQuota quota = new ProcessorQuota(Duration.ofMillis(20))) {
			quota.add(victim.get(0).run().process());
			quota.startBusyLoop(victim.get(0).host());
			arena.pass(Duration.ofSeconds(20));
			assertThat(quota.throttledPeriods()).isGreaterThan(20);
		}
	}

	static void killedHalf(Arena arena) {
		List<Node> half = new ArrayList<>(arena.nodes(Program.JAVA, 2));
		half.addAll(arena.nodes(Program.SERF, 1));
		arena.killUntilNoticed(half);
		arena.start(half);
	}

	static void massRestart(Arena arena) {
		arena.kill(arena.nodes());
		arena.start(arena.nodes());
	}

	static void rollingRestart(Arena arena) {
		for (Node node : arena.nodes()) {
			arena.kill(List.of(node));
			arena.start(List.of(node));
			arena.awaitAgreement();
		}
	}

	/** The file system has a page for the snapshot, which takes a while to fill. */
	static void fullDisk(Arena arena) {
		Node victim = arena.nodes(Program.JAVA, 1).get(0);
		String pid = Long.toString(victim.run().process().pid());
		String file = victim.disk().resolve("fill").toString();
		assertThat(ProgramResult.of("nsenter", "-m", "-t", pid, "env", "LC_ALL=C", "dd", "if=/dev/zero", "of=" + file)
			.output()).contains("No space left on device");
		arena.awaitLine(victim, "No space left on device");
		assertThat(ProgramResult.of("nsenter", "-m", "-t", pid, "rm", file).isSuccess()).isTrue();
	}

}
