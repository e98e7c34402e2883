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
		Map<String, String> stats = new LinkedHashMap<>();
		stats.put("members", Integer.toString(cluster.allMembers().size()));
		stats.put("failed", Integer.toString(member.count(MemberStatus.FAILED)));
		stats.put("left", Integer.toString(member.count(MemberStatus.LEFT)));
		stats.put("health_score", Integer.toString(cluster.memberlist().healthScore()));
		stats.put("member_time", Long.toUnsignedString(member.stat("member_time")));
		stats.put("event_time", Long.toUnsignedString(member.stat("event_time")));
		stats.put("query_time", Long.toUnsignedString(member.stat("query_time")));
		stats.put("intent_queue", Long.toString(member.stat("intent_queue")));
		stats.put("event_queue", Long.toString(member.stat("event_queue")));
		stats.put("query_queue", Long.toString(member.stat("query_queue")));
		stats.put("encrypted", Boolean.toString(!cluster.memberlist().keyring().isEmpty()));
		if (cluster.config().coordinates()) {
			stats.put("coordinate_resets", Long.toString(member.stat("coordinate_resets")));
		}
		return Collections.unmodifiableMap(stats);
	}

}
