package io.membership.gossip.internal.state;

/**
 * Detects that this member suspects more peers than can plausibly have failed. A member
 * that receives no responses would otherwise suspect one peer after another, although it
 * is the one that is isolated or starved. Pure state, with no clock.
 * <p>
 * Each suspicion consumes part of an allowance and each answered probe restores part of
 * it; a full round of answered probes restores all. The limit is therefore a share of the
 * probes, however slowly an unhealthy member probes.
 */
public final class SuspicionLimiter {

	/**
	 * Number of consecutive suspicions that is always allowed, so that a small cluster
	 * detects simultaneous failures immediately.
	 */
	static final int ALWAYS_ALLOWED = 3;

	private static final int ALL = 100;

	private final int sharePercent;

	private double used;

	private int unansweredInARow;

	private boolean pulled;

	private boolean overruled;

	private long until;

	/**
	 * Creates a limiter.
	 * @param sharePercent the percentage of the cluster that may be suspected without any
	 * probe being answered; 100 for no limit
	 */
	public SuspicionLimiter(int sharePercent) {
		this.sharePercent = sharePercent;
	}

	public void answered(int nodes) {
		this.unansweredInARow = 0;
		this.used = Math.max(0, this.used - allowance(nodes) / Math.max(1, nodes));
		this.pulled &= isUsedUp(nodes);
		this.overruled &= this.used > 0;
	}

	/**
	 * Returns whether this member may suspect one more peer.
	 * @param nodes the size of the cluster
	 * @param now the time
	 * @param longestNanos how long the limit may apply; if no probe is answered for that
	 * long, the peers really have failed
	 * @return whether it may
	 */
	public boolean allows(int nodes, long now, long longestNanos) {
		if (this.pulled && now - this.until >= 0) {
			this.pulled = false;
			this.overruled = true;
		}
		if (this.sharePercent >= ALL || this.overruled || !isUsedUp(nodes)) {
			this.used++;
			this.unansweredInARow++;
			return true;
		}
		if (!this.pulled) {
			this.pulled = true;
			this.until = now + longestNanos;
		}
		return false;
	}

	/** Returns the nanoseconds until suspicions are allowed again; 0 if they are. */
	public long remaining(long now) {
		return this.pulled ? Math.max(0, this.until - now) : 0;
	}

	private boolean isUsedUp(int nodes) {
		return this.unansweredInARow >= ALWAYS_ALLOWED || this.used + 1 > allowance(nodes);
	}

	private double allowance(int nodes) {
		return Math.max(ALWAYS_ALLOWED, nodes * this.sharePercent / (double) ALL);
	}

}
