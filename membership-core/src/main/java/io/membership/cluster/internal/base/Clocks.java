package io.membership.cluster.internal.base;

import java.util.function.LongSupplier;

import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.internal.GossipDrop;

/**
 * Serf's three Lamport clocks. Confined to the event loop.
 *
 * @param member orders membership changes
 * @param event orders user events
 * @param query orders queries
 */
public record Clocks(LamportClock member, LamportClock event, LamportClock query) {

	/** Returns new clocks, which start at 1 as in Serf. */
	public static Clocks create(ClusterContext context) {
		ClusterMetrics metrics = context.metrics();
		LongSupplier wallClock = () -> context.runtime().wallClock().toEpochMilli();
		Runnable refused = () -> context.dropCounter().accept(GossipDrop.CLOCK_JUMP);
		Clocks clocks = new Clocks(new LamportClock(wallClock, refused), new LamportClock(wallClock, refused),
				new LamportClock(wallClock, refused));
		metrics.registerGauge(ClusterMetrics.Gauge.MEMBER_TIME, clocks.member::time);
		metrics.registerGauge(ClusterMetrics.Gauge.EVENT_TIME, clocks.event::time);
		metrics.registerGauge(ClusterMetrics.Gauge.QUERY_TIME, clocks.query::time);
		return clocks;
	}

}
