package io.membership.gossip.internal.state;

import io.membership.gossip.internal.context.GossipCounters;

/**
 * Lifeguard's local health score (section IV.A of the paper). It rises on signs of local
 * slowness (an unanswered probe, a missing nack, a suspicion that had to be refuted) and
 * falls with every answered probe. Probing slows down in proportion.
 */
public final class Awareness {

	private final int max;

	private final GossipCounters metrics;

	private int score;

	public Awareness(int max, GossipCounters metrics) {
		this.max = max;
		this.metrics = metrics;
	}

	public void apply(int delta) {
		this.score = Math.max(0, Math.min(this.max - 1, this.score + delta));
		this.metrics.healthScore(this.score);
	}

	/** Sets the worst score, because this member is known to be unhealthy. */
	public void toWorst() {
		apply(this.max);
	}

	int score() {
		return this.score;
	}

	public long scale(long nanos) {
		return nanos * (this.score + 1);
	}

}
