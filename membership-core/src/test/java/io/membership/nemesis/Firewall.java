package io.membership.nemesis;

import java.util.Collection;

import io.membership.testing.VirtualHost;

/** Packets that do not arrive. */
final class Firewall {

	private static final String CHAIN = "inet nemesis in";

	private Firewall() {
	}

	static void install(VirtualHost host) {
		host.run("nft", "add table inet nemesis; add chain " + CHAIN + " { type filter hook input priority 0; };");
	}

	/**
	 * Drops packets.
	 * @param from their senders
	 * @param to their recipients
	 * @param which further conditions, as {@code nft} takes them, or empty
	 */
	static void drop(Collection<Node> from, Collection<Node> to, String which) {
		add(from, to, which + " drop");
	}

	/** Resets the connections from some nodes to others, and refuses new ones. */
	static void rejectTcp(Collection<Node> from, Collection<Node> to) {
		add(from, to, "meta l4proto tcp reject with tcp reset");
	}

	private static void add(Collection<Node> from, Collection<Node> to, String rule) {
		for (Node recipient : to) {
			StringBuilder rules = new StringBuilder();
			for (Node sender : from) {
				if (sender != recipient) {
					rules.append("add rule " + CHAIN + " ip saddr " + sender.address() + " " + rule + "; ");
				}
			}
			recipient.host().run("nft", rules.toString());
		}
	}

	/** Lets all packets arrive again. */
	static void heal(Collection<Node> nodes) {
		nodes.forEach((node) -> node.host().run("nft", "flush chain " + CHAIN));
	}

}
