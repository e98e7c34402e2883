package io.membership.gossip;

import java.net.InetSocketAddress;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A newcomer's view of its sponsor: the seed that introduces it to the cluster by
 * multicast. {@link Introductions} is the seed's side. Confined to the event loop.
 */
final class Sponsor {

	private final MemberTable table;

	private final PacketSender sender;

	private @Nullable InetSocketAddress address;

	private boolean told;

	private int introduced;

	Sponsor(MemberTable table, PacketSender sender) {
		this.table = table;
		this.sender = sender;
	}

	/** Notes the seed that introduces this member. */
	void found(InetSocketAddress seed) {
		this.address = seed;
	}

	/**
	 * Sends a user message to the sponsor. Works once.
	 * @return whether there is a sponsor
	 */
	boolean tell(byte[] message) {
		InetSocketAddress seed = this.told ? null : this.address;
		this.told = true;
		// the address of a load balancer may lead to another member this time
		if (seed == null || !this.table.knowsSocket(seed)) {
			return false;
		}
		this.sender.sendAlone(List.of(seed), message);
		return true;
	}

	/** Notes that a packet has made this member add another one. */
	void arrivalToldBy(InetSocketAddress from) {
		if (from.equals(this.address)) {
			this.introduced++;
		}
	}

	/** Returns how many later arrivals the sponsor has introduced to this member. */
	int introduced() {
		return this.introduced;
	}

	/**
	 * Returns the size of the cluster without these arrivals. Only other arrivals suggest
	 * that this member has missed some.
	 */
	int sizeWithoutIntroduced() {
		return this.table.clusterSize() - this.introduced;
	}

}
