package io.membership.cluster.internal.base;

import io.membership.cluster.SerfEvent;

/** Delivers events to the snapshot and to the listeners. Confined to the event loop. */
public final class EventDispatcher {

	private final ClusterSnapshot snapshot;

	private final EventCoalescing listeners;

	public EventDispatcher(ClusterSnapshot snapshot, EventCoalescing listeners) {
		this.snapshot = snapshot;
		this.listeners = listeners;
	}

	public void dispatch(SerfEvent event) {
		this.snapshot.event(event);
		this.listeners.put(event);
	}

	/**
	 * Records a query that this member received, including Serf's internal ones that no
	 * listener receives.
	 * @param time its Lamport time, unsigned
	 */
	public void queried(long time) {
		this.snapshot.query(time);
	}

}
