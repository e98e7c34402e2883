package io.membership.remedies;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.SettingRules;

/**
 * Settings of {@link Remedies}. Use the same settings on all members.
 *
 * @param dryRun whether steps are only reported
 * @param isolateAfter how long a member must be unhealthy before it is isolated
 * @param recoverAfter how long a member must be unhealthy before it is recovered
 * @param undoAfter how long a member must be healthy before the steps are undone
 * @param stepTimeout how long a step may take
 * @param attempts the number of recovery attempts before giving up
 * @param brakes the safety limits
 * @since 0.1.0
 */
public record RemedyConfig(boolean dryRun, Duration isolateAfter, Duration recoverAfter, Duration undoAfter,
		Duration stepTimeout, int attempts, Brakes brakes) {

	/** A dry run with the default safety limits. */
	public static final RemedyConfig DEFAULT = new RemedyConfig(true, Duration.ofMinutes(1), Duration.ofMinutes(2),
			Duration.ofMinutes(1), Duration.ofMinutes(1), 3, Brakes.DEFAULT);

	private static final int MAX_ATTEMPTS = 100;

	/** Time allowed for the result of a step to reach other members. */
	private static final Duration MARGIN = Duration.ofSeconds(15);

	/** Returns a copy with another {@link #dryRun()}. */
	public RemedyConfig withDryRun(boolean value) {
		return new RemedyConfig(value, this.isolateAfter, this.recoverAfter, this.undoAfter, this.stepTimeout,
				this.attempts, this.brakes);
	}

	/** Returns a copy with another {@link #attempts()}. */
	public RemedyConfig withAttempts(int value) {
		return new RemedyConfig(this.dryRun, this.isolateAfter, this.recoverAfter, this.undoAfter, this.stepTimeout,
				value, this.brakes);
	}

	/** Returns a copy with other {@link #brakes()}. */
	public RemedyConfig withBrakes(Brakes value) {
		return new RemedyConfig(this.dryRun, this.isolateAfter, this.recoverAfter, this.undoAfter, this.stepTimeout,
				this.attempts, value);
	}

	/**
	 * Validates the settings. {@link Remedies} does so too; call this method to fail
	 * earlier.
	 * @throws ConfigException if a setting is invalid
	 */
	public void check() {
		SettingRules.positive("remedies.isolate-after", this.isolateAfter);
		SettingRules.positive("remedies.recover-after", this.recoverAfter);
		SettingRules.positive("remedies.undo-after", this.undoAfter);
		SettingRules.positive("remedies.step-timeout", this.stepTimeout);
		SettingRules.between("remedies.attempts", this.attempts, 1, MAX_ATTEMPTS);
		this.brakes.check();
	}

	/**
	 * Returns the time after which a step without a reported result is considered lost.
	 */
	Duration longestStep() {
		return this.stepTimeout.plus(MARGIN);
	}

	/**
	 * Returns the back-off after an attempt, which doubles with each attempt.
	 * @param done number of attempts so far
	 */
	Duration backOff(int done) {
		Duration delay = this.brakes.backOff();
		for (int i = 1; i < done && delay.compareTo(this.brakes.maxBackOff()) < 0; i++) {
			delay = delay.multipliedBy(2);
		}
		return (delay.compareTo(this.brakes.maxBackOff()) < 0) ? delay : this.brakes.maxBackOff();
	}

	/**
	 * Safety limits that keep remedies from turning a fault into an outage.
	 *
	 * @param maxUnhealthy the percentage of members (excluding those that left) that may
	 * be unhealthy or suspected before remediation is suspended; one unhealthy member is
	 * always allowed
	 * @param atOnce the maximum number of members remediated concurrently
	 * @param burst the number of steps allowed without delay
	 * @param refill the interval at which one more step is allowed
	 * @param backOff the time a member has to become healthy after a recovery attempt;
	 * doubles with each attempt
	 * @param maxBackOff the maximum back-off; the attempt count of a member is reset
	 * after it has been healthy for this long
	 * @param stormDelay how long remediation stays suspended after too many members were
	 * unhealthy or the local member failed its self-check
	 */
	public record Brakes(int maxUnhealthy, int atOnce, int burst, Duration refill, Duration backOff,
			Duration maxBackOff, Duration stormDelay) {

		/**
		 * At most 30% unhealthy, one member at a time, a burst of four steps refilled
		 * every five minutes, a back-off from five minutes to one hour, and a storm delay
		 * of five minutes.
		 */
		public static final Brakes DEFAULT = new Brakes(30, 1, 4, Duration.ofMinutes(5), Duration.ofMinutes(5),
				Duration.ofHours(1), Duration.ofMinutes(5));

		private static final int ALL = 100;

		private static final int MAX_COUNT = 1000;

		void check() {
			SettingRules.between("remedies.brakes.max-unhealthy", this.maxUnhealthy, 0, ALL);
			SettingRules.between("remedies.brakes.at-once", this.atOnce, 1, MAX_COUNT);
			SettingRules.between("remedies.brakes.burst", this.burst, 1, MAX_COUNT);
			SettingRules.positive("remedies.brakes.refill", this.refill);
			SettingRules.positive("remedies.brakes.back-off", this.backOff);
			SettingRules.positive("remedies.brakes.max-back-off", this.maxBackOff);
			SettingRules.notNegative("remedies.brakes.storm-delay", this.stormDelay);
		}

		/** Returns how many members may be unhealthy. */
		int allowed(int members) {
			return Math.max(1, (int) ((long) members * this.maxUnhealthy / ALL));
		}

	}

}
