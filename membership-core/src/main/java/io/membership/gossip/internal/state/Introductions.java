package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.MemberStatus;
import io.membership.Timings;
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
 * Decides how updates about a node are disseminated. Usually every member gossips them,
 * as in memberlist. If all members support direct broadcast, a join takes a shortcut:
 * <ul>
 * <li>The seed announces the new member to everyone. Peers trust the seed, so they skip
 * address validation, and concurrent joins share packets.
 * <li>The new member does not gossip the seed's state, which the cluster already has.
 * <li>The first announcement of the new member's upper layer also goes through the seed,
 * its {@link Sponsor}.
 * <li>The seed notifies the new member of departures that overlap its join.
 * </ul>
 * Confined to the event loop.
 */
public final class Introductions {

	/** Maximum number of concurrent joins. */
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

	/** When each node that joins through this member received the state. */
	private final Map<String, Long> expected = new RecentMap<>(MAX_EXPECTED);

	/** The same for nodes that return under the name of one that is gone. */
	private final Map<String, Long> returning = new RecentMap<>(MAX_EXPECTED);

	/** The nodes that may still pass an announcement through this member. */
	private final Map<String, Boolean> sponsored = new RecentMap<>(MAX_EXPECTED);

	/** When this member has introduced each of its latest newcomers. */
	private final Map<NodeRecord, Long> introduced = new RecentMap<>(MAX_EXPECTED);

	/** When the latest alive message was received. */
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

	/**
	 * Records the state of a node that joins through this member, before it is merged.
	 */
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
	 * Merges the state of a seed that was contacted while this member was alone. A later
	 * seed may belong to another cluster, which must learn about the first.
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

	/** Disseminates an alive message that this member has just applied to a node. */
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
	 * Relays another member's dead message. Its direct broadcast misses the members that
	 * the sender does not know yet.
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
	 * Sends a new member the joins and departures that happened while it was being
	 * validated or was refuting, and registers it for later departures.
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
