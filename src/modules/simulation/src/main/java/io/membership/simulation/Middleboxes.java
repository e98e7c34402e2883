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

	private final Set<Link> rejectedLinks = new HashSet<>();

	private final Map<InetSocketAddress, InetSocketAddress> externalByInternalAddress = new HashMap<>();

	private final Map<InetSocketAddress, InetSocketAddress> internalByExternalAddress = new HashMap<>();

	/** How often the connections of each address were forgotten. */
	private final Map<InetSocketAddress, Integer> connectionGenerations = new HashMap<>();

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
		this.rejectedLinks.add(new Link(from, to));
	}

	/**
	 * Translates the source address of a node's packets and connections (source NAT).
	 * Packets to the new address reach the node, and its own address still works.
	 * @param node the address of the node
	 * @param seenAs the source address that the other nodes see
	 */
	public void translate(InetSocketAddress node, InetSocketAddress seenAs) {
		this.externalByInternalAddress.put(node, seenAs);
		this.internalByExternalAddress.put(seenAs, node);
	}

	/**
	 * Forgets the open connections of a node, as a NAT does with idle ones. All of their
	 * segments are dropped, including FIN and RST. New connections work.
	 * @param node the address of the node
	 */
	public void forgetConnections(InetSocketAddress node) {
		this.connectionGenerations.merge(node, 1, Integer::sum);
	}

	/**
	 * Resets the open connections of a node, as some firewalls do when they reload their
	 * rules.
	 * @param node the address of the node
	 */
	public void resetConnections(InetSocketAddress node) {
		terminateConnections(node, true);
	}

	/**
	 * Closes the open connections of a node gracefully, as a sidecar proxy does when it
	 * exits.
	 * @param node the address of the node
	 */
	public void closeConnections(InetSocketAddress node) {
		terminateConnections(node, false);
	}

	private void terminateConnections(InetSocketAddress node, boolean reset) {
		SimulatedTransport transport = this.simulation.transportAt(node);
		if (transport != null) {
			transport.terminateStreams(reset);
		}
	}

	/** Ends all rejections and translations. Forgotten connections are not restored. */
	public void clear() {
		this.rejectedLinks.clear();
		this.externalByInternalAddress.clear();
		this.internalByExternalAddress.clear();
	}

	boolean rejects(InetSocketAddress from, InetSocketAddress to) {
		return !this.rejectedLinks.isEmpty() && this.rejectedLinks.contains(new Link(from, to));
	}

	InetSocketAddress translateSource(InetSocketAddress node) {
		return this.externalByInternalAddress.getOrDefault(node, node);
	}

	InetSocketAddress translateDestination(InetSocketAddress to) {
		return this.internalByExternalAddress.getOrDefault(to, to);
	}

	/**
	 * Returns a number that changes when the connections between two nodes are forgotten.
	 */
	int connectionGeneration(InetSocketAddress one, InetSocketAddress other) {
		return this.connectionGenerations.getOrDefault(one, 0) + this.connectionGenerations.getOrDefault(other, 0);
	}

}
