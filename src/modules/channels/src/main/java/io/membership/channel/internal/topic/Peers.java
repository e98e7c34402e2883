package io.membership.channel.internal.topic;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.Route;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the runs of other members and sends packets to them. Failed members are
 * remembered for longer than in the member table, so that both sides can count the
 * messages that a partition has cost. Confined to the event loop.
 */
final class Peers {

	/**
	 * Number of absent runs that are remembered, in addition to one for each present run.
	 */
	private static final int MIN_RETAINED_ABSENT_PEERS = 256;

	/** The id of the local run. */
	final long localId;

	final NodeRuntime runtime;

	final TopicNetwork network;

	final MemoryBudget memory;

	final TopicMetrics metrics;

	/** The receivers of a topic that the local member does not use. */
	final Receivers everyone = new Receivers(this);

	private final long startedAtNanos;

	private final Map<Long, Peer> byId = new LinkedHashMap<>();

	/** The most recently announced run of each name. */
	private final Map<String, Peer> latestByName = new HashMap<>();

	private final List<Peer> present = new ArrayList<>();

	/** Failed and ended runs, the longest absent first. */
	private final SequencedSet<Peer> absent = new LinkedHashSet<>();

	private long lastTimestampMicros;

	Peers(long localId, NodeRuntime runtime, TopicNetwork network, MemoryBudget memory, TopicMetrics metrics) {
		this.localId = localId;
		this.runtime = runtime;
		this.network = network;
		this.memory = memory;
		this.metrics = metrics;
		this.startedAtNanos = runtime.nanoTime();
	}

	long now() {
		return this.runtime.nanoTime();
	}

	/** Returns the local clock in microseconds, strictly increasing. */
	long nextTimestampMicros() {
		this.lastTimestampMicros = Math.max(this.lastTimestampMicros + 1, (now() - this.startedAtNanos) / 1000);
		return this.lastTimestampMicros;
	}

	/** Converts a result of {@link #nextTimestampMicros()} to monotonic time. */
	long toNanoTime(long micros) {
		return this.startedAtNanos + micros * 1000;
	}

	@Nullable Peer get(long id) {
		return this.byId.get(id);
	}

	@Nullable Peer latestRunOf(String name) {
		return this.latestByName.get(name);
	}

	Collection<Peer> all() {
		return this.byId.values();
	}

	/** Finds or creates the peer for a run, and makes it the latest run of its name. */
	Peer add(String name, long runId, InetSocketAddress address) {
		Peer peer = this.byId.computeIfAbsent(Peer.idOf(name, runId), (id) -> new Peer(name, runId, address, now()));
		this.latestByName.put(name, peer);
		return peer;
	}

	void setStatus(Peer peer, MemberStatus status) {
		if (status.isPresent() && !peer.status.isPresent()) {
			this.present.add(peer);
			this.absent.remove(peer);
		}
		else if (!status.isPresent() && this.absent.add(peer)) {
			this.present.remove(peer);
		}
		peer.status = status;
		peer.statusChangedAtNanos = now();
	}

	/** Removes the longest absent run if there are too many, and returns it. */
	@Nullable Peer evictLongestAbsent() {
		if (this.absent.size() <= MIN_RETAINED_ABSENT_PEERS + this.present.size()) {
			return null;
		}
		Peer oldest = this.absent.removeFirst();
		this.byId.remove(oldest.id);
		this.latestByName.remove(oldest.name, oldest);
		return oldest;
	}

	int presentCount() {
		return this.present.size();
	}

	/** Returns a random member to forward a packet, or 0 if there is none. */
	long randomForwarder(Peer target) {
		if (this.present.size() < 2) {
			return 0;
		}
		int index = this.runtime.random().nextInt(this.present.size());
		Peer chosen = this.present.get(index);
		return ((chosen != target) ? chosen : this.present.get((index + 1) % this.present.size())).id;
	}

	/** Returns the route to a member, which is direct if the forwarder is not present. */
	Route routeTo(Peer to, long via) {
		Peer forwarder = (via != 0) ? get(via) : null;
		return new Route(this.localId, to.id, (forwarder != null && forwarder.status.isPresent()) ? via : 0);
	}

	/** Returns the size of the largest segment of a topic that fits into a datagram. */
	int datagramRoom(String topic) {
		return this.network.maxMessageBytes() - TopicPacket.MAX_HEADER_BYTES - topic.length();
	}

	@Nullable Peer nextHop(Route route) {
		return get((route.via() != 0 && route.via() != this.localId) ? route.via() : route.to());
	}

	/** Sends a datagram to the advertised address of its next hop. */
	void send(TopicPacket message) {
		Peer next = nextHop(message.route());
		if (next != null) {
			this.network.send(next.address, message.encode());
		}
	}

}
