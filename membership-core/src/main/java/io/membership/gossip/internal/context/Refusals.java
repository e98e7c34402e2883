package io.membership.gossip.internal.context;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.Addresses;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.advice.Advice;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.spi.LruMap;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts dropped inbound traffic, remembers its latest senders, and warns about peers
 * that are configured differently, since neither side would otherwise notice that they
 * ignore each other. Forged senders cause at most one log line per {@link #LOG_INTERVAL}
 * and reason. Confined to the event loop.
 */
public final class Refusals {

	static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

	static final Duration SAME_PEER_LOG_INTERVAL = Duration.ofMinutes(10);

	static final int MAX_PEERS_PER_REASON = 64;

	private static final int MAX_REPORTED_PEERS = 5;

	private static final Logger logger = LoggerFactory.getLogger(Refusals.class);

	private final MemberlistConfig config;

	private final NodeRuntime runtime;

	private final MemberlistMetrics metrics;

	private final Map<DropReason, Peers> peersByReason = new TreeMap<>((a, b) -> a.name().compareTo(b.name()));

	Refusals(MemberlistConfig config, NodeRuntime runtime, MemberlistMetrics metrics) {
		this.config = config;
		this.runtime = runtime;
		this.metrics = metrics;
	}

	/**
	 * Counts a drop, and logs its sender at a limited rate.
	 * @param reason the reason
	 * @param peer the sender, safe to display; {@code null} if there is none
	 */
	public void recordDrop(DropReason reason, @Nullable String peer) {
		this.metrics.increment(reason);
		if (peer != null) {
			rememberAndLogRefusal(reason, peer, "");
		}
	}

	/**
	 * Remembers the sender of traffic that the caller has already counted as dropped, and
	 * logs it at a limited rate.
	 * @param reason the reason
	 * @param peer the sender, safe to display
	 * @param details more about the reason, safe to display
	 */
	public void rememberAndLogRefusal(DropReason reason, String peer, String details) {
		Peers known = this.peersByReason.computeIfAbsent(reason, (name) -> new Peers());
		if (!known.recordDropAndAcquireLogPermit(peer, this.runtime.nanoTime())) {
			return;
		}
		Advice advice = RefusalAdvice.of(reason, peer, this.config);
		if (advice != null) {
			logger.warn("{}{}", advice, details.isEmpty() ? "" : " (" + details + ")");
		}
		else {
			logger.debug("Dropped traffic of {}: {}", peer, reason);
		}
	}

	/** Returns the reasons so far, each with its latest peers. */
	public List<Diagnosis.Refusal> summarizeByReason() {
		List<Diagnosis.Refusal> all = new ArrayList<>();
		this.peersByReason.forEach((reason, known) -> all
			.add(new Diagnosis.Refusal(reason.name(), this.metrics.drops(reason), known.mostRecentPeers())));
		return all;
	}

	/** Returns the latest drops of each reason, newest first. */
	public List<Drop> recentDrops() {
		List<Drop> all = new ArrayList<>();
		this.peersByReason.forEach((reason, known) -> known.lastDropNanosByPeer.entrySet()
			.stream()
			.skip(Math.max(0, known.lastDropNanosByPeer.size() - MAX_REPORTED_PEERS))
			.forEach((peer) -> all.add(new Drop(reason, peer.getKey(), peer.getValue()))));
		all.sort(Comparator.comparingLong(Drop::droppedAtNanos).reversed());
		return all;
	}

	/**
	 * The latest drop of a peer's traffic for one reason.
	 *
	 * @param reason the reason
	 * @param peer the sender, safe to display
	 * @param droppedAtNanos when it happened
	 */
	public record Drop(DropReason reason, String peer, long droppedAtNanos) {

		/** Returns whether the sender may be the node at an address. */
		public boolean isFrom(InetSocketAddress address) {
			String text = Addresses.format(address);
			return Peers.isSamePeer(this.peer, text) || this.peer.endsWith("(" + text + ")");
		}

	}

	/** The latest peers of one reason, and when each was logged. */
	private static final class Peers {

		private final Map<String, Long> lastDropNanosByPeer = new LruMap<>(MAX_PEERS_PER_REASON);

		private final Map<String, Long> lastLogNanosByPeer = new LruMap<>(MAX_PEERS_PER_REASON);

		private final RateLimit logLimit = new RateLimit(LOG_INTERVAL);

		private boolean recordDropAndAcquireLogPermit(String peer, long now) {
			this.lastDropNanosByPeer.put(peer, now);
			boolean repeated = this.lastLogNanosByPeer.entrySet()
				.stream()
				.anyMatch((line) -> now - line.getValue() < SAME_PEER_LOG_INTERVAL.toNanos()
						&& isSamePeer(peer, line.getKey()));
			if (repeated || !this.logLimit.tryAcquire(now)) {
				return false;
			}
			this.lastLogNanosByPeer.put(peer, now);
			return true;
		}

		/**
		 * A packet reveals the sender's port, but a connection does not, so a peer
		 * without a port matches any peer on its host.
		 */
		private static boolean isSamePeer(String peer, String other) {
			return peer.equals(other) || peer.equals(hostOf(other)) || other.equals(hostOf(peer));
		}

		private static String hostOf(String peer) {
			return peer.replaceFirst(":\\d+$", "").replaceAll("[\\[\\]]", "");
		}

		private List<String> mostRecentPeers() {
			List<String> latest = new ArrayList<>(this.lastDropNanosByPeer.keySet());
			Collections.reverse(latest);
			return List.copyOf(latest.subList(0, Math.min(MAX_REPORTED_PEERS, latest.size())));
		}

	}

}
