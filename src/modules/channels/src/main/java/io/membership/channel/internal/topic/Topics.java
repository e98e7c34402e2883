package io.membership.channel.internal.topic;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.Route;
import io.membership.channel.internal.topic.TopicPacket.Status;
import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.Capabilities;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;

/**
 * Reliable, ordered, flow-controlled broadcast over datagrams and links, between the
 * members that have channels. Follows the member table, and dispatches packets to the
 * streams of the {@linkplain Topic topics}. Confined to the event loop.
 *
 * @see LocalTopic
 * @see ReceiveStream
 * @see StreamRelay
 */
public final class Topics {

	private final long localRunId;

	private final Peers peers;

	private final Forwarder forwarder;

	private final Map<String, LocalTopic> topics = new LinkedHashMap<>();

	private final Map<Topic.Kind, TopicMemory> memoryByKind = new EnumMap<>(Topic.Kind.class);

	private final Map<Long, IncomingStreams> incomingStreamsBySender = new LinkedHashMap<>();

	public Topics(String name, long localRunId, NodeRuntime runtime, TopicNetwork network, MemoryBudget memory,
			TopicMetrics metrics) {
		this.localRunId = localRunId;
		this.peers = new Peers(Peer.idOf(name, localRunId), runtime, network, memory, metrics);
		this.forwarder = new Forwarder(this.peers);
	}

	/**
	 * Opens a topic.
	 * @param name the name, the same on every member: at most 80 ASCII characters
	 * @param kind what the topic carries
	 * @param listener receives the messages of other members
	 * @throws IllegalStateException if the topic is open
	 */
	public Topic open(String name, Topic.Kind kind, Topic.Listener listener) {
		if (name.length() > TopicPacket.MAX_TOPIC_NAME_BYTES
				|| !StandardCharsets.US_ASCII.newEncoder().canEncode(name)) {
			throw new IllegalArgumentException(
					"Topic '" + name + "' must have at most " + TopicPacket.MAX_TOPIC_NAME_BYTES + " ASCII characters");
		}
		TopicMemory memory = this.memoryByKind.computeIfAbsent(kind, (_) -> new TopicMemory(this.peers.memory, kind));
		LocalTopic topic = this.topics.computeIfAbsent(name, (_) -> new LocalTopic(this.peers, name, kind, memory));
		if (topic.listener != null) {
			throw new IllegalStateException("Topic '" + name + "' is already open");
		}
		topic.listener = listener;
		this.peers.all().forEach((peer) -> topic.updatePeer(peer, false));
		return topic;
	}

	/**
	 * Runs a callback when all present members have acknowledged the messages queued on
	 * all topics.
	 */
	public void flush(Runnable acknowledged) {
		flush(List.copyOf(this.topics.values()).iterator(), acknowledged);
	}

	private void flush(Iterator<LocalTopic> remaining, Runnable acknowledged) {
		if (remaining.hasNext()) {
			remaining.next().flush(() -> flush(remaining, acknowledged));
		}
		else {
			acknowledged.run();
		}
	}

	/**
	 * Logs and counts the messages that a present member has not acknowledged when this
	 * one stops, except changes of state.
	 */
	public void reportAbandonedMessages() {
		this.topics.values().forEach(LocalTopic::reportAbandonedMessages);
	}

	/**
	 * Applies a change of another member.
	 * @param node its state. If it has no run ID, either a Go member has stripped it or a
	 * Serf agent has taken over the name. Until the run ID is known again, the member is
	 * treated as failed, so that messages are retained for it
	 */
	public void updatePeer(Capabilities node, InetSocketAddress address, MemberStatus status) {
		Peer known = this.peers.latestRunOf(node.name());
		if (node.runId() == 0 || !node.channels()) {
			if (known != null && known.status.isPresent()) {
				changePeerStatus(known, MemberStatus.FAILED);
			}
			return;
		}
		if (known != null && node.runId() > known.runId) {
			changePeerStatus(known, MemberStatus.LEFT);
		}
		else if (known != null && node.runId() < known.runId && known.status.isPresent()) {
			// Either the member has restarted with its clock set back, or this is a late
			// message that the known run will refute. Retain its messages in case it is.
			changePeerStatus(known, MemberStatus.FAILED);
		}
		if (status.isPresent() || (known != null && known.runId == node.runId())) {
			Peer peer = this.peers.add(node.name(), node.runId(), address);
			peer.address = address;
			peer.hasLinks |= node.links();
			peer.startedBeforeLocalMember = node.runId() < this.localRunId;
			changePeerStatus(peer, status);
		}
	}

