package io.membership.internal.spi;

/** Figures of mailboxes, for tests of the meters that show them. */
public final class MailboxFixture {

	private MailboxFixture() {
	}

	/** Counts everything but drops, which have a reason of their own. */
	public static void countEverything(MailboxMetrics figures) {
		figures.recordMerged(1);
		figures.recordFailure();
	}

	public static void add(MailboxMetrics metrics, int depth, int dropped, int merged) {
		metrics.adjustDepth(depth);
		metrics.recordDropped(dropped);
		metrics.recordMerged(merged);
	}

}
