package io.membership.cluster.internal.snapshot;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A member's view of the cluster that survives a restart, in the terms of Serf's snapshot
 * file. Immutable.
 *
 * @param alive the members that were alive, with their addresses as {@code host:port}, in
 * the order in which they appeared; names are untrusted text
 * @param failed the members that had failed and may return, with their addresses
 * @param clock the latest Lamport time of the membership, unsigned; 0 if there is none
 * @param eventClock the time of the latest delivered user event, unsigned
 * @param queryClock the time of the latest delivered query, unsigned
 * @param left whether the member has left and has not joined again since
 */
public record Snapshot(Map<String, String> alive, Map<String, String> failed, long clock, long eventClock,
		long queryClock, boolean left) {

	static final String ALIVE = "alive: ";

	static final String NOT_ALIVE = "not-alive: ";

	/** A comment for Serf, which forgets failed members. */
	static final String FAILED = "#failed: ";

	static final String CLOCK = "clock: ";

	static final String EVENT_CLOCK = "event-clock: ";

	static final String QUERY_CLOCK = "query-clock: ";

	static final String LEAVE = "leave";

	/** The snapshot of a member without an earlier run. */
	public static final Snapshot EMPTY = new Snapshot(Map.of(), Map.of(), 0, 0, 0, false);

	public Snapshot {
		alive = Collections.unmodifiableMap(new LinkedHashMap<>(alive));
		failed = Collections.unmodifiableMap(new LinkedHashMap<>(failed));
	}

	/** Encodes the snapshot as the shortest equivalent file. */
	byte[] render() {
		StringBuilder text = new StringBuilder();
		this.alive.forEach((name, address) -> memberLine(text, ALIVE, name, address));
		this.failed.forEach((name, address) -> memberLine(text, FAILED, name, address));
		clockLine(text, CLOCK, this.clock);
		clockLine(text, EVENT_CLOCK, this.eventClock);
		clockLine(text, QUERY_CLOCK, this.queryClock);
		if (this.left) {
			text.append(LEAVE).append('\n');
		}
		return text.toString().getBytes(StandardCharsets.UTF_8);
	}

	static void memberLine(StringBuilder text, String prefix, String name, String address) {
		text.append(prefix).append(name).append(' ').append(address).append('\n');
	}

	static void notAliveLine(StringBuilder text, String name) {
		text.append(NOT_ALIVE).append(name).append('\n');
	}

	static void clockLine(StringBuilder text, String prefix, long time) {
		text.append(prefix).append(Long.toUnsignedString(time)).append('\n');
	}

}
