package io.membership.agent.internal;

import java.time.Duration;
import java.util.Map;

import io.membership.cluster.Cluster;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The figures of {@code serf info}. */
class SerfStatsTests {

	@Test
	void theStatsMatchSerf() {
		SimulatedCluster four = SimulatedCluster.of(4).seed(11).start();
		four.awaitAgreement(Duration.ofMinutes(1));
		Cluster watched = four.members().get(0).cluster();
		Cluster leaving = four.members().get(3).cluster();
		leaving.leave().whenComplete((ok, failure) -> leaving.shutdown());
		four.await("the leave", () -> "1".equals(SerfStats.of(watched).get("left")), Duration.ofMinutes(1));
		four.members().get(2).crash();
		four.await("the failure", () -> "1".equals(SerfStats.of(watched).get("failed")), Duration.ofMinutes(1));
		watched.publish("deploy", new byte[0], false);
		four.advance(Duration.ofSeconds(30));
		Map<String, String> stats = SerfStats.of(watched);
		assertThat(stats.keySet()).containsExactly("members", "failed", "left", "health_score", "member_time",
				"event_time", "query_time", "intent_queue", "event_queue", "query_queue", "encrypted",
				"coordinate_resets");
		assertThat(stats).containsEntry("members", "4")
			.containsEntry("failed", "1")
			.containsEntry("left", "1")
			.containsEntry("event_time", "2")
			.containsEntry("query_time", "1")
			.containsEntry("intent_queue", "0")
			.containsEntry("event_queue", "0")
			.containsEntry("encrypted", "false");
		assertThat(Long.parseLong(stats.get("member_time")))
			.isEqualTo(InternalCluster.of(watched).metrics().value(ClusterMetrics.Gauge.MEMBER_TIME))
			.isGreaterThan(1);
	}

}
