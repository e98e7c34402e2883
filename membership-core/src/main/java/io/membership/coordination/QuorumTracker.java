package io.membership.coordination;

/**
 * Decides whether there is a quorum from periodic observations. Has no clock.
 * <p>
 * The quorum is lost when it has been missing for the grace period. After a pause so long
 * that peers may have declared the member failed, it is lost immediately, and is restored
 * only after the member has seen a quorum for the grace period.
 */
final class QuorumTracker {

	/**
	 * One observation of the cluster.
	 * 
	 * @param answering number of members that are alive and not suspected
	 * @param expected number of members that have not left
	 * @param formed whether the member may know the whole cluster: it has seen other
	 * members, or has no seeds
	 * @param takesPart whether the member is running and has not left
	 * @param doubts whether the member assumes that a local fault causes missing
	 * responses
	 */
	record Sight(int answering, int expected, boolean formed, boolean takesPart, boolean doubts) {
	}

	private final QuorumConfig config;

	private final long graceNanos;

	private final long patienceNanos;

	private QuorumState state = QuorumState.FORMING;

	private boolean started;

	private long lastLook;

	private boolean enough;

	/** When the current condition (quorum or no quorum) began. */
	private long since;

	private boolean woken;

	/**
	 * Creates the tracker.
	 * @param config when there is a quorum
	 * @param patienceNanos longest gap between polls within which peers cannot have
	 * declared this member failed
	 */
	QuorumTracker(QuorumConfig config, long patienceNanos) {
		this.config = config;
		this.graceNanos = config.grace().toNanos();
		this.patienceNanos = patienceNanos;
	}

	QuorumStatus look(long now, Sight sight) {
		int required = this.config.required(sight.expected());
		boolean seen = sight.takesPart() && !sight.doubts() && sight.answering() >= required;
		boolean slept = this.started && now - this.lastLook > this.patienceNanos;
		if (slept || seen != this.enough || !this.started) {
			this.since = now;
		}
		this.started = true;
		this.lastLook = now;
		this.enough = seen;
		this.state = next(sight, slept, now - this.since >= this.graceNanos);
		return new QuorumStatus(this.state, sight.answering(), required, sight.expected());
	}

	private QuorumState next(Sight sight, boolean slept, boolean settled) {
		return switch (this.state) {
			case FORMING -> (this.enough && (sight.formed() || this.config.allowsAlone())) ? QuorumState.PRESENT
					: QuorumState.FORMING;
			case PRESENT -> {
				this.woken = slept;
				yield (slept || !sight.takesPart() || (!this.enough && settled)) ? QuorumState.LOST
						: QuorumState.PRESENT;
			}
			case LOST -> {
				this.woken |= slept;
				yield (this.enough && (!this.woken || settled)) ? QuorumState.PRESENT : QuorumState.LOST;
			}
		};
	}

}
