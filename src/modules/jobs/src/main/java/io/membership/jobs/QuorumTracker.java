package io.membership.jobs;

/**
 * Decides whether there is a quorum from periodic observations. Has no clock.
 * <p>
 * The quorum is lost when it is missing and the grace period has passed since the first
 * member stopped answering, so that the smaller side of a partition gives up before the
 * larger one takes over. After a pause so long that peers may have declared the member
 * failed, it is lost immediately, and is restored only after the member has seen a quorum
 * for the grace period.
 */
final class QuorumTracker {

	/**
	 * One observation of the cluster.
	 *
	 * @param enough whether enough members are reachable
	 * @param undisturbed whether no member is suspected or has just stopped responding
	 * @param alone whether no other member is present
	 * @param formed whether the member has found the cluster, or has stopped waiting for
	 * it
	 * @param active whether the member is running and has not left
	 */
	record Observation(boolean enough, boolean undisturbed, boolean alone, boolean formed, boolean active) {
	}

	private final long graceNanos;

	private final long maxPauseNanos;

	private QuorumState state = QuorumState.FORMING;

	private boolean started;

	private long lastPoll;

	private boolean enough;

	/** When the current condition (quorum or no quorum) began. */
	private long since;

	/** The latest poll at which all members answered. */
	private long complete;

	private boolean woken;

	/**
	 * Creates the tracker.
	 * @param config when there is a quorum
	 * @param maxPauseNanos longest gap between polls within which peers cannot have
	 * declared this member failed
	 */
	QuorumTracker(QuorumConfig config, long maxPauseNanos) {
		this.graceNanos = config.grace().toNanos();
		this.maxPauseNanos = maxPauseNanos;
	}

	QuorumState poll(long now, Observation observation) {
		boolean seen = observation.active() && observation.enough();
		boolean slept = this.started && !observation.alone() && now - this.lastPoll > this.maxPauseNanos;
		if (slept || seen != this.enough || !this.started) {
			this.since = now;
		}
		if (!this.started || (seen && observation.undisturbed())) {
			this.complete = now;
		}
		this.started = true;
		this.lastPoll = now;
		this.enough = seen;
		this.state = next(observation, slept,
				seen ? now - this.since >= this.graceNanos : now - this.complete > this.graceNanos);
		return this.state;
	}

	/** Returns the state without the grace period. */
	QuorumState strictState() {
		return (this.state == QuorumState.PRESENT && !this.enough) ? QuorumState.LOST : this.state;
	}

	/** Returns whether the quorum was lost because this member was paused. */
	boolean wasPaused() {
		return this.woken;
	}

	private QuorumState next(Observation observation, boolean slept, boolean settled) {
		return switch (this.state) {
			case FORMING -> (this.enough && observation.formed()) ? QuorumState.PRESENT : QuorumState.FORMING;
			case PRESENT -> {
				this.woken = slept;
				yield (slept || !observation.active() || (!this.enough && settled)) ? QuorumState.LOST
						: QuorumState.PRESENT;
			}
			case LOST -> {
				this.woken |= slept;
				yield (this.enough && (!this.woken || settled)) ? QuorumState.PRESENT : QuorumState.LOST;
			}
		};
	}

}
