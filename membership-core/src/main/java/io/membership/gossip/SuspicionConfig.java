package io.membership.gossip;

import io.membership.internal.SettingRules;

/**
 * Time that a suspected member has to refute before it counts as failed.
 *
 * @param multiplier multiplier for the minimum suspicion timeout, which is multiplier *
 * max(1, log10(n)) * {@link ProbeConfig#interval()} for n members. Raise it to give
 * members more time to refute after a pause or packet loss; real failures then take
 * longer to detect
 * @param maxTimeoutMultiplier ratio of the maximum suspicion timeout, which applies until
 * another member confirms the suspicion, to the minimum. Raise it to protect against a
 * single member with a bad link; a failure that few members can see then takes longer to
 * detect
 * @param stallGuard whether the member postpones suspecting peers after a local pause,
 * caused for example by garbage collection or CPU limits. Also enables the additional
 * probes during a suspicion. Set it to false only to compare with memberlist
 * @param accusationShare percentage of the cluster that the member can suspect (at least
 * three members) before it assumes a local fault. It then suspects no more peers until
 * they respond again or the maximum suspicion timeout expires. Raise it if many members
 * fail together; 100 disables the limit, as does setting {@link #stallGuard()} to false
 * @since 0.1.0
 */
public record SuspicionConfig(int multiplier, int maxTimeoutMultiplier, boolean stallGuard, int accusationShare) {

	static final SuspicionConfig DEFAULT = new SuspicionConfig(4, 6, true, 10);

	/** Returns a copy with another {@link #multiplier()}. */
	public SuspicionConfig withMultiplier(int value) {
		return new SuspicionConfig(value, this.maxTimeoutMultiplier, this.stallGuard, this.accusationShare);
	}

	/** Returns a copy with another {@link #maxTimeoutMultiplier()}. */
	public SuspicionConfig withMaxTimeoutMultiplier(int value) {
		return new SuspicionConfig(this.multiplier, value, this.stallGuard, this.accusationShare);
	}

	/** Returns a copy with another {@link #stallGuard()}. */
	public SuspicionConfig withStallGuard(boolean value) {
		return new SuspicionConfig(this.multiplier, this.maxTimeoutMultiplier, value, this.accusationShare);
	}

	/** Returns a copy with another {@link #accusationShare()}. */
	public SuspicionConfig withAccusationShare(int value) {
		return new SuspicionConfig(this.multiplier, this.maxTimeoutMultiplier, this.stallGuard, value);
	}

	/** Checks the settings. */
	void check() {
		SettingRules.between("suspicion.multiplier", this.multiplier, 1, 100);
		SettingRules.between("suspicion.max-timeout-multiplier", this.maxTimeoutMultiplier, 1, 100);
		SettingRules.between("SuspicionConfig.accusationShare", this.accusationShare, 1, 100);
	}

}
