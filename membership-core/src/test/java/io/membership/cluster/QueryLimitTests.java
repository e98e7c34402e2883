package io.membership.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;

import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Allocations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Queries and calls that a member cannot carry are rejected immediately. */
class QueryLimitTests extends ClusterScenario {

	@Test
	void eachQueryOfABurstIsCompleteOrRejectedImmediately() {
		assertThatEachQueryIsCompleteOrRejected(3, 1, 850);
	}

	@ParameterizedTest
	@CsvSource({ "3, 0", "6, 850" })
	@Tag("ci")
	void eachQueryOfConcurrentBurstsIsCompleteOrRejectedImmediately(int members, int size) {
		assertThatEachQueryIsCompleteOrRejected(members, members, size);
	}

	private void assertThatEachQueryIsCompleteOrRejected(int members, int senders, int size) {
		form(members, (config) -> config, QueryLimitTests::withSmallHeap);
		this.nodes.forEach(ClusterScenario::answerWithName);
		QueryRequest request = QueryRequest.of("load", new byte[size]);
		for (int round = 0; round < 2; round++) {
			List<CompletableFuture<QueryResult>> accepted = new ArrayList<>();
			this.nodes.subList(0, senders).forEach((node) -> accepted.addAll(sendAccepted(node, request, 1000)));
			run(5);
			assertThat(accepted).hasSizeGreaterThan(50 * senders)
				.filteredOn((result) -> result.join().answers().size() < members)
				.size()
				.isZero();
		}
	}

	@Test
	@Tag("ci")
	void queriesThatGossipDeliversFirstDoNotOverflowTheDirectCopies() {
		form(4, (config) -> config, (gossip) -> gossip.withLimits((limits) -> limits.withMemory(4 << 20)));
		this.nodes.forEach(ClusterScenario::answerWithName);
		List<CompletableFuture<QueryResult>> accepted = new ArrayList<>();
		for (int round = 0; round < 100; round++) {
			accepted.addAll(sendAccepted(node(0), QueryRequest.of("load", new byte[30]), 30));
			this.world.advance(Duration.ofMillis(10));
		}
		run(10);
		assertThat(accepted).hasSizeGreaterThan(500)
			.filteredOn((result) -> result.join().answers().size() < 4)
			.size()
			.isZero();
	}

	@Test
	void aBurstDoesNotMakeTheDelayedQueryOfAnotherMemberTooOld() {
		form(3);
		this.nodes.forEach(ClusterScenario::answerWithName);
		QueryRequest request = QueryRequest.of("load", new byte[1]);
		Duration delay = Duration.ofMillis(95);
		this.simulation.network().outbound(node(0).address(), LinkConditions.GOOD.withLatency(delay, delay));
		CompletableFuture<QueryResult> delayed = sendAccepted(node(0), request, 1).get(0);
		this.world.advance(Duration.ofMillis(1));
		this.simulation.network().outbound(node(0).address(), null);
		for (int round = 0; round < 20; round++) {
			sendAccepted(node(1), request, 100);
			this.world.advance(Duration.ofMillis(4));
		}
		assertThat(finish(delayed).answers()).hasSize(3);
	}

	@Test
	void aQueryThatOnlyWaitsForAnswersDoesNotHoldUpOthers() {
		form(3);
		QueryRequest request = QueryRequest.of("load", new byte[0]).withTimeout(Duration.ofMinutes(1));
		for (int round = 0; round < 3; round++) {
			assertThat(sendAccepted(node(0), request, 200)).hasSize(200);
			run(3);
		}
	}

	@Test
	void aQueryThatIsCanceledWhileItWaitsIsNotSent() {
		form(2);
		sendAccepted(node(0), QueryRequest.of("load", new byte[0]), 200);
		node(0).cluster().query(QueryRequest.of("canceled", new byte[0]), new Answers()).cancel();
		run(10);
		assertThat(queries(node(1))).hasSize(200).containsOnly("load");
		assertThat(sendAccepted(node(0), QueryRequest.of("load", new byte[0]), 1000)).hasSize(512);
	}

	@Test
	void theMemoryGaugeShowsAFullQueueOfRelayedQueries() {
		form(2, (config) -> config, (gossip) -> gossip.withLimits((limits) -> limits.withMemory(4 << 20)));
		for (int i = 0; i < 30; i++) {
			node(0).cluster()
				.memberlist()
				.sendReliable(node(1).address(), SerfCodec.encode(new SerfMessage.Query(1, i, null, 0, "agent",
						List.of(), 0, 0, Duration.ofSeconds(9).toNanos(), "load", new byte[900])));
		}
		MemberlistMetrics metrics = InternalMemberlist.of(node(1).memberlist()).metrics();
		this.world.await("the gauge rises", () -> metrics.memoryUsage() > 0.7, Duration.ofSeconds(1));
		run(20);
		assertThat(metrics.memoryUsage()).isLessThan(0.1);
	}

	@Test
	void aBurstLeavesRoomForTheQueriesOfTheProtocol() {
		form(3);
		sendAccepted(node(0), QueryRequest.of("load", new byte[0]), 1000);
		assertThat(sendAccepted(node(0), QueryRequest.of("_serf_ping", new byte[0]), 1)).hasSize(1);
	}

	@Test
	void openCallsAreLimitedInBytesAndOneMemberCannotTakeAll() {
		form(3, (config) -> config, QueryLimitTests::withSmallHeap);
		this.world.partition(this.nodes.stream().map(List::of).toList());
		QueryRequest request = QueryRequest.of("load", new byte[900_000]).withTimeout(Duration.ofMillis(100));
		for (int round = 0; round < 2; round++) {
			assertThat(sendAccepted(node(0), request.toNodes(List.of("n1")), 20)).hasSize(13);
			assertThat(sendAccepted(node(0), request.toNodes(List.of("n2")), 20)).hasSize(5);
			this.world.advance(Duration.ofMillis(200));
		}
	}

	@Test
	@Tag("ci")
	void anOversizedRequestOrAnswerIsRefusedWithoutBeingCopied() {
		form(2);
		List<ReceivedQuery> received = new ArrayList<>();
		node(1).onQuery(received::add);
		PendingQuery call = node(0).cluster()
			.query(QueryRequest.of("load", new byte[0]).toNodes(List.of("n1")), new Answers());
		run(1);
		byte[] large = new byte[30 << 20];
		QueryRequest request = QueryRequest.of("load", large);
		assertThat(Allocations.of(() -> {
			assertThat(received.get(0).respond(large)).isCompletedExceptionally();
			assertThat(node(0).cluster().query(request, new Answers()).result()).isCompletedExceptionally();
			assertThat(node(0).cluster().query(request.toNodes(List.of("n1")), new Answers()).result())
				.isCompletedExceptionally();
		})).isLessThan(large.length);
		assertThat(finish(call.result()).refusals().get("n1")).contains("exceeds limit");
	}

	private List<CompletableFuture<QueryResult>> sendAccepted(SimulatedMember from, QueryRequest request, int count) {
		List<CompletableFuture<QueryResult>> results = new ArrayList<>(IntStream.range(0, count)
			.mapToObj((i) -> from.cluster().query(request, new Answers()).result())
			.toList());
		results.removeIf((result) -> result.isDone() && failure(result) instanceof RejectedExecutionException);
		return results;
	}

	private static MemberlistConfig withSmallHeap(MemberlistConfig config) {
		return config.withLimits((limits) -> limits.withMemory(32 << 20));
	}

}
