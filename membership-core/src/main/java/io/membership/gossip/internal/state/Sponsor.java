package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import io.membership.Timings;
import io.membership.gossip.internal.send.BroadcastRouter;
import io.membership.gossip.internal.send.PacketSender;
import io.membership.gossip.internal.send.StateRepair;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * A joining member's view of its sponsor, the seed that announces it to the cluster by
 * direct broadcast. {@link Introductions} is the seed's side. Confined to the event loop.
 */
public final class Sponsor {

	/** How long to wait for the sponsor's announcement before falling back to gossip. */
	private static final Duration PATIENCE = Timings.INTRODUCTION;

	private final NodeContext context;

	private final MemberTable table;

	private final BroadcastRouter broadcasts;

	private final PacketSender sender;

	private @Nullable InetSocketAddress address;

	private boolean told;

	private int introduced;

	/** Whether the sponsor has announced this member. */
	private boolean announced;

	public Sponsor(NodeContext context, MemberTable table, BroadcastRouter broadcasts, PacketSender sender) {
		this.context = context;
		this.table = table;
		this.broadcasts = broadcasts;
		this.sender = sender;
	}

	/**
	 * Records the sponsor and holds back the gossip of this member's arrival. If the
	 * gossip overtook the announcement, all members would relay it.
	 */
	void found(InetSocketAddress seed) {
		this.address = seed;
		NodeRecord self = this.table.get(this.context.name());
		if (self == null) {
			return;
		}
		Message.Alive arrival = StateRepair.aliveOf(self);
		if (this.broadcasts.withdraw(self.name, MessageCodec.encode(arrival))) {
			this.context.pauses().after(PATIENCE.toNanos(), () -> {
				// later updates about this member must stay in the queue
				if (!this.announced && self.incarnation() == arrival.incarnation() && self.status().isPresent()) {
					this.broadcasts.gossip(self.name, arrival);
				}
			});
		}
	}

	/**
	 * Sends a user message to the sponsor. Works once.
	 * @return whether there is a sponsor
	 */
	public boolean tell(byte[] message) {
		InetSocketAddress seed = this.told ? null : this.address;
		this.told = true;
		// the address of a load balancer may lead to another member this time
		if (seed == null || !this.table.knowsSocket(seed)) {
			return false;
		}
		this.sender.sendAlone(List.of(seed), message);
		return true;
	}

	/**
	 * Records an alive message from a packet.
	 * @param added whether it added a member
	 */
	void heard(InetSocketAddress from, Message.Alive alive, boolean added) {
		if (from.equals(this.address)) {
			this.introduced += added ? 1 : 0;
			this.announced |= this.context.isSelf(alive.node());
		}
	}

	/** Returns how many later arrivals the sponsor has introduced to this member. */
	public int introduced() {
		return this.introduced;
	}

	/**
	 * Returns the size of the cluster without these arrivals. Only other arrivals suggest
	 * that this member has missed some.
	 */
	public int sizeWithoutIntroduced() {
		return this.table.clusterSize() - this.introduced;
	}

}
