package io.membership.campaign;

import java.util.List;

import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Some time after the last change nothing waits any more, and nothing holds the memory of
 * messages that are gone.
 */
final class Queues implements Checker {

	/** Memory that is free when nothing happens. */
	private static final List<MemoryBudget.Use> PASSING = List.of(MemoryBudget.Use.BROADCASTS, MemoryBudget.Use.STREAMS,
			MemoryBudget.Use.TOPIC_REORDER, MemoryBudget.Use.TOPIC_REASSEMBLY);

	private final CampaignCluster cluster;

	Queues(CampaignCluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public @Nullable String missing() {
		for (MemberRun run : this.cluster.applications()) {
			MemberlistMetrics gossip = InternalMemberlist.of(run.cluster.memberlist()).metrics();
			ClusterMetrics cluster = InternalCluster.of(run.cluster).metrics();
			long waiting = gossip.broadcastQueueDepth() + cluster.listeners().depth()
					+ gossip.listenerMetrics().depth();
			if (waiting > 0) {
				return waiting + " messages and events wait at " + run;
			}
			for (MemoryBudget.Use use : PASSING) {
				long used = InternalCluster.of(run.cluster).memory().share(use).used();
				if (used != 0) {
					return used + " bytes of " + use + " are still in use at " + run;
				}
			}
		}
		return null;
	}

	@Override
	public String toString() {
		return "Queues are empty";
	}

}
