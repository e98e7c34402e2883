package io.membership.cluster.internal.base;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Coalesces user events whose sender allows it: within a window, only the events with the
 * latest Lamport time are delivered for each name. A flush is ordered by Lamport time,
 * whereas Serf's order is random. Has no clock and is not thread-safe, like
 * {@link MemberEventCoalescer}.
 *
 * @param <E> the events
 */
final class UserEventCoalescer<E> {

	/** Number of pending events that triggers an immediate flush. */
	static final int MAX_PENDING_EVENTS = 4096;

	private record Latest<E>(long time, List<E> events) {
	}

	private final CoalesceWindow window;

	private final Map<String, Latest<E>> latestByName = new LinkedHashMap<>();

	private int pendingCount;

	UserEventCoalescer(long periodNanos, long quiescentNanos) {
		this.window = new CoalesceWindow(periodNanos, quiescentNanos);
	}

	/**
	 * Collects an event.
	 * @param name its name
	 * @param time its Lamport time, unsigned
	 * @param event the event
	 * @param now the time in nanoseconds
	 */
	void add(String name, long time, E event, long now) {
		this.window.recordEvent(now);
		Latest<E> known = this.latestByName.get(name);
		int order = (known != null) ? Long.compareUnsigned(time, known.time()) : 1;
		if (order < 0) {
			return;
		}
		if (known == null || order > 0) {
			this.pendingCount -= (known != null) ? known.events().size() : 0;
			known = new Latest<>(time, new ArrayList<>(1));
			this.latestByName.put(name, known);
		}
		known.events().add(event);
		this.pendingCount++;
	}

	boolean hasPendingEvents() {
		return this.window.isOpen();
	}

	/** Zero or negative if a flush is due. Call only if events are pending. */
	long nanosUntilFlush(long now) {
		return (this.pendingCount >= MAX_PENDING_EVENTS) ? 0 : this.window.nanosUntilFlush(now);
	}

	/**
	 * Closes the window, even if it has not expired.
	 * @return the events to deliver, in the order of their Lamport times
	 */
	List<E> flush() {
		List<Latest<E>> ordered = new ArrayList<>(this.latestByName.values());
		ordered.sort(Comparator.comparing(Latest::time, Long::compareUnsigned));
		this.latestByName.clear();
		this.pendingCount = 0;
		this.window.close();
		return ordered.stream().flatMap((latest) -> latest.events().stream()).toList();
	}

}
