package io.membership.campaign;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.membership.cluster.ClusterEvent;
import io.membership.cluster.ClusterMetrics.Gauge;
import io.membership.wire.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * No process receives a user event twice. After the heal, an event that one member has
 * received has reached all that were members before it, by Lamport time, and a new event
 * reaches all.
 */
final class UserEvents implements Checker {

	/** A first join may bring several members, one after the other. */
	private static final long JOINING = 5_000_000_000L;

	/**
	 * An event.
	 *
	 * @param at when a member first received it
	 * @param time its latest Lamport time
	 */
	private record Known(long at, long time) {
	}

	private final Swarm swarm;

	/** Since when each process has the state of another member; gossip is no join. */
	private final Map<Life, Long> joined = new HashMap<>();

	private final Map<Life, Set<String>> received = new HashMap<>();

	private final Map<String, Known> known = new TreeMap<>();

	/** The latest Lamport time that any event had so far, by the time of its arrival. */
	private final TreeMap<Long, Long> clock = new TreeMap<>(Map.of(0L, 0L));

	private final LastWord last;

	UserEvents(Swarm swarm) {
		this.swarm = swarm;
		this.last = new LastWord(swarm, "event",
				(life, text) -> life.cluster.publish("e", text.getBytes(StandardCharsets.UTF_8), false),
				(life, text) -> has(life, "e " + text));
	}

	@Override
	public void told(Life at, ClusterEvent event) {
		if (at.cluster.memberlist().metrics().messagesReceived(MessageType.PUSH_PULL) > 0) {
			this.joined.putIfAbsent(at, this.swarm.now());
		}
		if (event instanceof ClusterEvent.User user) {
			String text = user.name() + " " + new String(user.payload(), StandardCharsets.UTF_8);
			if (!this.received.computeIfAbsent(at, (life) -> new HashSet<>()).add(text)) {
				this.swarm.broken(at + " receives the event '" + text + "' twice");
			}
			this.known.merge(text, new Known(this.swarm.now(), user.time()),
					(before, later) -> new Known(before.at(), Math.max(before.time(), later.time())));
		}
		// an event of a member that was alone gets a later time when it has met another
		// one
		long latest = at.cluster.metrics().value(Gauge.EVENT_TIME) - 1;
		this.clock.merge(this.swarm.now(), Math.max(this.clock.lastEntry().getValue(), latest), Math::max);
	}

	@Override
	public @Nullable String missing() {
		// a forged Lamport time makes others old
		String earlier = this.swarm.isHostile() ? null : missingEarlier();
		return (earlier != null) ? earlier : this.last.missing();
	}

	private @Nullable String missingEarlier() {
		List<Life> up = this.swarm.up();
		for (Life life : up) {
			long settled = this.joined.getOrDefault(life, this.swarm.now()) + JOINING;
			long ignored = this.clock.floorEntry(settled).getValue();
			for (Map.Entry<String, Known> event : this.known.entrySet()) {
				Known about = event.getValue();
				if (about.at() > settled && about.time() > ignored && !has(life, event.getKey())
						&& up.stream().anyMatch((other) -> has(other, event.getKey()))) {
					return life + " has not received the event '" + event.getKey() + "'";
				}
			}
		}
		return null;
	}

	@Override
	public String toString() {
		return "User events have arrived";
	}

	private boolean has(Life life, String event) {
		return this.received.getOrDefault(life, Set.of()).contains(event);
	}

}
