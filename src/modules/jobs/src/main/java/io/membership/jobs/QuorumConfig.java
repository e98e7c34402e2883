package io.membership.jobs;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.internal.spi.SettingRules;

/**
 * Conditions under which a member runs jobs and owns keys.
 *
 * @param size number of members that must be reachable, including this one. With 1, each
 * side of a partition runs every job; with a majority, at most one side does
 * @param grace how long a member waits before it acts on a lack of contact: before it
 * takes over the jobs of a member that has stopped responding, before it gives up its
 * quorum, and before it resumes after it has lost its quorum
 * @since 0.1.0
 */
public record QuorumConfig(int size, Duration grace) {

	/** A single member is enough, and the grace period is ten seconds. */
	public static final QuorumConfig DEFAULT = new QuorumConfig(1, Duration.ofSeconds(10));

	private static final int MAX_SIZE = 1_000_000;

	/**
	 * Validates the settings.
	 * @throws ConfigException if a setting is invalid
	 */
	public QuorumConfig {
		SettingRules.requireBetween("quorum.size", size, 1, MAX_SIZE);
		SettingRules.requireNotNegative("quorum.grace", grace);
	}

	/** Returns a copy with another {@link #size()}. */
	public QuorumConfig withSize(int value) {
		return new QuorumConfig(value, this.grace);
	}

}
