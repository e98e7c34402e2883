package io.membership.gossip.internal.send;

import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;

/**
 * Sends each member one unacknowledged copy of the broadcasts that originate here. Gossip
 * carries the same broadcasts, so a lost or late copy only costs time. The copies are
 * paced, which bounds the bursts of a member whatever the size of the cluster. Confined
 * to the event loop.
 */
final class DirectCopies {

	/** Maximum number of packets in one {@link #PERIOD_NANOS}. */
	static final int MAX_PACKETS = 256;

	private static final long PERIOD_NANOS = Duration.ofMillis(100).toNanos();

	private final NodeContext context;

	private final MemberTable table;

	private final BroadcastQueues queues;

	private final PacketSender sender;

	/** The messages of the packet that is being sent. */
	private List<byte[]> packet = List.of();

	/** The members that have yet to receive that packet. */
	private Iterator<NodeRecord> recipients = Collections.emptyIterator();

	private long periodEnd;

	private int budget;

	private boolean scheduled;

	DirectCopies(NodeContext context, MemberTable table, BroadcastQueues queues, PacketSender sender) {
		this.context = context;
		this.table = table;
		this.queues = queues;
		this.sender = sender;
		this.periodEnd = context.now();
	}

	/**
	 * Sends after everything else of this turn, so that related messages share packets.
	 */
	void queued() {
		if (!this.scheduled && this.queues.hasCopies()) {
			this.scheduled = true;
			this.context.runtime().execute(this::send);
		}
	}

	private void send() {
		long now = this.context.now();
		if (now - this.periodEnd >= 0) {
			this.periodEnd = now + PERIOD_NANOS;
			this.budget = MAX_PACKETS;
		}
		while (this.recipients.hasNext() || this.queues.hasCopies()) {
			if (this.budget == 0) {
				this.context.runtime().schedule(this.periodEnd - now, this::send);
				return;
			}
			if (this.recipients.hasNext()) {
				this.sender.sendAlone(this.recipients.next(), this.packet, null);
				this.budget--;
			}
			else {
				this.packet = this.sender.takeCopies();
				this.recipients = this.table.all().stream().filter(this::isRecipient).toList().iterator();
			}
		}
		this.scheduled = false;
	}

	private boolean isRecipient(NodeRecord node) {
		return node.status().isPresent() && !this.context.isSelf(node.name);
	}

}
