package io.membership.catalog;

import java.time.Duration;

import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * A period during which a member takes services out of rotation. All members see them as
 * critical, regardless of their checks. Immutable; start from {@link #of}.
 *
 * @param reason a human-readable reason, truncated to 128 characters and visible to all
 * members
 * @param timeToLive time after which it expires, at most a year; {@code null} if it must
 * be ended explicitly
 * @since 0.1.0
 */
public record Maintenance(String reason, @Nullable Duration timeToLive) {

	private static final Duration MAX_TIME_TO_LIVE = Duration.ofDays(365);

	/** Checks the settings, and truncates the reason. */
	public Maintenance {
		if (reason.isBlank()) {
			throw new IllegalArgumentException("Maintenance needs a reason, which other members and operators see");
		}
		if (timeToLive != null
				&& (timeToLive.isNegative() || timeToLive.isZero() || timeToLive.compareTo(MAX_TIME_TO_LIVE) > 0)) {
			throw new IllegalArgumentException("The time to live of a maintenance must be positive and at most "
					+ MAX_TIME_TO_LIVE.toDays() + " days, but is " + timeToLive);
		}
		if (reason.length() > SafeText.MAX_LENGTH) {
			reason = reason.substring(0, SafeText.MAX_LENGTH - 1) + '\u2026';
		}
	}

	/**
	 * Creates a maintenance that lasts until it is ended or the process exits.
	 * @param reason a human-readable reason
	 * @return the maintenance
	 */
	public static Maintenance of(String reason) {
		return new Maintenance(reason, null);
	}

	/**
	 * Returns a copy with another time to live.
	 * @param value time after which it ends by itself; {@code null} for none
	 * @return a copy
	 */
	public Maintenance withTimeToLive(@Nullable Duration value) {
		return new Maintenance(this.reason, value);
	}

}
