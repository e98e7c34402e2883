package io.membership.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * What applications have observed in one scenario. Remote events are left out, because
 * they travel in the same way with plain gossip.
 *
 * @param lost deliveries of user events and queries that did not happen, or not before
 * the deadline, to running members whose run the sender knew
 * @param repeated queries that a member has run again after a restart
 * @param falseFailures how often a running member was declared failed
 * @param delays the sorted delays of all deliveries in milliseconds
 */
record Outcome(long lost, long repeated, long falseFailures, List<Long> delays) {

	static final String LOSS = "lose more";

	static final String DELAY = "have a clearly worse 99th percentile";

	/** A difference that the application would not notice. */
	private static final long SLACK_MILLIS = 250;

	static Outcome of(Ledger ledger, long falseFailures) {
		long lost = 0;
		long repeated = 0;
		LongStream.Builder delays = LongStream.builder();
		for (SentMessage message : ledger.sent()) {
			if (!message.kind.isSerf()) {
				continue;
			}
			Map<MemberRun, Long> received = message.received;
			long limit = (message.kind == MessageKind.QUERY) ? message.timeout.toNanos() : Long.MAX_VALUE;
			for (MemberRun run : message.audience.stream().filter(MemberRun::isUp).toList()) {
				Long at = received.get(run);
				if (at == null || at - message.at > limit) {
					lost++;
				}
				else {
					delays.add((at - message.at) / 1_000_000);
				}
			}
			if (message.kind == MessageKind.QUERY) {
				repeated += received.size() - received.keySet().stream().map((run) -> run.node).distinct().count();
			}
		}
		return new Outcome(lost, repeated, falseFailures, delays.build().sorted().boxed().toList());
	}

	/** Returns the measures in which this outcome is worse than another one. */
	List<String> worseThan(Outcome other) {
		List<String> measures = new ArrayList<>();
		if (this.lost > other.lost) {
			measures.add(LOSS);
		}
		if (this.repeated > other.repeated) {
			measures.add("run more queries again");
		}
		if (this.falseFailures > other.falseFailures) {
			measures.add("declare more false failures");
		}
		// the same rank on both sides, so that a late delivery is not worse than none
		int rank = Math.min(this.delays.size(), other.delays.size()) * 99 / 100;
		if (delay(rank) > 2 * other.delay(rank) + SLACK_MILLIS) {
			measures.add(DELAY);
		}
		return measures;
	}

	private long delay(int rank) {
		return this.delays.isEmpty() ? 0 : this.delays.get(rank);
	}

	@Override
	public String toString() {
		return this.delays.size() + " delivered, " + this.lost + " lost, " + this.repeated + " repeated, "
				+ this.falseFailures + " false failures, 99th percentile " + delay(this.delays.size() * 99 / 100)
				+ " ms";
	}

}
