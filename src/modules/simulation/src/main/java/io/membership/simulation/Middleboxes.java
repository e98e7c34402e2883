package io.membership.simulation;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The firewalls and address translators of a {@link Network}. A firewall that only drops
 * traffic is modeled with {@link LinkConditions}. Confined to the thread of the
 * simulation.
 *
 * @since 0.1.0
 */
public final class Middleboxes {

	private record Link(InetSocketAddress from, InetSocketAddress to) {
	}

	private final Set<Link> rejected = new HashSet<>();

	private final Map<InetSocketAddress, InetSocketAddress> outside = new HashMap<>();

	private final Map<InetSocketAddress, InetSocketAddress> inside = new HashMap<>();

	/** How often the connections of each address were forgotten. */
	private final Map<InetSocketAddress, Integer> generations = new HashMap<>();

	private final DefaultSimulation simulation;

	Middleboxes(DefaultSimulation simulation) {
		this.simulation = simulation;
	}

	/**
	 * Refuses new connections in one direction, as if no process listened. Does not
	 * affect packets or open connections.
	 * @param from the node that connects
	 * @param to the node behind the firewall
	 */
	public void reject(InetSocketAddress from, InetSocketAddress to) {
		this.rejected.add(new Link(from, to));
	}

	/**
	 * Translates the source address of a node's packets and connections (source NAT).
	 * Packets to the new address reach the node, and its own address still works.
	 * @param node the address of the node
	 * @param seenAs the source address that the other nodes see
	 */
	public void translate(InetSocketAddress node, InetSocketAddress seenAs) {
		this.outside.put(node, seenAs);
		this.inside.put(seenAs, node);
	}

	/**
	 * Forgets the open connections of a node, as a NAT does with idle ones. All of their
	 * segments are dropped, including FIN and RST. New connections work.
	 * @param node the address of the node
	 */
	public void forgetConnections(InetSocketAddress node) {
		this.generations.merge(node, 1, Integer::sum);
	}

	/**
	 * Resets the open connections of a node, as some firewalls do when they reload their
	 * rules.
	 * @param node the address of the node
	 */
	public void resetConnections(InetSocketAddress node) {
		cut(node, true);
	}

	/**
	 * Closes the open connections of a node gracefully, as a sidecar proxy does when it
	 * exits.
	 * @param node the address of the node
	 */
	public void closeConnections(InetSocketAddress node) {
		cut(node, false);
	}

	private void cut(InetSocketAddress node, boolean reset) {
		SimulatedTransport transport = this.simulation.boundAt(node);
		if (transport != null) {
			transport.cutStreams(reset);
		}
	}

	/** Ends all rejections and translations. Forgotten connections are not restored. */
	public void clear() {
		this.rejected.clear();
		this.outside.clear();
		this.inside.clear();
	}

	boolean rejects(InetSocketAddress from, InetSocketAddress to) {
		return !this.rejected.isEmpty() && this.rejected.contains(new Link(from, to));
	}

	InetSocketAddress source(InetSocketAddress node) {
		return this.outside.getOrDefault(node, node);
	}

	InetSocketAddress destination(InetSocketAddress to) {
		return this.inside.getOrDefault(to, to);
	}

	/**
	 * Returns a number that changes when the connections between two nodes are forgotten.
	 */
	int generation(InetSocketAddress one, InetSocketAddress other) {
		return this.generations.getOrDefault(one, 0) + this.generations.getOrDefault(other, 0);
	}

}
