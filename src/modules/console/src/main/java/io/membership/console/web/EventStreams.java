package io.membership.console.web;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/** Shared code for event streams on all web servers. */
final class EventStreams {

	static final String TYPE = "text/event-stream";

	/** The last one makes nginx pass on each event at once. */
	static final Map<String, String> HEADERS = Map.of("Content-Type", TYPE + ";charset=UTF-8", "Cache-Control",
			"no-store", "X-Content-Type-Options", "nosniff", "X-Accel-Buffering", "no");

	private EventStreams() {
	}

	/**
	 * Returns the position after which a stream begins.
	 * @param lastEventId id of the last event that a browser knows, untrusted text
	 */
	static long position(@Nullable String lastEventId) {
		try {
			return (lastEventId != null) ? Math.max(0, Long.parseLong(lastEventId.strip())) : 0;
		}
		catch (NumberFormatException ex) {
			return 0;
		}
	}

}