	private void changePeerStatus(Peer peer, MemberStatus status) {
		if (peer.status == status) {
			this.topics.values().forEach((topic) -> topic.updatePeer(peer, false));
			return;
		}
		if (peer.status == MemberStatus.FAILED && status.isPresent()) {
			long failed = peer.statusChangedAtNanos;
			this.peers.runtime.schedule(StreamRelay.SETTLE_AFTER_PARTITION_NANOS,
					() -> forEachRelay((relay) -> relay.sendStreamEnd(peer, failed)));
		}
		this.peers.setStatus(peer, status);
		this.topics.values().forEach((topic) -> topic.updatePeer(peer, true));
		if (status != MemberStatus.ALIVE) {
			// Defer onContactLost, because it can call listeners, which must not run in
			// the middle of a change to the member table.
			this.peers.runtime.execute(() -> onContactLost(peer));
		}
	}

	private void onContactLost(Peer peer) {
		forEachRelay((relay) -> relay.onPeerStatusChanged(peer));
		streamsOf(peer.id).forEach(ReceiveStream::deliverAndAcknowledge);
		Peer evicted = this.peers.evictLongestAbsent();
		if (evicted != null) {
			evicted.status = MemberStatus.LEFT;
			this.topics.values().forEach((topic) -> topic.updatePeer(evicted, true));
			streamsOf(evicted.id).forEach(ReceiveStream::close);
			this.incomingStreamsBySender.remove(evicted.id);
		}
	}

	/**
	 * Handles a packet. One from or to an unknown run is ignored: its sender retransmits
	 * until the member tables agree.
	 * @throws WireException if it is malformed
	 */
	public void receive(ExtensionMessage packet) throws WireException {
		TopicPacket message = TopicPacket.decode(packet);
		Route route = message.route();
		Peer from = this.peers.get(route.from());
		if (from != null && route.to() == this.peers.localId) {
			from.knowsLocalRun = true;
			switch (message) {
				case Data data -> receive(from, data);
				case Status status -> receive(from, status);
			}
		}
		else if (from != null && route.via() == this.peers.localId) {
			this.forwarder.forward(message, packet);
		}
	}

	private void receive(Peer from, Data data) throws WireException {
		Peer sender = this.peers.get(data.stream().sender());
		if (sender != null) {
			this.incomingStreamsBySender
				.computeIfAbsent(sender.id, (_) -> new IncomingStreams(this.peers, this.topics::get))
				.getOrCreate(sender, data)
				.receive(from, data);
		}
	}

	private void receive(Peer from, Status status) {
		LocalTopic topic = this.topics.get(status.stream().topic());
		IncomingStreams incoming = this.incomingStreamsBySender.get(status.stream().sender());
		ReceiveStream relayed = (incoming != null) ? incoming.get(status.stream()) : null;
		SendStream stream = (topic != null) ? topic.findStream(status.stream()) : null;
		stream = (relayed != null) ? relayed.relay.outgoingStream() : stream;
		if (stream != null) {
			stream.receive(from, status);
		}
	}

	private Collection<ReceiveStream> streamsOf(long sender) {
		IncomingStreams incoming = this.incomingStreamsBySender.get(sender);
		return (incoming != null) ? incoming.all() : List.of();
	}

	private void forEachRelay(Consumer<StreamRelay> action) {
		this.incomingStreamsBySender.values()
			.forEach((streams) -> streams.all().forEach((stream) -> action.accept(stream.relay)));
	}

	/**
	 * Returns the counter of messages that wait to be sent. Any thread.
	 */
	public BacklogCounter backlog() {
		return this.peers.network.backlog();
	}

	/** Returns the address of a present member that has channels, or {@code null}. */
	public @Nullable InetSocketAddress addressOf(String member) {
		Peer peer = this.peers.latestRunOf(member);
		return (peer != null && peer.status.isPresent()) ? peer.address : null;
	}

}
