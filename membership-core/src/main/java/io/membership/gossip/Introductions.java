package io.membership.gossip;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * Decides how the news of a live node spreads. Usually each member gossips it, as in
 * memberlist. A join takes a shorter way if all members understand multicast:
 * <ul>
 * <li>The seed sends the newcomer to all members. They trust the seed, so they need not
 * ping the newcomer, and simultaneous joins share packets.
 * <li>The newcomer does not gossip the state of the seed, which the cluster knows.
 * <li>The first announcement of the newcomer's layer also goes through the seed.
 * </ul>
 * Confined to the event loop.
 */
final class Introductions {

	/** As many as joins can run at the same time. */
	private static final int MAX_EXPECTED = 256;

	private final NodeContext context;

	private final MemberTable table;

	private final BroadcastQueues broadcasts;

	private final PacketSender sender;

	/** When each node that joins through this member has got the state. */
	private final Map<String, Long> expected = new RecentMap<>(MAX_EXPECTED);

	/** The nodes that may still pass an announcement through this member. */
	private final Map<String, Boolean> sponsored = new RecentMap<>(MAX_EXPECTED);

	/** The seed that introduces this member. */
	private @Nullable InetSocketAddress sponsor;

	private boolean sponsorTold;

	/** How many later arrivals the sponsor has introduced to this member. */
	private int fromSponsor;

	/** The name of the latest unknown node that the sponsor has announced. */
	private @Nullable String latestOfSponsor;

	/** Whether this member has merged the state of any join. */
	private boolean joined;

	private boolean silent;

	Introductions(NodeContext context, MemberTable table, BroadcastQueues broadcasts, PacketSender sender) {
		this.context = context;
		this.table = table;
		this.broadcasts = broadcasts;
		this.sender = sender;
	}

	/** Notes the state of a node that joins through this member, before its merge. */
	void expect(List<Message.NodeState> state) {
		this.joined = true;
		if (state.size() == 1) {
			String name = state.get(0).name();
			if (this.table.get(name) == null && !MessageChecks.isTooLong(name)) {
				this.expected.put(name, this.context.now());
				this.sponsored.put(name, Boolean.TRUE);
			}
		}
	}

	/**
	 * Runs the merge of the state of a seed, which this member has asked while it was
	 * alone. A further seed may belong to another cluster, which must hear of the first.
	 */
	void learn(InetSocketAddress seed, List<Message.NodeState> state, Runnable merge) {
		if (this.joined) {
			gossipAllBut(state);
		}
		this.silent = !this.joined
				&& state.stream().allMatch((node) -> (node.extensions() & Message.Alive.MULTICAST) != 0);
		boolean unknown = state.stream().noneMatch((node) -> this.context.isSelf(node.name()));
		if (this.silent && unknown) {
			this.sponsor = seed;
		}
		this.joined = true;
		try {
			merge.run();
		}
		finally {
			this.silent = false;
		}
	}

	/**
	 * Sends a user message to the seed that introduces this member. Works once.
	 * @return whether there is such a seed
	 */
	boolean tellSponsor(byte[] message) {
		InetSocketAddress seed = this.sponsorTold ? null : this.sponsor;
		this.sponsorTold = true;
		// the address of a load balancer may lead to another member this time
		if (seed == null || !this.table.knowsSocket(seed)) {
			return false;
		}
		this.sender.sendAlone(List.of(seed), message);
		return true;
	}

	/** Returns, once, whether a node has joined through this member. */
	boolean endSponsorship(String name) {
		return this.sponsored.remove(name) != null;
	}

	/** Notes the source of an alive message, before it is applied. */
	void heard(InetSocketAddress from, Message.Alive alive) {
		if (from.equals(this.sponsor) && this.table.get(alive.node()) == null) {
			this.latestOfSponsor = alive.node();
		}
	}

	/**
	 * Returns the size of the cluster without the later arrivals that the sponsor has
	 * introduced. Only other arrivals suggest that this member has missed some.
	 */
	int sizeWithoutIntroduced() {
		return this.table.clusterSize() - this.fromSponsor;
	}

	/** Passes on an alive message that this member has just applied to a node. */
	void spread(NodeRecord node, Message.Alive alive) {
		if (node.name.equals(this.latestOfSponsor)) {
			this.latestOfSponsor = null;
			this.fromSponsor++;
		}
		Long asked = this.expected.remove(node.name);
		if (asked != null && this.broadcasts.multicast(alive)) {
			sendArrivalsSince(asked, node);
		}
		else if (!this.silent) {
			this.broadcasts.membership(node.name, alive, null);
		}
	}

	/** Tells a newcomer of the members that arrived while it had to answer a ping. */
	private void sendArrivalsSince(long asked, NodeRecord newcomer) {
		List<byte[]> missed = new ArrayList<>();
		for (NodeRecord node : this.table.all()) {
			if (node != newcomer && node.status == MemberStatus.ALIVE && node.statusChangedNanos - asked > 0) {
				missed.add(MessageCodec.encode(Corrections.aliveOf(node)));
			}
		}
		this.sender.sendInPackets(newcomer, missed);
	}

	private void gossipAllBut(List<Message.NodeState> state) {
		Set<String> known = new HashSet<>();
		state.forEach((node) -> known.add(node.name()));
		for (NodeRecord node : this.table.all()) {
			if (node.status == MemberStatus.ALIVE && !known.contains(node.name)) {
				this.broadcasts.membership(node.name, Corrections.aliveOf(node), null);
			}
		}
	}

}
