package io.membership.spring.event;

import io.membership.cluster.Cluster;

import org.springframework.context.ApplicationEvent;

/**
 * Base class of events other than membership changes in a cluster that speaks Serf's
 * protocol. They are published in the same order, on the same thread and at the same time
 * as a {@link MembershipEvent}.
 *
 * @since 0.1.0
 */
public abstract sealed class ClusterApplicationEvent extends ApplicationEvent
		permits UserEvent, QueryEvent, NameConflictEvent {

	ClusterApplicationEvent(Cluster source) {
		super(source);
	}

	/**
	 * Returns the local member that published this event.
	 * @return the cluster
	 */
	public final Cluster getCluster() {
		return (Cluster) getSource();
	}

}
