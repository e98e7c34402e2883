package io.membership.console.internal.web;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/** Server-sent event details shared by the servlet and WebFlux filters. */
final class EventStreams {

	/** The path of the stream below that of the console. */
	static final String PATH = "/events";

	static final String MEDIA_TYPE = "text/event-stream";

	/** {@code X-Accel-Buffering} disables response buffering in nginx. */
	static final Map<String, String> RESPONSE_HEADERS = Map.of("Content-Type", MEDIA_TYPE + ";charset=UTF-8",
			"Cache-Control", "no-store", "X-Content-Type-Options", "nosniff", "X-Accel-Buffering", "no");

	private EventStreams() {
	}

	/**
	 * Returns the position after which a stream begins.
	 * @param lastEventId the {@code Last-Event-ID} header (untrusted)
	 */
	static long parseLastEventId(@Nullable String lastEventId) {
		try {
			return (lastEventId != null) ? Math.max(0, Long.parseLong(lastEventId.strip())) : 0;
		}
		catch (NumberFormatException ex) {
			return 0;
		}
	}

}
