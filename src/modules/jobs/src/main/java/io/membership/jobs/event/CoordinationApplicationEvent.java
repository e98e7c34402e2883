package io.membership.jobs.event;

import java.util.Optional;

import io.membership.cluster.Cluster;
import io.membership.jobs.CoordinationEvent;
import io.membership.jobs.QuorumState;
import io.membership.spring.LocalNode;
import io.membership.spring.event.MembershipEvent;

import org.springframework.context.ApplicationEvent;

/**
 * Base class for events that the local member derives from its view of the cluster. The
 * two sides of a partition therefore publish different events. Published in order and
 * sequentially, but concurrently with {@link MembershipEvent}s.
 *
 * @since 0.1.0
 */
public abstract sealed class CoordinationApplicationEvent extends ApplicationEvent
		permits QuorumLostEvent, QuorumRestoredEvent, ClusterSplitEvent, ClusterMergedEvent, OwnersChangedEvent {

	CoordinationApplicationEvent(LocalNode source) {
		super(source);
	}

	/**
	 * Returns the cluster that the event is about.
	 * @return the cluster; empty with memberlist's protocol
	 */
	public final Optional<Cluster> getCluster() {
		return node().cluster();
	}

	private LocalNode node() {
		return (LocalNode) getSource();
	}

	static CoordinationApplicationEvent of(LocalNode source, CoordinationEvent event) {
		if (event instanceof CoordinationEvent.QuorumChanged changed) {
			return (changed.status().state() == QuorumState.PRESENT) ? new QuorumRestoredEvent(source, changed.status())
					: new QuorumLostEvent(source, changed.status());
		}
		if (event instanceof CoordinationEvent.Split split) {
			return new ClusterSplitEvent(source, split.members());
		}
		if (event instanceof CoordinationEvent.CandidatesChanged changed) {
			return new OwnersChangedEvent(source, changed.candidates());
		}
		return new ClusterMergedEvent(source, ((CoordinationEvent.Merged) event).members());
	}

}
