package io.membership.cluster.internal;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Validates the W3C Trace Context traceparent header, as received from other members or
 * from the application's tracer.
 */
public final class TraceParent {

	/** Version, trace, span and flags. */
	private static final Pattern FORMAT = Pattern.compile("[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");

	private TraceParent() {
	}

	/** Returns the text, or {@code null} if it is not a valid header. */
	public static @Nullable String validOrNull(@Nullable String text) {
		return (text != null && FORMAT.matcher(text).matches()) ? text : null;
	}

}
