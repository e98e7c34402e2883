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
 * Sends packets to all members: directly in a cluster of usual size, and along a tree in
 * a large one. Confined to the event loop.
 * <p>
 * The names of the members, hashed, form a ring. A sender divides the ring after itself
 * into arcs and sends the packet to the first member of each, which passes it on to the
 * rest of its arc in the same way (El-Ansary et al., "Efficient Broadcast in Structured
 * P2P Networks", 2003). So no member sends the packet to all, and every sender has
 * another tree. The members of a relay that has failed hear of the messages from any
 * other member and ask for them.
 * <p>
 * A relay may not know a new member yet, and a new member cannot tell which messages it
 * has missed. So the sender reaches new members directly. All members are new to a
 * newcomer, so it uses no relays at first.
 * <p>
 * Each member gets the packet once, except in the second half of the time for which it is
 * new: then it also gets it from a relay, and drops that copy. Without this overlap, the
 * sender and a relay that has learned of the member later would both leave it out.
 */
final class BroadcastTree {

	/** Most members to which one member sends a packet directly. */
	private static final int DIRECT = 256;

	/** Number of arcs of a ring with more members. */
	private static final int BRANCHES = 64;

	/**
	 * A relay leaves out the members that it has known for less than this. The sender may
	 * have known them for longer, so this is shorter than the time for which they are
	 * new.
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
	 * Passes the packet of another member on to the members in an arc.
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

	/** Lets the first dependable member pass the packet on to the rest. */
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
