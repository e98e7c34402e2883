package io.membership.nemesis;

import java.time.Duration;
import java.util.List;

import io.membership.testing.Eventually;
import io.membership.testing.LoadScaledTimeout;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;

import static org.assertj.core.api.Assertions.assertThat;

/** Faults that could mislead the exit watch. */
final class Exits {

	/** Covers the longest backoff after a connection of a watch has failed. */
	private static final Duration UNTIL_WATCHED = Duration.ofSeconds(8);

	/** A suspicion alone takes four seconds. */
	private static final Duration WITHOUT_SUSPICION = Duration.ofSeconds(3);

	private static final String TRANSLATED = "10.20.30.200";

	private Exits() {
	}

	static void killedProcess(Arena arena) {
		List<Node> victim = watchedVictim(arena);
		assertThat(arena.killUntilNoticed(victim)).isLessThan(LoadScaledTimeout.of(WITHOUT_SUSPICION));
		arena.start(victim);
	}

	static void halfOpenStreams(Arena arena) {
		List<Node> victim = watchedVictim(arena);
		Firewall.drop(victim, arena.without(victim), "tcp flags & fin == fin");
		arena.killUntilNoticed(victim);
		Firewall.heal(arena.nodes());
		arena.start(victim);
	}

	static void nat(Arena arena) {
		List<Node> victim = arena.nodes(Program.JAVA, 1);
		VirtualHost host = victim.get(0).host();
		arena.killUntilNoticed(victim);
		host.ip("address", "add", TRANSLATED + "/24", "dev", "eth0");
		host.run("nft", "add table ip nat; add chain ip nat out { type nat hook postrouting priority 100; }; "
				+ "add rule ip nat out oifname eth0 snat to " + TRANSLATED + " random");
		arena.start(victim);
		arena.awaitAgreement();
		arena.history().reasonsEnd();
		killedProcess(arena);
		host.run("nft", "delete table ip nat");
	}

	static void reusedPort(Arena arena) {
		List<Node> victim = watchedVictim(arena);
		Node node = victim.get(0);
		// the others see no refusal between the two programs
		Firewall.drop(victim, arena.without(victim), "tcp flags & rst == rst");
		arena.kill(victim);
		TestProcess other = node.host()
			.start(node.disk().resolveSibling("dnsmasq.log"),
					List.of("dnsmasq", "--no-daemon", "--no-resolv", "--conf-file=/dev/null", "--port=7946"));
		Eventually.await("the other program listens").until(() -> other.log().contains("started"));
		Firewall.heal(arena.nodes());
		arena.awaitGone(victim);
		other.kill();
		arena.start(victim);
	}

	/** A JVM needs longer for its start than the exit watch for its verdict. */
	static void quickRestart(Arena arena) {
		List<Node> victim = arena.nodes(Program.SERF, 1);
		victim.forEach(Node::kill);
		arena.start(victim);
		arena.pass(Duration.ofSeconds(15));
	}

	private static List<Node> watchedVictim(Arena arena) {
		arena.pass(UNTIL_WATCHED);
		return arena.nodes(Program.JAVA, 1);
	}

}
