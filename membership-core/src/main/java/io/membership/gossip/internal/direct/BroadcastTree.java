package io.membership.gossip.internal.direct;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.Timings;
import io.membership.gossip.internal.direct.DirectMessage.Arc;
import io.membership.gossip.internal.direct.DirectMessage.Relayed;
import io.membership.runtime.StableHash;

/**
 * Sends packets to all members: directly in a cluster of typical size, and along a tree
 * in a large one. Confined to the event loop.
 * <p>
 * The hashed member names form a ring. A sender divides the ring into arcs and sends the
 * packet to the first member of each, which relays it to the rest of its arc in the same
 * way (El-Ansary et al., "Efficient Broadcast in Structured P2P Networks", 2003). No
 * member has to send to all others, and every sender uses a different tree. If a relay
 * fails, the members behind it learn of the messages from digests and request them.
 * <p>
 * A relay may not know a new member yet, and a new member cannot detect which messages it
 * missed, so the sender reaches new members directly. A member that has just joined sees
 * all peers as new and therefore uses no relays at first.
 * <p>
 * Each member receives the packet once, except during the second half of the period in
 * which it counts as new, when it also receives a copy from a relay and drops it. Without
 * this overlap, both the sender and a relay that learned of the member later could skip
 * it.
 */
final class BroadcastTree {

	/** Maximum number of members to which a packet is sent directly. */
	private static final int DIRECT = 256;

	/** Number of arcs into which a larger ring is divided. */
	private static final int BRANCHES = 64;

	/**
	 * A relay skips members that it has known for less than this. The sender may have
	 * known them longer, so this is shorter than the period in which they count as new.
	 */
	private static final Duration LEFT_TO_SENDER = Timings.INTRODUCTION.dividedBy(2);

	private final DirectNetwork network;

	private final Receivers receivers;

	private final Arc all;

	BroadcastTree(String self, DirectNetwork network, Receivers receivers) {
		this.network = network;
		this.receivers = receivers;
		long position = StableHash.of(self);
		this.all = new Arc(position, position - 1);
	}

	/**
	 * Sends a packet to all members.
	 * @return the number of packets that were sent
	 */
	int send(byte[] packet, long now) {
		if (this.receivers.size() <= DIRECT) {
			this.network.send(this.receivers.addresses(), packet);
			return this.receivers.size();
		}
		List<Receiver> newcomers = new ArrayList<>();
		List<Receiver> established = new ArrayList<>();
		for (Receiver member : this.receivers.within(this.all)) {
			(Receivers.isNew(member, now) ? newcomers : established).add(member);
		}
		int packets = send(packet, established, this.all, now);
		sendDirectly(newcomers, packet);
		return packets + newcomers.size();
	}

	/**
	 * Relays another member's packet to the members in an arc.
	 * @return the number of packets that were sent
	 */
	int passOn(byte[] packet, Arc arc, long now) {
		List<Receiver> members = this.receivers.within(arc);
		members.removeIf((member) -> now - member.reachedNanos() < LEFT_TO_SENDER.toNanos());
		return send(packet, members, arc, now);
	}

	private int send(byte[] packet, List<Receiver> members, Arc arc, long now) {
		if (members.size() <= DIRECT) {
			sendDirectly(members, packet);
			return members.size();
		}
		int packets = 0;
		int length = (members.size() + BRANCHES - 1) / BRANCHES;
		for (int first = 0; first < members.size(); first += length) {
			int next = first + length;
			long until = (next < members.size()) ? Receivers.positionOf(members.get(next)) - 1 : arc.until();
			packets += sendByRelay(members.subList(first, Math.min(next, members.size())), until, packet, now);
		}
		return packets;
	}

	/** Sends the packet to the first suitable relay, which forwards it to the rest. */
	private int sendByRelay(List<Receiver> members, long until, byte[] packet, long now) {
		int relay = 0;
		while (relay < members.size() - 1 && !Receivers.isDependable(members.get(relay), now)) {
			relay++;
		}
		if (relay < members.size() - 1) {
			Receiver to = members.get(relay);
			Arc rest = new Arc(Receivers.positionOf(to), until);
			this.network.send(List.of(to.address()), DirectMessage.encode(new Relayed(rest, packet)));
			sendDirectly(members.subList(0, relay), packet);
		}
		else {
			sendDirectly(members, packet);
		}
		return relay + 1;
	}

	private void sendDirectly(List<Receiver> members, byte[] packet) {
		List<InetSocketAddress> addresses = new ArrayList<>();
		members.forEach((member) -> addresses.add(member.address()));
		this.network.send(addresses, packet);
	}

}
