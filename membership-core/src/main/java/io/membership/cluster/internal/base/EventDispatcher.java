package io.membership.cluster.internal.base;

import io.membership.cluster.SerfEvent;
import io.membership.internal.spi.Subscribers;

/**
 * Delivers events to the snapshot and to the listeners. Confined to the event loop.
 *
 * @param snapshot records the events for the next run
 * @param memberSubscribers get each change of a member, because coalescing can hide a
 * restart
 * @param coalescing passes the events on to all other listeners
 */
public record EventDispatcher(ClusterSnapshot snapshot, Subscribers<SerfEvent> memberSubscribers,
		EventCoalescing coalescing) {

	public void dispatch(SerfEvent event) {
		this.snapshot.recordEvent(event);
		if (event instanceof SerfEvent.MembersChanged) {
			this.memberSubscribers.publish(event);
		}
		this.coalescing.put(event);
	}

	/**
	 * Records a gossiped query that matches this member, including Serf's internal ones
	 * that no listener receives.
	 * @param time its Lamport time, unsigned
	 */
	public void recordQuery(long time) {
		this.snapshot.recordQuery(time);
	}

}
