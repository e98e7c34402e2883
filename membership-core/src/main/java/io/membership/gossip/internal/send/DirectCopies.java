package io.membership.gossip.internal.send;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;

import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;

/**
 * Sends each member one unacknowledged copy of the broadcasts that originate here. Gossip
 * carries the same broadcasts, so a lost or late copy only costs time. The copies are
 * paced, which bounds the bursts of a member whatever the size of the cluster. Confined
 * to the event loop.
 */
final class DirectCopies {

	/** Maximum number of packets in 100 ms. */
	private static final int MAX_PACKETS = 256;

	/**
	 * Size of the largest cluster that gets copies. In a larger one, gossip would arrive
	 * before the last paced copy.
	 */
	private static final int MAX_MEMBERS = 2 * MAX_PACKETS;

	private final NodeContext context;

	private final MemberTable table;

	private final BroadcastQueues queues;

	private final PacketSender sender;

	private final PacketBudget budget;

	/** The messages of the packet that is being sent. */
	private List<byte[]> packet = List.of();

	/** The members that have yet to receive that packet. */
	private Iterator<NodeRecord> recipients = Collections.emptyIterator();

	private boolean scheduled;

	DirectCopies(NodeContext context, MemberTable table, BroadcastQueues queues, PacketSender sender) {
		this.context = context;
		this.table = table;
		this.queues = queues;
		this.sender = sender;
		this.budget = new PacketBudget(MAX_PACKETS, context.now());
	}

	/**
	 * Sends after the current event loop task, so that related messages share packets.
	 */
	void queued() {
		if (!this.scheduled && this.queues.hasCopies()) {
			this.scheduled = true;
			this.context.runtime().execute(this::send);
		}
	}

	private void send() {
		while (this.recipients.hasNext() || this.queues.hasCopies()) {
			long delay = this.budget.delay(this.context.now());
			if (delay > 0) {
				this.context.runtime().schedule(delay, this::send);
				return;
			}
			if (this.recipients.hasNext()) {
				this.sender.sendAlone(this.recipients.next(), this.packet, null);
				this.budget.spend();
			}
			else {
				this.packet = this.sender.takeCopies();
				if (this.table.clusterSize() <= MAX_MEMBERS) {
					this.recipients = this.table.all().stream().filter(this::isRecipient).toList().iterator();
				}
			}
		}
		this.scheduled = false;
	}

	private boolean isRecipient(NodeRecord node) {
		return node.status().isPresent() && !this.context.isSelf(node.name);
	}

}
