package io.membership.gossip.internal.table;

import java.util.HashSet;
import java.util.Set;

/**
 * The clock of one suspicion, which ends unless the suspected member refutes. It starts
 * with the longest time-out and gets shorter with every independent confirmation
 * (Lifeguard, section IV.B): a single sick accuser is believed late, an accusation that
 * many members share is believed soon.
 * <p>
 * The first accuser is known from the start and never counts as a confirmation.
 */
public final class Suspicion {

	private final int wanted;

	private final long minNanos;

	private final long maxNanos;

	private final long startNanos;

	private final Set<String> accusers = new HashSet<>();

	private int confirmations;

	private long extensionNanos;

	private long stallMark;

	private boolean freshProbeNeeded;

	private boolean proven;

	private boolean watched;

	private boolean reprieved;

	private int questions;

	public Suspicion(String from, int wanted, long minNanos, long maxNanos, long now, long stallMark) {
		this.wanted = wanted;
		this.minNanos = minNanos;
		this.maxNanos = maxNanos;
		this.startNanos = now;
		this.stallMark = stallMark;
		this.accusers.add(from);
	}

	/**
	 * Registers an accuser.
	 * @return whether it is a new confirmation and counts
	 */
	public boolean confirm(String from) {
		if (!this.accusers.add(from) || this.confirmations >= this.wanted) {
			return false;
		}
		this.confirmations++;
		return true;
	}

	/** Notes evidence that is worth all confirmations. */
	public void corroborate() {
		this.confirmations = this.wanted;
	}

	/** Notes that the local member has seen that the process has ended. */
	public void prove() {
		this.proven = true;
	}

	/**
	 * Returns whether the local member has seen that the process has ended, and another
	 * member accuses it, too.
	 * @param others the number of other present members; if the suspect is the only one,
	 * no second member can accuse it
	 */
	public boolean isProven(int others) {
		return this.proven && (this.accusers.size() > 1 || others <= 1);
	}

	/** Returns whether one member is the only accuser. */
	public boolean isOnlyOf(String name) {
		return this.accusers.size() == 1 && this.accusers.contains(name);
	}

	/** Returns once that the suspect must be watched. */
	public boolean startWatch() {
		boolean first = !this.watched;
		this.watched = true;
		return first;
	}

	/**
	 * Returns {@code true} once for each shortest time-out that the suspicion outlasts.
	 */
	public boolean needsAdvice(long now) {
		boolean due = now - this.startNanos > (this.questions + 1) * this.minNanos;
		if (due) {
			this.questions++;
		}
		return due;
	}

	public boolean hasAskedForAdvice() {
		return this.questions > 0;
	}

	/** Requires a fresh probe before the verdict. */
	public void requireFreshProbe() {
		this.freshProbeNeeded = true;
	}

	/** Returns the nanoseconds until the end; zero or negative once it is over. */
	public long remaining(long now) {
		return Formulas.remainingSuspicion(this.confirmations, this.wanted, now - this.startNanos, this.minNanos,
				this.maxNanos) + this.extensionNanos;
	}

	/**
	 * Puts the end off by the time that the local member was stalled meanwhile, in total
	 * by no more than the longest time-out.
	 * @param totalStallNanos how long the member was stalled since its start
	 * @return whether the end was put off
	 */
	public boolean extendForStalls(long totalStallNanos) {
		long stalled = totalStallNanos - this.stallMark;
		this.stallMark = totalStallNanos;
		if (stalled <= 0) {
			return false;
		}
		long extension = Math.min(stalled, this.maxNanos - this.extensionNanos);
		if (extension <= 0) {
			// a member that is stalled all the time must still come to a verdict
			return false;
		}
		this.freshProbeNeeded = true;
		this.extensionNanos += extension;
		return true;
	}

	/** Puts the end off once more by the shortest time-out, counted from now. */
	public void extendByMinimum(long now) {
		this.extensionNanos += Math.max(0, this.minNanos - remaining(now));
	}

	/**
	 * Gives a suspect that has answered the shortest time-out to refute, counted from
	 * now. Works once, so that a node which answers but never refutes has an end.
	 * @return whether the end was put off
	 */
	public boolean reprieve(long now) {
		boolean first = !this.reprieved;
		this.reprieved = true;
		if (first) {
			extendByMinimum(now);
		}
		return first;
	}

	/** Returns once, after a stall, that a fresh probe must confirm the suspicion. */
	public boolean takeFreshProbeNeeded() {
		boolean needed = this.freshProbeNeeded;
		this.freshProbeNeeded = false;
		return needed;
	}

}
