package io.membership.coordination;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.SettingRules;

/**
 * Conditions for a quorum.
 *
 * @param size number of members that must be reachable, including this one; 0 to use the
 * share
 * @param share percentage of the expected members; more than this must be reachable. 50
 * means a majority or the half with the oldest member, and 0 means that a member alone is
 * enough
 * @param grace how long after the first member has stopped answering a missing quorum
 * does not count as lost, and how long a member must see one after a long pause before it
 * counts as restored. Also how long the jobs of a member that has stopped responding wait
 * after its failure
 * @param window how long the half that has lost a tie waits. A smaller side waits for as
 * long as the failed members are listed, and at least this long
 * @since 0.1.0
 */
public record QuorumConfig(int size, int share, Duration grace, Duration window) {

	/** A majority, with a grace period of ten seconds and a window of one hour. */
	public static final QuorumConfig DEFAULT = new QuorumConfig(0, 50, Duration.ofSeconds(10), Duration.ofHours(1));

	private static final int MOST = 1_000_000;

	private static final int ALL = 100;

	/** Returns a copy with another {@link #size()}. */
	public QuorumConfig withSize(int value) {
		return new QuorumConfig(value, this.share, this.grace, this.window);
	}

	/** Returns a copy with another {@link #share()}. */
	public QuorumConfig withShare(int value) {
		return new QuorumConfig(this.size, value, this.grace, this.window);
	}

	/** Returns a copy with another {@link #grace()}. */
	public QuorumConfig withGrace(Duration value) {
		return new QuorumConfig(this.size, this.share, value, this.window);
	}

	/** Returns a copy with another {@link #window()}. */
	public QuorumConfig withWindow(Duration value) {
		return new QuorumConfig(this.size, this.share, this.grace, value);
	}

	/**
	 * Checks the settings. {@link Coordination} calls this method; call it to detect
	 * invalid settings earlier.
	 * @throws ConfigException if a setting is invalid
	 */
	public void check() {
		SettingRules.between("quorum.size", this.size, 0, MOST);
		SettingRules.between("quorum.share", this.share, 0, ALL - 1);
		SettingRules.notNegative("quorum.grace", this.grace);
		SettingRules.notNegative("quorum.window", this.window);
	}

	/**
	 * Returns how many members must answer.
	 * @param expected number of members that count
	 */
	int required(int expected) {
		return (this.size > 0) ? this.size : (int) ((long) expected * this.share / ALL) + 1;
	}

	/** Whether the quorum is a simple majority, which has a tie-breaker. */
	boolean isMajority() {
		return this.size == 0 && this.share == ALL / 2;
	}

	/** Whether a member that has not met any other yet may be the whole cluster. */
	boolean allowsAlone() {
		return this.size > 0 || this.share == 0;
	}

}
