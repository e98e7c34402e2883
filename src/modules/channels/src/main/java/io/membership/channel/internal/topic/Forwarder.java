package io.membership.channel.internal.topic;

import java.io.IOException;

import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.Transfer;

/**
 * Forwards packets between two members that cannot reach each other. It drops what
 * exceeds its memory or needs a link that the receiver lacks, because the sender
 * retransmits. Confined to the event loop.
 */
final class Forwarder {

	private final Peers peers;

	private long queuedBytes;

	Forwarder(Peers peers) {
		this.peers = peers;
	}

	void forward(TopicPacket packet, ExtensionMessage encoded) {
		Peer next = this.peers.nextHop(packet.route());
		if (next == null) {
			return;
		}
		// A segment that has come on a link requests a status, and continues on a link.
		boolean onLink = packet instanceof Data data && data.segment() != null && data.ackRequested();
		if (!onLink || (!next.hasLinks && encoded.length() <= this.peers.network.maxMessageBytes())) {
			this.peers.network.send(next.address, encoded);
		}
		else if (next.hasLinks && this.queuedBytes < this.peers.memory.limit() / 10) {
			this.queuedBytes += SegmentBuffer.ENTRY_OVERHEAD_BYTES + encoded.length();
			this.peers.network.sendOnLink(next.name, next.address, new Forwarded(encoded));
		}
	}

	private final class Forwarded implements Transfer<ExtensionMessage> {

		private final ExtensionMessage message;

		Forwarded(ExtensionMessage message) {
			this.message = message;
		}

		@Override
		public ExtensionMessage message() {
			return this.message;
		}

		@Override
		public void acknowledged() {
			Forwarder.this.queuedBytes -= SegmentBuffer.ENTRY_OVERHEAD_BYTES + this.message.length();
		}

		@Override
		public void failed(IOException cause) {
			acknowledged();
		}

	}

}
