package io.membership.channel.internal.topic;

import java.util.HashMap;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.StreamId;

/**
 * Knows which peers get the messages of one topic, and which of those watch for a crash
 * of a sender. Confined to the event loop.
 */
final class Receivers {

	/** Average number of receivers that watch a stream for a crash of its sender. */
	private static final int WATCHERS_PER_STREAM = 12;

	private final Peers peers;

	/** The peers that are not receivers, and whether each is present. */
	private final Map<Peer, Boolean> excluded = new HashMap<>();

	private int presentExcludedCount;

	Receivers(Peers peers) {
		this.peers = peers;
	}

	boolean contains(Peer peer) {
		return !this.excluded.containsKey(peer);
	}

	/** Records whether a peer is a receiver, after each change of its status too. */
	void update(Peer peer, boolean receiver) {
		if (Boolean.TRUE.equals(this.excluded.remove(peer))) {
			this.presentExcludedCount--;
		}
		if (!receiver && peer.status != MemberStatus.LEFT) {
			this.excluded.put(peer, peer.status.isPresent());
			this.presentExcludedCount += peer.status.isPresent() ? 1 : 0;
		}
	}

	/**
	 * Returns whether a member is one of the few receivers that watch for a crash of a
	 * stream's sender (see {@link StreamRelay}). The result depends on the local count of
	 * receivers, so members can disagree, which only costs a few more packets.
	 */
	boolean isWatcher(long member, StreamId stream) {
		long hash = ((member ^ stream.nonce()) * 0x9e3779b97f4a7c15L) >>> 32;
		return hash % Math.max(1, this.peers.presentCount() - this.presentExcludedCount) < WATCHERS_PER_STREAM;
	}

}
