package io.membership.gossip.internal.state;

/**
 * Notices that this member accuses more others than can have failed. A member that gets
 * no answers would otherwise suspect one after the other, although it is itself cut off,
 * starved or deaf. Pure state, without a clock of its own.
 * <p>
 * Each accusation uses up a part of an allowance, and each answered probe restores a
 * part: a whole round of answered probes restores all. So the measure is a share of the
 * probes, however slowly a member probes that doubts its health.
 */
public final class SuspicionLimiter {

	/**
	 * This many accusations are always allowed, so that the members of a small cluster
	 * detect simultaneous failures at once; but no more without an answered probe between
	 * them.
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
	 * Creates a brake.
	 * @param sharePercent the percentage of the cluster that this member may accuse
	 * without an answer from the others; 100 for no brake
	 */
	public SuspicionLimiter(int sharePercent) {
		this.sharePercent = sharePercent;
	}

	/** Notes that a probe was answered. */
	public void answered(int nodes) {
		this.unansweredInARow = 0;
		this.used = Math.max(0, this.used - allowance(nodes) / Math.max(1, nodes));
		this.pulled &= isUsedUp(nodes);
		this.overruled &= this.used > 0;
	}

	/**
	 * Asks whether this member may accuse one more.
	 * @param nodes the size of the cluster
	 * @param now the time
	 * @param longestNanos how long the brake may hold: if no probe is answered in all
	 * that time, the others have failed indeed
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

	/** Returns for how many nanoseconds more this member must not accuse; 0 if it may. */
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
