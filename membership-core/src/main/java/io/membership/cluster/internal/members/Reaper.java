package io.membership.cluster.internal.members;

import io.membership.cluster.internal.base.ClusterContext;

/**
 * Periodically removes members that failed or left long ago. Confined to the event loop.
 */
public final class Reaper {

	private final ClusterContext context;

	private final Members members;

	public Reaper(ClusterContext context, Members members) {
		this.context = context;
		this.members = members;
	}

	public void start() {
		this.context.schedule(this.context.config().members().reapInterval(), this::reapAndReschedule);
	}

	private void reapAndReschedule() {
		this.members.reapExpired();
		start();
	}

}
