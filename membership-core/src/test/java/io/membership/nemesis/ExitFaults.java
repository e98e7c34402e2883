package io.membership.nemesis;

import java.time.Duration;
import java.util.List;

import io.membership.testing.Eventually;
import io.membership.testing.LoadScaledTimeout;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;

import static org.assertj.core.api.Assertions.assertThat;

/** Faults that could mislead the exit watch. */
final class ExitFaults {

	/** Covers the longest backoff after a connection of a watch has failed. */
	private static final Duration UNTIL_WATCHED = Duration.ofSeconds(8);

	/** A suspicion alone takes four seconds. */
	private static final Duration WITHOUT_SUSPICION = Duration.ofSeconds(3);

	private static final String TRANSLATED = "10.20.30.200";

	private ExitFaults() {
	}

	static void killedProcess(NemesisCluster cluster) {
		List<Node> victim = watchedVictim(cluster);
		assertThat(cluster.killUntilNoticed(victim)).isLessThan(LoadScaledTimeout.of(WITHOUT_SUSPICION));
		cluster.start(victim);
	}

	static void halfOpenStreams(NemesisCluster cluster) {
		List<Node> victim = watchedVictim(cluster);
		Firewall.drop(victim, cluster.without(victim), "tcp flags & fin == fin");
		cluster.killUntilNoticed(victim);
		Firewall.heal(cluster.nodes());
		cluster.start(victim);
	}

	static void nat(NemesisCluster cluster) {
		List<Node> victim = cluster.nodes(Program.JAVA, 1);
		VirtualHost host = victim.get(0).host();
		cluster.killUntilNoticed(victim);
		host.ip("address", "add", TRANSLATED + "/24", "dev", "eth0");
		host.run("nft", "add table ip nat; add chain ip nat out { type nat hook postrouting priority 100; }; "
				+ "add rule ip nat out oifname eth0 snat to " + TRANSLATED + " random");
		cluster.start(victim);
		cluster.awaitAgreement();
		cluster.history().reasonsEnd();
		killedProcess(cluster);
		host.run("nft", "delete table ip nat");
	}

	static void reusedPort(NemesisCluster cluster) {
		List<Node> victim = watchedVictim(cluster);
		Node node = victim.get(0);
		// the others see no refusal between the two programs
		Firewall.drop(victim, cluster.without(victim), "tcp flags & rst == rst");
		cluster.kill(victim);
		TestProcess other = node.host()
			.start(node.disk().resolveSibling("dnsmasq.log"),
					List.of("dnsmasq", "--no-daemon", "--no-resolv", "--conf-file=/dev/null", "--port=7946"));
		Eventually.await("the other program listens").until(() -> other.log().contains("started"));
		Firewall.heal(cluster.nodes());
		cluster.awaitGone(victim);
		other.kill();
		cluster.start(victim);
	}

	/** A JVM needs longer for its start than the exit watch for its verdict. */
	static void quickRestart(NemesisCluster cluster) {
		List<Node> victim = cluster.nodes(Program.SERF, 1);
		victim.forEach(Node::kill);
		cluster.start(victim);
		cluster.pass(Duration.ofSeconds(15));
	}

	private static List<Node> watchedVictim(NemesisCluster cluster) {
		cluster.pass(UNTIL_WATCHED);
		return cluster.nodes(Program.JAVA, 1);
	}

}
