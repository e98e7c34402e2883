package io.membership.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What becomes of the calls that have no result when their member is shut down. */
class OpenCallsTests extends ClusterScenario {

	@Test
	@Verifies("shutdown-futures")
	void everyPendingCallCompletesWhenTheMemberIsShutDown() {
		form(3);
		Cluster cluster = node(0).cluster();
		// the others never get anything, so that a leave waits for its time-out
		this.simulation.network().partition(List.of(List.of(node(0).address()), List.of(node(1).address())));
		Map<String, CompletableFuture<?>> calls = new LinkedHashMap<>();
		calls.put("forceLeave", cluster.forceLeave("n1", true));
		PendingQuery query = cluster.query(QueryRequest.of("question", new byte[0]), new Answers());
		calls.put("query sent", query.sent());
		calls.put("query result", query.result());
		calls.put("keys", cluster.keys().list());
		calls.put("ping", cluster.memberlist().ping(cluster.memberlist().gossipMember("n1").orElseThrow()));
		calls.put("leave", cluster.leave());
		this.simulation.runFor(Duration.ofMillis(1));
		assertThat(calls.values()).filteredOn(CompletableFuture::isDone).hasSizeLessThan(3);
		calls.put("publish", cluster.publish("event", new byte[0], false));
		calls.put("forget", cluster.forget("n1"));
		calls.put("tags", cluster.updateTags(Map.of("a", "b")));
		calls.put("join", cluster.join(List.of("10.9.9.9:1"), false));
		finish(cluster.shutdown());
		run(1);
		assertThat(calls).allSatisfy((name, call) -> assertThat(call).as(name).isDone());
	}

	@Test
	void aCallThatWaitsForATimerFailsBecauseTheMemberIsNotRunning() {
		form(2);
		Cluster cluster = node(0).cluster();
		CompletableFuture<?> leave = cluster.leave();
		this.world.await("the leave is in progress", () -> cluster.state() == LifecycleState.LEAVING && !leave.isDone(),
				Duration.ofSeconds(1));
		finish(cluster.shutdown());
		assertThat(failure(leave)).isInstanceOf(IllegalStateException.class).hasMessage("Member 'n0' is not running");
	}

	@Test
	void everyCallAfterShutdownFails() {
		form(2);
		Cluster cluster = node(0).cluster();
		finish(cluster.shutdown());
		assertThat(List.of(cluster.leave(), cluster.forceLeave("n1", false), cluster.forget("n1"),
				cluster.publish("event", new byte[0], false), cluster.updateTags(Map.of()),
				cluster.join(List.of(), false), cluster.keys().list()))
			.allSatisfy((call) -> assertThat(call).isCompletedExceptionally());
	}

	@Test
	void aMemberThatHasLeftAcceptsNoCallAndKeepsItsTags() {
		form(2);
		Cluster cluster = node(0).cluster();
		finish(cluster.leave());
		assertThat(List.of(cluster.join(List.of(node(1).joinAddress()), false), cluster.updateTags(Map.of("a", "b")),
				cluster.publish("event", new byte[0], false),
				cluster.query(QueryRequest.of("question", new byte[0]), new Answers()).result(),
				cluster.memberlist().join(List.of(node(1).joinAddress()))))
			.allSatisfy((call) -> assertThat(failure(call)).isInstanceOf(IllegalStateException.class));
		assertThat(cluster.tags()).isEmpty();
	}

	@Test
	void aHigherLayerIsNotifiedOfTheShutdown() {
		form(1);
		List<String> heard = new ArrayList<>();
		node(0).cluster().whenShutDown(() -> heard.add("down"));
		run(1);
		assertThat(heard).isEmpty();
		finish(node(0).cluster().shutdown());
		assertThat(heard).containsExactly("down");
	}

	@Test
	void anImpossibleNameFailsOnlyItsCall() {
		form(2);
		assertThat(failure(node(0).cluster().forceLeave("x".repeat(70_000), false)))
			.isInstanceOf(IllegalArgumentException.class);
		assertThat(node(0).cluster().isActive()).isTrue();
	}

	@Test
	void callsBeyondTheLimitForOneMemberAreRefusedUntilEarlierOnesHaveEnded() {
		form(3);
		answerWithName(node(2));
		Function<String, PendingQuery> call = (member) -> node(0).cluster()
			.query(QueryRequest.of("question", new byte[0])
				.toNodes(List.of(member))
				.withTimeout(Duration.ofMillis(100)), new Answers());
		for (int i = 0; i < 2000; i++) {
			assertThat(call.apply("n1").result()).isNotDone();
		}
		assertThat(failure(call.apply("n1").result())).isInstanceOf(RejectedExecutionException.class);
		assertThat(finish(call.apply("n2").result()).answers()).hasSize(1);
		run(1);
		answerWithName(node(1));
		assertThat(finish(call.apply("n1").result()).answers()).hasSize(1);
	}

}
