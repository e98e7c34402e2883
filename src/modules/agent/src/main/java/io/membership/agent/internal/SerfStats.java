package io.membership.agent.internal;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.internal.spi.InternalCluster;

/** The Serf statistics that {@code serf info} shows, with Serf's names and formats. */
final class SerfStats {

	private SerfStats() {
	}

	static Map<String, String> of(Cluster cluster) {
		InternalCluster member = InternalCluster.of(cluster);
		InternalCluster.Stats current = member.stats();
		Map<String, String> stats = new LinkedHashMap<>();
		stats.put("members", Integer.toString(cluster.allMembers().size()));
		stats.put("failed", Integer.toString(member.count(MemberStatus.FAILED)));
		stats.put("left", Integer.toString(member.count(MemberStatus.LEFT)));
		stats.put("health_score", Integer.toString(cluster.memberlist().healthScore()));
		stats.put("member_time", Long.toUnsignedString(current.memberTime()));
		stats.put("event_time", Long.toUnsignedString(current.eventTime()));
		stats.put("query_time", Long.toUnsignedString(current.queryTime()));
		stats.put("intent_queue", Long.toString(current.intentQueue()));
		stats.put("event_queue", Long.toString(current.eventQueue()));
		stats.put("query_queue", Long.toString(current.queryQueue()));
		stats.put("encrypted", Boolean.toString(!cluster.memberlist().keyring().isEmpty()));
		if (cluster.config().coordinates()) {
			stats.put("coordinate_resets", Long.toString(current.coordinateResets()));
		}
		return Collections.unmodifiableMap(stats);
	}

}
