package io.membership.campaign;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.ClusterMetrics.Gauge;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.wire.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * Serf's guarantee for user events, which also holds without direct copies and across
 * partitions: an event that one member has received reaches all that were members before
 * it, by Lamport time, unless it leaves the buffer first.
 */
final class EventRepair implements Checker {

	/** A first join may bring several members, one after the other. */
	private static final long JOINING = 5_000_000_000L;

	/** The number of the largest events that fit into the memory of the buffer. */
	private static final int BUFFERED = 200;

	/**
	 * Members that have restarted ignore earlier events and do not pass them on. The last
	 * holder and a member that lacks an event must then pick each other at random.
	 */
	private static final int EXCHANGES = 20;

	private final CampaignCluster cluster;

	/** Since when each process has the state of another member; gossip is no join. */
	private final Map<MemberRun, Long> joined = new HashMap<>();

	/** The latest Lamport time that any event had so far, by the time of its arrival. */
	private final TreeMap<Long, Long> clock = new TreeMap<>(Map.of(0L, 0L));

	EventRepair(CampaignCluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public void told(MemberRun at, SerfEvent event) {
		if (at.cluster.memberlist().metrics().messagesReceived(MessageType.PUSH_PULL) > 0) {
			this.joined.putIfAbsent(at, this.cluster.now());
		}
		// an event of a member that was alone gets a later time when it meets another one
		long latest = InternalCluster.of(at.cluster).metrics().value(Gauge.EVENT_TIME) - 1;
		this.clock.merge(this.cluster.now(), Math.max(this.clock.lastEntry().getValue(), latest), Math::max);
	}

	@Override
	public Duration longest() {
		return LONGEST.plus(this.cluster.scenario.settings().pushPull().multipliedBy(EXCHANGES));
	}

	@Override
	public @Nullable String missing() {
		// a forged Lamport time makes others old
		if (this.cluster.isForged()) {
			return null;
		}
		List<MemberRun> up = this.cluster.applications();
		for (MemberRun run : up) {
			long settled = this.joined.getOrDefault(run, this.cluster.now()) + JOINING;
			long ignored = Math.max(this.clock.floorEntry(settled).getValue(),
					this.clock.lastEntry().getValue() + 1 - BUFFERED);
			if (InternalCluster.of(run.cluster).metrics().listeners().dropped() > 0) {
				continue;
			}
			for (SentMessage event : this.cluster.ledger.sent()) {
				if (event.lamportTime > ignored && !event.received.containsKey(run)
						&& Collections.min(event.received.values()) > settled
						&& up.stream().anyMatch(event.received::containsKey)) {
					return run + " has not received " + event;
				}
			}
		}
		return null;
	}

	@Override
	public String toString() {
		return "User events have arrived";
	}

}
