package io.membership.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Operations of a member that is not running fail through their futures. */
class NotRunningTests extends ClusterScenario {

	@Test
	void everyOperationFailsThroughItsFutureBeforeStartup() {
		Cluster cluster = InternalCluster.create(ClusterConfig.of(MemberlistConfig.lan("n0")),
				InternalSimulation.of(this.simulation).transportFactory());
		assertThat(operations(cluster))
			.allSatisfy((future) -> assertThat(failure(future)).isInstanceOf(IllegalStateException.class)
				.hasMessage("Member 'n0' is not running"));
	}

	@Test
	void everyOperationFailsThroughItsFutureAfterShutdown() {
		form(1);
		finish(node(0).cluster().shutdown());
		assertThat(operations(node(0).cluster()))
			.allSatisfy((future) -> assertThat(failure(future)).isInstanceOf(IllegalStateException.class));
	}

	@Test
	void aMemberThatHasLostItsNameReportsTheConflictUntilItIsShutDown() {
		form(3);
		SimulatedMember replacement = start("n2", (config) -> config);
		Cluster cluster = replacement.cluster();
		finish(replacement.join(node(0)));
		awaitAsserted(() -> assertThat(cluster.state()).isEqualTo(LifecycleState.NAME_LOST), 60);
		assertThat(operationsExceptLeave(cluster))
			.allSatisfy((future) -> assertThat(failure(future)).isInstanceOf(IllegalStateException.class)
				.hasMessageContainingAll("Member 'n2'", "name conflict", "membership.node-name"));
		finish(cluster.shutdown());
		assertThat(failure(cluster.publish("deploy", bytes("v1"), false))).hasMessage("Member 'n2' is not running");
	}

	@Test
	void aQueryThatIsNotSentCallsNoListener() {
		form(1);
		finish(node(0).cluster().shutdown());
		Answers answers = new Answers();
		PendingQuery query = node(0).cluster().query(QueryRequest.of("load", bytes("")), answers);
		assertThat(failure(query.sent())).isInstanceOf(IllegalStateException.class);
		query.cancel();
		assertThat(answers.closed).isFalse();
	}

	private List<CompletableFuture<?>> operations(Cluster cluster) {
		List<CompletableFuture<?>> operations = new ArrayList<>(operationsExceptLeave(cluster));
		operations.add(cluster.leave());
		return operations;
	}

	private List<CompletableFuture<?>> operationsExceptLeave(Cluster cluster) {
		return List.of(cluster.join(List.of("10.0.0.1:7946"), true), cluster.updateTags(Map.of("role", "web")),
				cluster.publish("deploy", bytes("v1"), false), cluster.forceLeave("n1", false), cluster.forget("n1"),
				cluster.query(QueryRequest.of("load", bytes("")), new Answers()).result(), cluster.keys().list());
	}

}
