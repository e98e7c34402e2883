package io.membership.remedies;

import io.membership.coordination.Quorum;
import io.membership.gossip.Memberlist;
import org.jspecify.annotations.Nullable;

/**
 * Checks the health of the local member, because an unhealthy member tends to see healthy
 * peers as failed. A problem is reported until the storm delay has passed without a
 * recurrence. Confined to the event loop.
 */
final class SelfCheck {

	private final Memberlist memberlist;

	private final Quorum quorum;

	private final long delayNanos;

	private @Nullable String reason = "it has just started";

	private long last;

	SelfCheck(Memberlist memberlist, Quorum quorum, RemedyConfig config, long now) {
		this.memberlist = memberlist;
		this.quorum = quorum;
		this.delayNanos = config.brakes().stormDelay().toNanos();
		this.last = now;
	}

	/**
	 * Checks the local member.
	 * @param now the time
	 * @return the current or recent problem, or {@code null} if there is none
	 */
	@Nullable String check(long now) {
		String current = current();
		if (current != null) {
			this.reason = current;
			this.last = now;
		}
		else if (now - this.last >= this.delayNanos) {
			this.reason = null;
		}
		return this.reason;
	}

	private @Nullable String current() {
		if (this.memberlist.metrics().stalled()) {
			return "it was paused";
		}
		int worst = this.memberlist.config().probe().awarenessMaxMultiplier() - 1;
		int score = this.memberlist.healthScore();
		if (score > 0 && score * 2 >= worst) {
			return "its health score is " + score;
		}
		return this.quorum.isPresent() ? null : "it has no quorum";
	}

}
