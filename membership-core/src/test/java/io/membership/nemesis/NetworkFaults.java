package io.membership.nemesis;

import java.time.Duration;
import java.util.List;

/** Faults of the network. */
final class NetworkFaults {

	/** Longer than a suspicion takes in a small cluster. */
	private static final Duration LONG = Duration.ofSeconds(15);

	/** Shorter than any suspicion. */
	private static final Duration SHORT = Duration.ofSeconds(3);

	private NetworkFaults() {
	}

	static void halves(NemesisCluster cluster) {
		partition(cluster, cluster.nodes().subList(0, cluster.nodes().size() / 2));
	}

	static void minority(NemesisCluster cluster) {
		partition(cluster, cluster.nodes(Program.JAVA, 1));
	}

	private static void partition(NemesisCluster cluster, List<Node> part) {
		List<Node> rest = cluster.without(part);
		cluster.history().reason(part, rest);
		cluster.history().reason(rest, part);
		cluster.split(part, LONG);
	}

	static void flappingHalves(NemesisCluster cluster) {
		for (int i = 0; i < 4; i++) {
			cluster.split(cluster.nodes().subList(0, cluster.nodes().size() / 2), SHORT);
			cluster.pass(SHORT);
		}
	}

	static void noUdp(NemesisCluster cluster) {
		filter(cluster, cluster.nodes(Program.JAVA, 1), "meta l4proto udp");
	}

	static void noTcp(NemesisCluster cluster) {
		filter(cluster, cluster.nodes(Program.JAVA, 1), "meta l4proto tcp");
	}

	/** To the other Java members it looks like an ended process, but helpers reach it. */
	static void rejectingFirewall(NemesisCluster cluster) {
		List<Node> java = cluster.nodes(Program.JAVA, Integer.MAX_VALUE);
		List<Node> victim = java.subList(0, 1);
		Firewall.rejectTcp(cluster.nodes(), victim);
		Firewall.drop(java, victim, "meta l4proto udp");
		heal(cluster, LONG);
	}

	/** Drops some packets between a node and the others. */
	private static void filter(NemesisCluster cluster, List<Node> victim, String which) {
		List<Node> rest = cluster.without(victim);
		Firewall.drop(victim, rest, which);
		Firewall.drop(rest, victim, which);
		heal(cluster, LONG);
	}

	static void oneWay(NemesisCluster cluster) {
		Firewall.drop(cluster.nodes(Program.JAVA, 1), cluster.nodes(Program.SERF, 1), "");
		heal(cluster, LONG);
	}

	static void deaf(NemesisCluster cluster) {
		List<Node> victim = cluster.nodes(Program.JAVA, 1);
		cluster.history().reason(victim, cluster.nodes());
		cluster.history().reason(cluster.nodes(), victim);
		Firewall.drop(cluster.nodes(), victim, "");
		heal(cluster, LONG);
	}

	static void loss(NemesisCluster cluster) {
		Firewall.drop(cluster.nodes(), cluster.nodes(), "numgen random mod 100 < 25");
		heal(cluster, LONG);
	}

	private static void heal(NemesisCluster cluster, Duration after) {
		cluster.pass(after);
		Firewall.heal(cluster.nodes());
	}

	static void smallMtu(NemesisCluster cluster) {
		Node victim = cluster.nodes(Program.JAVA, 1).get(0);
		victim.host().ip("link", "set", "eth0", "mtu", "600");
		cluster.pass(LONG);
		victim.host().ip("link", "set", "eth0", "mtu", "1500");
	}

}
