package io.membership.campaign;

import io.membership.channel.internal.topic.Topic;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Data from peers stays within the memory budget, and released memory is no longer
 * counted.
 */
final class Memory implements Checker {

	/** Memory of all that a member has to remember of the others, so that it is tight. */
	static final long BUDGET = 4 << 20;

	/**
	 * The minimum send buffers of two topics with one more segment each, and one largest
	 * message with the overhead of its segments: a buffer completes a message that it has
	 * begun, and retains it for a failed member.
	 */
	private static final long SEND_BUFFERS = 2 * (128 + 60) * 1024 + Topic.MAX_MESSAGE_BYTES * 5L / 4;

	private final CampaignCluster cluster;

	Memory(CampaignCluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public @Nullable String missing() {
		for (MemberRun run : this.cluster.applications()) {
			for (MemoryBudget.Use use : MemoryBudget.Use.values()) {
				MemoryBudget.Share share = InternalCluster.of(run.cluster).memory().share(use);
				long limit = Math.max(share.limit(), (use == MemoryBudget.Use.TOPIC_SEND) ? SEND_BUFFERS : 0);
				if (share.used() < 0 || share.used() > limit) {
					return run + " uses " + share.used() + " of " + limit + " bytes for " + use;
				}
			}
		}
		return null;
	}

	@Override
	public String toString() {
		return "Memory is within its limits";
	}

}
