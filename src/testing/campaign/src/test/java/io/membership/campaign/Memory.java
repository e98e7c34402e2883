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
	 * What the topics of a kind can send beyond their share: a window with one more
	 * segment, and one largest message with the overhead of its segments, because an
	 * empty queue accepts any message.
	 */
	private static final long SEND_OVERDRAFT = (128 + 60) * 1024 + Topic.MAX_MESSAGE_BYTES * 5L / 4;

	private final CampaignCluster cluster;

	Memory(CampaignCluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public @Nullable String missing() {
		for (MemberRun run : this.cluster.applications()) {
			for (MemoryBudget.Use use : MemoryBudget.Use.values()) {
				MemoryBudget.Share share = InternalCluster.of(run.cluster).memory().share(use);
				boolean sending = use == MemoryBudget.Use.TOPIC_STATES || use == MemoryBudget.Use.TOPIC_EVENTS;
				long limit = share.limit() + (sending ? SEND_OVERDRAFT : 0);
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
