package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.Timings;
import io.membership.gossip.MemberStatus;
import io.membership.gossip.internal.direct.DirectBroadcast;
import io.membership.gossip.internal.send.BroadcastRouter;
import io.membership.gossip.internal.send.StateRepair;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.MessageChecks;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.gossip.internal.table.RecentMap;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;

/**
 * Decides how the news of a node spreads. Usually each member gossips it, as in
 * memberlist. A join takes a shorter way if all members understand direct broadcast:
 * <ul>
 * <li>The seed sends the newcomer to all members. They trust the seed, so they need not
 * ping the newcomer, and simultaneous joins share packets.
 * <li>The newcomer does not gossip the state of the seed, which the cluster knows.
 * <li>The first announcement of the newcomer's layer also goes through the seed, its
 * {@link Sponsor}.
 * <li>The seed tells the newcomer of departures that cross its join.
 * </ul>
 * Confined to the event loop.
 */
public final class Introductions {

	/** As many as joins can run at the same time. */
	private static final int MAX_EXPECTED = 256;

	/** How long a member counts as new. */
	private static final Duration NEW = Timings.INTRODUCTION;

	/** A join without a refutation in this time was abandoned. */
	private static final Duration LONGEST_RETURN = Duration.ofSeconds(10);

	private final NodeContext context;

	private final MemberTable table;

	private final BroadcastRouter broadcasts;

	private final DirectBroadcast directBroadcast;

	private final Sponsor sponsor;

	/** When each node that joins through this member has got the state. */
	private final Map<String, Long> expected = new RecentMap<>(MAX_EXPECTED);

	/** The same for nodes that return under the name of one that is gone. */
	private final Map<String, Long> returning = new RecentMap<>(MAX_EXPECTED);

	/** The nodes that may still pass an announcement through this member. */
	private final Map<String, Boolean> sponsored = new RecentMap<>(MAX_EXPECTED);

	/** When this member has introduced each of its latest newcomers. */
	private final Map<NodeRecord, Long> introduced = new RecentMap<>(MAX_EXPECTED);

	/** When this member has last heard that a node is alive. */
	private long latestAlive;

	/** Whether this member has merged the state of any join. */
	private boolean joined;

	private boolean silent;

	public Introductions(NodeContext context, MemberTable table, BroadcastRouter broadcasts,
			DirectBroadcast directBroadcast, Sponsor sponsor) {
		this.context = context;
		this.table = table;
		this.broadcasts = broadcasts;
		this.directBroadcast = directBroadcast;
		this.sponsor = sponsor;
		this.latestAlive = context.now();
	}

	/** Notes the state of a node that joins through this member, before its merge. */
	public void expect(List<Message.NodeState> state) {
		this.joined = true;
		if (state.size() == 1) {
			String name = state.get(0).name();
			NodeRecord known = this.table.get(name);
			if (known == null && !MessageChecks.isTooLong(name)) {
				this.expected.put(name, this.context.now());
				this.sponsored.put(name, Boolean.TRUE);
			}
			else if (known != null && !known.status().isPresent()) {
				this.returning.put(name, this.context.now());
			}
		}
	}

	/**
	 * Runs the merge of the state of a seed, which this member has asked while it was
	 * alone. A further seed may belong to another cluster, which must hear of the first.
	 * @param unknown whether the seed did not know this member
	 */
	public void learn(InetSocketAddress seed, List<Message.NodeState> state, boolean unknown, Runnable merge) {
		if (this.joined) {
			gossipAllBut(state);
		}
		this.silent = !this.joined
				&& state.stream().allMatch((node) -> (node.extensions() & Message.Alive.DIRECT) != 0);
		if (this.silent && unknown) {
			this.sponsor.found(seed);
		}
		this.joined = true;
		this.broadcasts.joined();
		try {
			merge.run();
		}
		finally {
			this.silent = false;
		}
	}

	/** Returns, once, whether a node has joined through this member. */
	public boolean endSponsorship(String name) {
		return this.sponsored.remove(name) != null;
	}

	/** Passes on an alive message that this member has just applied to a node. */
	void spread(NodeRecord node, Message.Alive alive) {
		this.latestAlive = this.context.now();
		Long asked = this.expected.remove(node.name);
		if (asked != null && this.broadcasts.broadcastDirect(alive)) {
			welcome(node, asked);
		}
		else if (!this.silent) {
			this.broadcasts.membership(node.name, alive, null);
		}
		Long returned = this.returning.remove(node.name);
		if (returned != null && this.latestAlive - returned < LONGEST_RETURN.toNanos()) {
			welcome(node, returned);
		}
	}

	/**
	 * Passes on a dead message of another member. Its direct broadcast misses the members
	 * that the sender does not know yet.
	 */
	void spread(NodeRecord node, Message.Dead dead) {
		long now = this.context.now();
		if (node.status() == MemberStatus.LEFT && now - this.latestAlive < NEW.toNanos()) {
			this.broadcasts.gossip(node.name, dead);
		}
		else {
			this.broadcasts.membership(node.name, dead, null);
		}
		this.introduced.values().removeIf((since) -> now - since >= NEW.toNanos());
		for (NodeRecord newcomer : this.introduced.keySet()) {
			if (newcomer.status().isPresent()) {
				this.directBroadcast.sendCopies(newcomer.name, List.of(MessageCodec.encode(dead)));
			}
		}
	}

	/**
	 * Tells a newcomer of the members that came or went while it had to answer a ping or
	 * to refute its departure, and notes it for the departures that follow.
	 */
	private void welcome(NodeRecord newcomer, long asked) {
		this.introduced.put(newcomer, this.context.now());
		List<byte[]> missed = new ArrayList<>();
		for (NodeRecord node : this.table.all()) {
			if (node.statusChangedNanos - asked > 0 && node != newcomer && node.status() != MemberStatus.SUSPECT) {
				missed.add(MessageCodec.encode(node.status().isPresent() ? StateRepair.aliveOf(node)
						: StateRepair.deadOf(node, this.context.name())));
			}
		}
		this.directBroadcast.sendCopies(newcomer.name, missed);
	}

	private void gossipAllBut(List<Message.NodeState> state) {
		Set<String> known = new HashSet<>();
		state.forEach((node) -> known.add(node.name()));
		for (NodeRecord node : this.table.all()) {
			if (node.status() == MemberStatus.ALIVE && !known.contains(node.name)) {
				this.broadcasts.membership(node.name, StateRepair.aliveOf(node), null);
			}
		}
	}

}
