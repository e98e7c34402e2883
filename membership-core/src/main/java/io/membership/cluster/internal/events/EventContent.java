package io.membership.cluster.internal.events;

import org.jspecify.annotations.Nullable;

/**
 * User event as the application publishes it.
 *
 * @param name its name
 * @param payload its payload, not copied
 * @param coalesce whether receivers may deliver only the latest event of that name
 * @param traceParent the span in which it is published, or {@code null} for none
 */
public record EventContent(String name, byte[] payload, boolean coalesce, @Nullable String traceParent) {
	/** Returns the approximate size of the event in bytes. */
	int size() {
		return this.name.length() + this.payload.length;
	}

}
