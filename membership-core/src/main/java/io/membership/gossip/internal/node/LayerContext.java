package io.membership.gossip.internal.node;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.ChannelSupport;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.context.PauseDetector;
import io.membership.gossip.internal.send.BroadcastQueues;
import io.membership.gossip.internal.send.Links;
import io.membership.gossip.internal.state.NameHolderCheck;
import io.membership.gossip.internal.sync.Arrival;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.MessageCodec;

/** The parts of a member that its {@link ProtocolLayer} may use. */
public final class LayerContext {

	private final InternalMemberlist memberlist;

	private final GossipParts parts;

	LayerContext(InternalMemberlist memberlist, GossipParts parts) {
		this.memberlist = memberlist;
		this.parts = parts;
	}

	/**
	 * Returns the API of the member for the layer. Its futures complete on the event
	 * loop.
	 */
	public InternalMemberlist memberlist() {
		return this.memberlist;
	}

	/**
	 * Returns the memory budget, which the layers share.
	 */
	public MemoryBudget memory() {
		return this.parts.context.memory();
	}

	/**
	 * Returns the factory of the layer's broadcast queues. Gossip drains them in the
	 * order of their creation, after membership and before the broadcasts of
	 * {@link Memberlist#broadcast}.
	 * @return the queues, confined to the event loop
	 */
	public BroadcastQueues broadcastQueues() {
		return this.parts.queues;
	}

	/**
	 * Returns whether a present member is not known to run this library.
	 * @return whether there may be Serf agents
	 */
	public boolean hasThirdPartyMembers() {
		return this.parts.table.hasThirdPartyMembers();
	}

	/**
	 * Runs a callback when the other members have the messages of the extension.
	 * @param then called on the event loop
	 */
	public void flushExtension(Runnable then) {
		this.parts.extension.flush(then);
	}

	/**
	 * Gives the extension the layer's view. Call it from {@link ProtocolLayer#onBound}.
	 * @param members returns the known members
	 * @param support announces that this member has channels
	 * @return receives each change of a member, and whether the member is still known
	 */
	public BiConsumer<ClusterMember, Boolean> exposeMembersToExtension(Supplier<List<ClusterMember>> members,
			ChannelSupport support) {
		this.parts.members = members;
		this.parts.channelSupport = support;
		return (member, known) -> {
			// Keep trying to reconnect unless the member has left, or was reaped after a
			// confirmed exit. It may be running on the other side of a partition.
			if (member.hasLeft() || (!known && member.failureConfirmed())) {
				stopReconnecting(member.name());
			}
			this.parts.extension.onMemberChanged(member, known);
		};
	}

	/** Stops the attempts to reach a failed member, unless it is a seed. */
	public void stopReconnecting(String name) {
		// The gossip layer notifies the upper layer of a failure before it records the
		// member as lost. Forget it in a later task, or it would be added again.
		this.parts.context.runtime().execute(() -> this.parts.lostMembers.forget(name));
	}

	/**
	 * Leaves the cluster. Waits for pending joins that have made this member known, then
	 * lets the layer announce its leave, and then announces the gossip-level leave.
	 * @param layerLeave sends the layer's leave message, and then runs its argument
	 * @param limit the time after which the layer stops waiting
	 * @param done called on the event loop when the other members have been notified
	 */
	public void leave(Consumer<Runnable> layerLeave, Duration limit, Runnable done) {
		this.parts.leaveAnnouncement.announce(layerLeave, limit.toNanos(), done);
	}

	/**
	 * Sends each member a direct copy of the gossip-level leave, before {@link #leave}.
	 */
	public void sendLeaveAhead() {
		this.parts.gossiper.sendDirectOnly(MessageCodec.encode(this.parts.self.beginLeave()));
	}

	/**
	 * Adds a member of a snapshot, to rejoin through it. Call it when the layer starts.
	 * @param address IP address and port, as {@code host:port}
	 */
	public void addSnapshotMember(String name, String address) {
		JoinAddress parsed = JoinAddress.parse(address, this.parts.context.config().network().seedPort());
		InetAddress ip = Addresses.literal(parsed.host());
		if (ip != null) {
			this.parts.reconnector.addSnapshotMember(name, new InetSocketAddress(ip, parsed.port()));
		}
	}

	/**
	 * Returns whether the name of a failed or left member has a pending claim from
	 * another address.
	 */
	public boolean hasPendingNameClaim(String name) {
		NodeRecord node = this.parts.table.get(name);
		return node != null && this.parts.nameClaims.isClaimed(node);
	}

	/**
	 * Stops or resumes all traffic of the member, as if its network cable were unplugged,
	 * so that it can withdraw temporarily.
	 * @param detach whether to stop the traffic
	 */
	public void setNameConflictLost(boolean detach) {
		this.parts.transport.setNameConflictLost(detach);
	}

	/**
	 * Checks over TCP whether a node uses this member's name, even while the member is
	 * detached.
	 * @param address the address of the other node
	 * @param answer called on the event loop: whether the node is alive and uses the name
	 */
	public void checkLocalNameInUseAt(InetSocketAddress address, Consumer<Boolean> answer) {
		this.parts.nameHolderCheck.checkHolder(this.parts.context.name(), address,
				(lives) -> answer.accept(lives == NameHolderCheck.Answer.YES));
	}

	/**
	 * Returns the run ID of a member. If it is unknown, returns 0 and asks the member,
	 * because an agent may have stripped it.
	 */
	public long getOrRequestRunId(String name) {
		this.parts.capabilityRepair.requestIfUnknown(name);
		NodeRecord node = this.parts.table.get(name);
		return (node != null) ? node.state().run() : 0;
	}

	/** Returns the counter of the user events that wait outside of the gossip queues. */
	public BacklogCounter eventBacklog() {
		return this.parts.context.eventBacklog();
	}

	/** Returns whether the member has found its cluster, for use on the event loop. */
	public Arrival arrival() {
		return this.parts.arrival;
	}

	/** Returns the sender of messages that are too large for a packet. */
	public Links links() {
		return this.parts.links;
	}

	/** Returns the pause detector, which is confined to the event loop. */
	public PauseDetector pauseDetector() {
		return this.parts.context.pauseDetector();
	}

}
