package io.membership.catalog;

import java.time.Duration;

import io.membership.internal.spi.SettingRules;
import org.jspecify.annotations.Nullable;

/**
 * Rules that turn the results of a service's checks into its status. Immutable; start
 * from {@link #DEFAULT}. The thresholds count consecutive results of one HTTP or TCP
 * check; a TTL report takes effect immediately.
 *
 * @param successes successes before a critical check is passing again. Increase it for a
 * service that responds before it can handle full load
 * @param failures failures before a check is critical. Increase it for a service that
 * occasionally misses a check; a broken instance then stays in rotation longer
 * @param deregisterAfter time after which a service with a critical check is
 * deregistered, plus up to 10%; {@code null} for never. A pause of the member counts as
 * at most a tenth of this time
 * @since 0.1.0
 */
public record CheckRules(int successes, int failures, @Nullable Duration deregisterAfter) {

	/** Each result takes effect immediately, and services are never deregistered. */
	public static final CheckRules DEFAULT = new CheckRules(1, 1, null);

	/** Validates the settings. */
	public CheckRules {
		if (successes < 1 || failures < 1) {
			throw new IllegalArgumentException("Check thresholds 'successes' and 'failures' must be positive, but are "
					+ successes + " and " + failures);
		}
		if (deregisterAfter != null
				&& (deregisterAfter.toSeconds() < 1 || deregisterAfter.compareTo(SettingRules.MAX_DURATION) > 0)) {
			throw new IllegalArgumentException("deregisterAfter must be 1 s to 10 years, but is " + deregisterAfter);
		}
	}

	/**
	 * Returns a copy with another number of successes.
	 * @param value successes before a critical check is passing again
	 * @return a copy
	 */
	public CheckRules withSuccesses(int value) {
		return new CheckRules(value, this.failures, this.deregisterAfter);
	}

	/**
	 * Returns a copy with another number of failures.
	 * @param value failures before a check is critical
	 * @return a copy
	 */
	public CheckRules withFailures(int value) {
		return new CheckRules(this.successes, value, this.deregisterAfter);
	}

	/**
	 * Returns a copy with a different deregistration delay.
	 * @param value time after which a service with a critical check is deregistered;
	 * {@code null} for never
	 * @return a copy
	 */
	public CheckRules withDeregisterAfter(@Nullable Duration value) {
		return new CheckRules(this.successes, this.failures, value);
	}

}
