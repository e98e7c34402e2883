package io.membership.nemesis;

import java.time.Duration;
import java.util.List;

/** Faults of the network. */
final class Links {

	/** Longer than a suspicion takes in a small cluster. */
	private static final Duration LONG = Duration.ofSeconds(15);

	/** Shorter than any suspicion. */
	private static final Duration SHORT = Duration.ofSeconds(3);

	private Links() {
	}

	static void halves(Arena arena) {
		partition(arena, arena.nodes().subList(0, arena.nodes().size() / 2));
	}

	static void minority(Arena arena) {
		partition(arena, arena.nodes(Program.JAVA, 1));
	}

	private static void partition(Arena arena, List<Node> part) {
		List<Node> rest = arena.without(part);
		arena.history().reason(part, rest);
		arena.history().reason(rest, part);
		arena.split(part, LONG);
	}

	static void flappingHalves(Arena arena) {
		for (int i = 0; i < 4; i++) {
			arena.split(arena.nodes().subList(0, arena.nodes().size() / 2), SHORT);
			arena.pass(SHORT);
		}
	}

	static void noUdp(Arena arena) {
		filter(arena, arena.nodes(Program.JAVA, 1), "meta l4proto udp");
	}

	static void noTcp(Arena arena) {
		filter(arena, arena.nodes(Program.JAVA, 1), "meta l4proto tcp");
	}

	/** To the other Java members it looks like an ended process, but helpers reach it. */
	static void rejectingFirewall(Arena arena) {
		List<Node> java = arena.nodes(Program.JAVA, Integer.MAX_VALUE);
		List<Node> victim = java.subList(0, 1);
		Firewall.rejectTcp(arena.nodes(), victim);
		Firewall.drop(java, victim, "meta l4proto udp");
		heal(arena, LONG);
	}

	/** Drops some packets between a node and the others. */
	private static void filter(Arena arena, List<Node> victim, String which) {
		List<Node> rest = arena.without(victim);
		Firewall.drop(victim, rest, which);
		Firewall.drop(rest, victim, which);
		heal(arena, LONG);
	}

	static void oneWay(Arena arena) {
		Firewall.drop(arena.nodes(Program.JAVA, 1), arena.nodes(Program.SERF, 1), "");
		heal(arena, LONG);
	}

	static void deaf(Arena arena) {
		List<Node> victim = arena.nodes(Program.JAVA, 1);
		arena.history().reason(victim, arena.nodes());
		arena.history().reason(arena.nodes(), victim);
		Firewall.drop(arena.nodes(), victim, "");
		heal(arena, LONG);
	}

	static void loss(Arena arena) {
		Firewall.drop(arena.nodes(), arena.nodes(), "numgen random mod 100 < 25");
		heal(arena, LONG);
	}

	private static void heal(Arena arena, Duration after) {
		arena.pass(after);
		Firewall.heal(arena.nodes());
	}

	static void smallMtu(Arena arena) {
		Node victim = arena.nodes(Program.JAVA, 1).get(0);
		victim.host().ip("link", "set", "eth0", "mtu", "600");
		arena.pass(LONG);
		victim.host().ip("link", "set", "eth0", "mtu", "1500");
	}

}
