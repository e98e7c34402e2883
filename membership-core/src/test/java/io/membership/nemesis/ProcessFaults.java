package io.membership.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.testing.ProcessorQuota;
import io.membership.testing.ProgramResult;

import static org.assertj.core.api.Assertions.assertThat;

/** Faults of processes and machines. */
final class ProcessFaults {

	private static final Duration PAUSE = Duration.ofSeconds(12);

	private ProcessFaults() {
	}

	static void pause(NemesisCluster cluster) {
		pause(cluster, cluster.nodes(Program.JAVA, 1));
	}

	static void twoPauses(NemesisCluster cluster) {
		pause(cluster, cluster.nodes(Program.JAVA, 2));
	}

	private static void pause(NemesisCluster cluster, List<Node> victims) {
		cluster.history().reason(cluster.without(victims), victims);
		victims.forEach((node) -> node.run().process().signal("-STOP"));
		cluster.pass(PAUSE);
		victims.forEach((node) -> node.run().process().signal("-CONT"));
	}

	static void throttling(NemesisCluster cluster) {
		List<Node> victim = cluster.nodes(Program.JAVA, 1);
		cluster.history().reason(cluster.without(victim), victim);
		try (ProcessorQuota quota = new ProcessorQuota(Duration.ofMillis(20))) {
			quota.add(victim.get(0).run().process());
			quota.startBusyLoop(victim.get(0).host());
			cluster.pass(Duration.ofSeconds(20));
			assertThat(quota.throttledPeriods()).isGreaterThan(20);
		}
	}

	static void killedHalf(NemesisCluster cluster) {
		List<Node> half = new ArrayList<>(cluster.nodes(Program.JAVA, 2));
		half.addAll(cluster.nodes(Program.SERF, 1));
		cluster.killUntilNoticed(half);
		cluster.start(half);
	}

	static void massRestart(NemesisCluster cluster) {
		cluster.kill(cluster.nodes());
		cluster.start(cluster.nodes());
	}

	static void rollingRestart(NemesisCluster cluster) {
		for (Node node : cluster.nodes()) {
			cluster.kill(List.of(node));
			cluster.start(List.of(node));
			cluster.awaitAgreement();
		}
	}

	/** The file system has a page for the snapshot, which takes a while to fill. */
	static void fullDisk(NemesisCluster cluster) {
		Node victim = cluster.nodes(Program.JAVA, 1).get(0);
		String pid = Long.toString(victim.run().process().pid());
		String file = victim.disk().resolve("fill").toString();
		assertThat(ProgramResult.of("nsenter", "-m", "-t", pid, "env", "LC_ALL=C", "dd", "if=/dev/zero", "of=" + file)
			.output()).contains("No space left on device");
		cluster.awaitLine(victim, "No space left on device");
		assertThat(ProgramResult.of("nsenter", "-m", "-t", pid, "rm", file).isSuccess()).isTrue();
	}

}
