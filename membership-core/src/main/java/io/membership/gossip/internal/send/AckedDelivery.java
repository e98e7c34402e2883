package io.membership.gossip.internal.send;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;

/**
 * Sends messages over UDP to every other member and retransmits until each acknowledges.
 * Each packet starts with a ping, which members of any version answer, so the ack proves
 * that the whole packet arrived. Confined to the event loop.
 */
public final class AckedDelivery {

	/**
	 * Maximum number of unacknowledged packets, so that the acks of a large cluster do
	 * not overflow the receive buffer.
	 */
	private static final int WINDOW = 64;

	/** The retransmission interval is the probe timeout divided by this. */
	private static final int REPEATS_PER_TIMEOUT = 10;

	private final NodeContext context;

	private final MemberTable table;

	private final AckHandlers acks;

	private final Pinger pinger;

	private final PacketSender sender;

	public AckedDelivery(NodeContext context, MemberTable table, AckHandlers acks, Pinger pinger, PacketSender sender) {
		this.context = context;
		this.table = table;
		this.acks = acks;
		this.pinger = pinger;
		this.sender = sender;
	}

	/**
	 * Sends messages to all live members, including those that become known in the
	 * meantime. Sends them at least once, even if the limit is zero.
	 * @param messages the messages, which share one packet and arrive in this order
	 * @param limitNanos time after which retransmission stops
	 * @param acknowledged called when all members have acknowledged; immediately if there
	 * are no other members, and never after the limit
	 */
	public void send(List<Message> messages, long limitNanos, Runnable acknowledged) {
		new Run(messages.stream().map(MessageCodec::encode).toList(), acknowledged).start(limitNanos);
	}

	private final class Run {

		private final List<byte[]> messages;

		private final Runnable acknowledged;

		private final Set<String> reached = new HashSet<>();

		private final Deque<NodeRecord> waiting = new ArrayDeque<>();

		/** Sequence numbers of the latest packets that have no ack yet. */
		private final Set<Long> open = new HashSet<>();

		/** All sequence numbers used, since a late ack counts as well. */
		private final List<Long> used = new ArrayList<>();

		private boolean ended;

		private Run(List<byte[]> messages, Runnable acknowledged) {
			this.messages = messages;
			this.acknowledged = acknowledged;
		}

		private void start(long limitNanos) {
			next();
			if (!this.ended) {
				AckedDelivery.this.context.pauses().after(limitNanos, this::end);
				repeatLater();
			}
		}

		private void repeatLater() {
			long delay = AckedDelivery.this.context.config().probe().timeout().toNanos() / REPEATS_PER_TIMEOUT;
			AckedDelivery.this.context.pauses().after(delay, () -> {
				if (!this.ended) {
					this.open.clear();
					next();
					repeatLater();
				}
			});
		}

		private void next() {
			if (this.waiting.isEmpty() && this.open.isEmpty()) {
				this.waiting.addAll(AckedDelivery.this.table.random(AckedDelivery.this.table.size(), this::isMissing));
				if (this.waiting.isEmpty()) {
					end();
					this.acknowledged.run();
					return;
				}
			}
			while (this.open.size() < WINDOW && !this.waiting.isEmpty()) {
				NodeRecord node = this.waiting.remove();
				if (isMissing(node)) {
					send(node);
				}
			}
		}

		private boolean isMissing(NodeRecord node) {
			return node.status().isPresent() && !AckedDelivery.this.context.isSelf(node.name)
					&& !this.reached.contains(node.name);
		}

		private void send(NodeRecord node) {
			long sequence = AckedDelivery.this.acks.nextSequence();
			this.open.add(sequence);
			this.used.add(sequence);
			AckedDelivery.this.acks.register(sequence, (payload) -> {
				this.reached.add(node.name);
				this.open.remove(sequence);
				next();
			});
			List<byte[]> packet = new ArrayList<>();
			packet.add(MessageCodec.encode(AckedDelivery.this.pinger.newPing(sequence, node.name)));
			packet.addAll(this.messages);
			AckedDelivery.this.sender.sendAlone(node, packet, null);
		}

		private void end() {
			this.ended = true;
			this.used.forEach(AckedDelivery.this.acks::remove);
		}

	}

}
