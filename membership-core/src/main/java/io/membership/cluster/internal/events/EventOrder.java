package io.membership.cluster.internal.events;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

import io.membership.cluster.ClusterEvent;
import io.membership.cluster.ClusterMetrics;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.runtime.RateLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers user events in Lamport order. Confined to the event loop.
 * <p>
 * The clock advances only with an event, so every time has at least one event, and a time
 * without one reveals a gap. Later events are held while the missing one is awaited,
 * first from gossip and then from a push/pull, which carries recent events. If it still
 * does not arrive, the later events are delivered without it, and it may follow until it
 * is too old. An event that becomes too old before it arrives is counted as lost and
 * logged.
 */
public final class EventOrder {

	private static final Logger logger = LoggerFactory.getLogger(EventOrder.class);

	private static final Duration WARN_INTERVAL = Duration.ofMinutes(1);

	/** Number of gossip intervals between checks of the held events. */
	private static final int LOOK_INTERVALS = 3;

	/** Number of checks before the missing event is requested. */
	private static final int ASK_AFTER = 2;

	/** Number of checks before an event is delivered without the missing one. */
	private static final int GIVE_UP_AFTER = 5;

	/**
	 * The held events of one time, and the number of the last check before they arrived.
	 */
	private record Held(long since, List<ClusterEvent.User> events) {
	}

	private final ClusterContext context;

	private final Runnable ask;

	private final Consumer<ClusterEvent.User> target;

	private final RateLimit warnings = new RateLimit(WARN_INTERVAL);

	/** Events that wait for an earlier one, by their time. */
	private final NavigableMap<Long, Held> held = new TreeMap<>(Long::compareUnsigned);

	/** Skipped times whose event may still arrive. */
	private final NavigableSet<Long> missing = new TreeSet<>(Long::compareUnsigned);

	/** The first time that has been neither delivered nor skipped. */
	private long next = 1;

	private long looks;

	private boolean watching;

	public EventOrder(ClusterContext context, Runnable ask, Consumer<ClusterEvent.User> target) {
		this.context = context;
		this.ask = ask;
		this.target = target;
	}

	/** Delivers an event, immediately or after the earlier ones. */
	void arrived(ClusterEvent.User event) {
		if (Long.compareUnsigned(event.time(), this.next) < 0) {
			this.missing.remove(event.time());
			this.target.accept(event);
			return;
		}
		if (event.time() == this.next && this.held.isEmpty()) {
			this.next++;
			this.target.accept(event);
			return;
		}
		this.held.computeIfAbsent(event.time(), (time) -> new Held(this.looks, new ArrayList<>(1))).events().add(event);
		deliver();
		watch();
	}

	/** Skips the time of an event that was delivered under an earlier time. */
	void deliveredBefore(long time) {
		if (Long.compareUnsigned(time, this.next) >= 0) {
			this.held.computeIfAbsent(time, (key) -> new Held(this.looks, new ArrayList<>(0)));
			deliver();
			watch();
		}
	}

	/**
	 * Begins at a later time: this member does not expect the events before it.
	 * @param time the time, unsigned
	 */
	void startAt(long time) {
		passOver(time);
		this.missing.headSet(time).clear();
	}

	/**
	 * Counts the events before a time that have not arrived as lost.
	 * @param time the first time whose events are still accepted, unsigned
	 */
	void tooOldBefore(long time) {
		long lost = passOver(time);
		while (!this.missing.isEmpty() && Long.compareUnsigned(this.missing.first(), time) < 0) {
			this.missing.pollFirst();
			lost++;
		}
		if (lost == 0) {
			return;
		}
		this.context.metrics().add(ClusterMetrics.Counter.EVENTS_TOO_OLD, lost);
		if (this.warnings.tryAcquire(this.context.now())) {
			logger.atWarn()
				.addKeyValue("lost", this.context.metrics().count(ClusterMetrics.Counter.EVENTS_TOO_OLD))
				.log("User events did not reach this member before they were too old: {} so far. This member was cut "
						+ "off, or others publish faster than the cluster gossips. Raise membership.events.buffer to "
						+ "keep more events", this.context.metrics().count(ClusterMetrics.Counter.EVENTS_TOO_OLD));
		}
	}

	/**
	 * Delivers the events before a time, and whatever follows without a gap.
	 * @return the number of times before it that have no event
	 */
	private long passOver(long time) {
		long without = 0;
		while (Long.compareUnsigned(this.next, time) < 0) {
			Long first = this.held.isEmpty() ? null : this.held.firstKey();
			long until = (first != null && Long.compareUnsigned(first, time) < 0) ? first : time;
			without += until - this.next;
			this.next = until;
			deliver();
		}
		return without;
	}

	private void deliver() {
		Map.Entry<Long, Held> first = this.held.firstEntry();
		while (first != null && first.getKey() == this.next) {
			this.held.pollFirstEntry();
			this.next++;
			first.getValue().events().forEach(this.target);
			first = this.held.firstEntry();
		}
	}

	/** Ensures that no event is held forever. */
	private void watch() {
		if (!this.watching && !this.held.isEmpty()) {
			this.watching = true;
			this.context.after(this.context.config().memberlist().gossip().interval().multipliedBy(LOOK_INTERVALS),
					this::look);
		}
	}

	private void look() {
		this.watching = false;
		this.looks++;
		List<Long> givenUp = this.held.entrySet()
			.stream()
			.filter((entry) -> this.looks - entry.getValue().since() >= GIVE_UP_AFTER)
			.map(Map.Entry::getKey)
			.toList();
		givenUp.forEach(this::skipTo);
		if (this.held.values().stream().anyMatch((waiting) -> this.looks - waiting.since() >= ASK_AFTER)) {
			this.ask.run();
		}
		watch();
	}

	/** Delivers the events of a time although earlier ones are missing. */
	private void skipTo(long time) {
		for (long gap = this.next; Long.compareUnsigned(gap, time) < 0; gap++) {
			if (!this.held.containsKey(gap)) {
				this.missing.add(gap);
			}
		}
		passOver(time);
	}

}
