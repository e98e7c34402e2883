package io.membership.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.MemberStatus;
import io.membership.PacketProtocol;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.DispatchedQuery;
import io.membership.cluster.internal.Refusal;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Queries for exactly one member. */
class DirectQueryTests extends ClusterScenario {

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	@ParameterizedTest
	@CsvSource({ "10", "4096" })
	void aCallThatOverflowsTheQueueOfItsListenerIsRefused(int size) {
		form(2, (config) -> config.withEvents((events) -> events.withQueueCapacity(16)));
		node(1).onQuery((query) -> query.respond(new byte[1]));
		node(1).faults().stickBlocking(Duration.ofSeconds(2));
		QueryRequest request = QueryRequest.of("call", new byte[size]).toNodes(List.of("n1"));
		List<PendingQuery> calls = Stream.generate(() -> node(0).cluster().query(request, new Answers()))
			.limit(21)
			.toList();
		List<QueryResult> results = calls.stream().map((call) -> finish(call.result())).toList();
		assertThat(results).filteredOn((result) -> result.answers().isEmpty())
			.hasSize(5)
			.allSatisfy((result) -> assertThat(result.refusals().get("n1")).contains("queue", "is full"));
	}

	@Test
	void aDirectQueryEndsAfterOneRoundTripAndInvolvesNoOtherMember() {
		formEchoes(5);
		Duration start = this.simulation.now();
		assertThat(answer(ask("n1", bytes("hello")))).isEqualTo(bytes("hello"));
		assertThat(this.simulation.now().minus(start)).isLessThan(Duration.ofMillis(3));
		run(10);
		assertThat(this.nodes)
			.extracting((node) -> InternalCluster.of(node.cluster()).metrics().count(ClusterMetrics.Counter.QUERIES))
			.containsExactly(0L, 1L, 0L, 0L, 0L);
	}

	@ParameterizedTest
	@CsvSource({ "0.01, 100, 2000", "0.2, 100, 300", "0.2, 1024, 300", "0.01, 5000, 300", "0.01, 1048576, 5" })
	@Tag("ci")
	@Verifies({ "delivery-ask", "delivery-at-most-once" })
	void everyQueryIsAnsweredAndRunsOnceDespitePacketLoss(double loss, int size, int count) {
		formEchoes(3);
		this.world.loss(loss);
		byte[] payload = new byte[size];
		new Random(1).nextBytes(payload);
		for (int i = 0; i < count; i++) {
			assertThat(answer(ask("n1", payload))).isEqualTo(payload);
		}
		run(2);
		assertThat(queries(node(1))).hasSize(count);
	}

	@Test
	void aQueryAndAnAnswerThatFitIntoAPacketNeedNoStream() {
		formEchoes(2);
		this.simulation.network().conditions(LinkConditions.GOOD.withStreamsBlocked());
		assertThat(answer(ask("n1", new byte[1024]))).hasSize(1024);
	}

	@Test
	void aQueryWithAnEndlessTimeoutIsAnswered() {
		formEchoes(2);
		QueryRequest request = QueryRequest.of("echo", bytes("hello"))
			.toNodes(List.of("n1"))
			.withTimeout(Duration.ofMillis(Long.MAX_VALUE));
		assertThat(answer(node(0).cluster().query(request, new Answers()))).isEqualTo(bytes("hello"));
	}

	@Test
	void noPacketExceedsTheConfiguredSize() {
		formEchoes(2);
		List<Integer> sizes = new ArrayList<>();
		this.simulation.network().observe((from, to, packet, outcome) -> sizes.add(packet.length));
		Random random = new Random(1);
		for (int size = 1000; size < 1250; size++) {
			byte[] payload = new byte[size];
			random.nextBytes(payload);
			assertThat(answer(ask("n1", payload))).isEqualTo(payload);
		}
		assertThat(Collections.max(sizes)).isBetween(1150, 1200);
	}

	@Test
	void theSmallAnswerToALargeQuerySurvivesWhenAllPacketsAreLost() {
		form(2);
		answerWithName(node(1));
		this.simulation.network().conditions(LinkConditions.GOOD.withPacketsBlocked());
		assertThat(answer(ask("n1", new byte[5000]))).isEqualTo(bytes("n1"));
	}

	@Test
	void manyDirectQueriesDoNotMakeTheQueriesOfAThirdMemberLookOld() {
		formEchoes(3);
		List<PendingQuery> concurrent = IntStream.range(0, 1500).mapToObj((i) -> ask("n1", bytes("" + i))).toList();
		for (int i = 0; i < concurrent.size(); i++) {
			assertThat(answer(concurrent.get(i))).isEqualTo(bytes("" + i));
		}
		assertThat(
				finish(node(2).cluster().query(QueryRequest.of("all", bytes("x")), new Answers()).result()).answers())
			.hasSize(3);
	}

	@Test
	void concurrentLargeQueriesWaitInsteadOfExceedingTheMembersConnectionLimit() {
		formEchoes(2);
		List<PendingQuery> concurrent = IntStream.range(0, 300).mapToObj((i) -> ask("n1", new byte[2000 + i])).toList();
		concurrent.get(100).cancel();
		for (int i = 0; i < concurrent.size(); i++) {
			if (i != 100) {
				assertThat(answer(concurrent.get(i))).hasSize(2000 + i);
			}
		}
		assertThat(queries(node(1))).hasSize(299);
	}

	@Test
	void aMemberCanQueryItself() {
		formEchoes(1);
		assertThat(answer(ask("n0", new byte[5000]))).hasSize(5000);
	}

	@Test
	void aQueryForAnUnknownMemberEndsImmediately() {
		form(2);
		PendingQuery query = ask("nobody", bytes(""));
		this.world.advance(Duration.ofMillis(1));
		assertThat(query.result()).isCompletedWithValueMatching((result) -> result.answers().isEmpty());
	}

	@Test
	@Verifies("faults-ask")
	void aQueryEndsSoonAfterItsMemberHasCrashed() {
		form(3);
		run(30);
		node(1).crash();
		PendingQuery query = ask("n1", bytes(""));
		this.world.advance(Duration.ofMillis(400));
		assertThat(query.result()).isCompletedWithValueMatching((result) -> result.answers().isEmpty());
	}

	@Test
	void aMemberThatHasJustLeftStillAnswers() {
		formEchoes(3);
		node(1).cluster().leave();
		awaitAsserted(() -> assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.LEFT), 1);
		assertThat(answer(ask("n1", bytes("late")))).isEqualTo(bytes("late"));
	}

	@Test
	void aQueryAboveTheLimitHasFailedWhenTheCallReturns() {
		form(2);
		assertThat(ask("n1", new byte[1024 * 1024 + 1]).sent()).isCompletedExceptionally();
	}

	@Test
	void aLongCallRunsOnceBesideManyShortOnes() {
		form(2, (config) -> config, (gossip) -> gossip.withLimits((limits) -> limits.withMemory(4 << 20)));
		List<ReceivedQuery> slow = new ArrayList<>();
		node(1).onQuery((query) -> {
			if (query.payload().length == 0) {
				slow.add(query);
			}
			else {
				query.respond(query.payload());
			}
		});
		PendingQuery call = ask("n1", new byte[0]);
		for (int i = 0; i < 1000; i++) {
			answer(ask("n1", new byte[800]));
		}
		run(1);
		assertThat(slow).hasSize(1);
		slow.get(0).respond(bytes("done"));
		assertThat(answer(call)).isEqualTo(bytes("done"));
	}

	@Test
	@Verifies("delivery-at-most-once")
	void aCallFailsInsteadOfRunningAgainAfterAnUnnoticedRestart() {
		form(2);
		List<ReceivedQuery> runs = new ArrayList<>();
		node(1).onQuery(runs::add);
		PendingQuery call = ask("n1", bytes("pay"));
		run(1);
		restartUnnoticed(node(1), node(0));
		assertThat(finish(call.result()).refusals()).containsOnlyKeys("n1");
		assertThat(runs).hasSize(1);
	}

	@Test
	@Verifies("delivery-at-most-once")
	void aReplyFromAnotherMemberOrToAnEarlierRunDoesNotAnswerACall() {
		form(2);
		List<ReceivedQuery> runs = new ArrayList<>();
		node(1).onQuery(runs::add);
		PendingQuery call = ask("n1", bytes("cart"));
		run(1);
		ReceivedQuery query = runs.get(0);
		inject(node(0), new SerfMessage.QueryResponse(query.time(), query.id(), "n2", 0, bytes("wrong")));
		inject(node(0), new SerfMessage.QueryResponse(query.time(), query.id(), "n1", 0, bytes("stale"),
				node(0).cluster().runId() - 1));
		query.respond(bytes("right"));
		assertThat(answer(call)).isEqualTo(bytes("right"));
	}

	@Test
	@Verifies("ask-outcome")
	void aCallThatHasRunIsNeverReportedAsNotRun() {
		form(2);
		List<ReceivedQuery> runs = new ArrayList<>();
		node(1).onQuery((query) -> {
			runs.add(query);
			if (runs.size() > 1) {
				query.ignore();
			}
		});
		List<Refusal> refusals = new ArrayList<>();
		PendingQuery call = ask("n1", refusals::add);
		run(2);
		assertThat(refusals).as("replies to the retransmissions").isEmpty();
		restartUnnoticed(node(1), node(0));
		finish(call.result());
		assertThat(runs).hasSize(1);
		assertThat(refusals).extracting(Refusal::notRun).containsExactly(false);
	}

	@Test
	void aRetransmissionGetsTheDetailsOfALostRefusal() {
		form(2);
		List<ReceivedQuery> runs = new ArrayList<>();
		node(1).onQuery(runs::add);
		List<Refusal> refusals = new ArrayList<>();
		PendingQuery call = ask("n1", refusals::add);
		run(1);
		Refusal refusal = new Refusal("failed", false, "com.example.Conflict");
		this.simulation.network().conditions(LinkConditions.GOOD.withPacketsBlocked());
		((DispatchedQuery) runs.getFirst()).refuse(refusal);
		run(1);
		assertThat(refusals).isEmpty();
		this.simulation.network().conditions(LinkConditions.GOOD);
		finish(call.result());
		assertThat(refusals).containsExactly(refusal);
	}

	@Test
	void theClassNameInARefusalIsBoundedAndSafeToDisplay() {
		form(2);
		List<ReceivedQuery> runs = new ArrayList<>();
		node(1).onQuery(runs::add);
		List<Refusal> refusals = new ArrayList<>();
		PendingQuery call = ask("n1", refusals::add);
		run(1);
		inject(node(0), new SerfMessage.QueryResponse(runs.getFirst().time(), runs.getFirst().id(), "n1",
				SerfMessage.QueryResponse.FLAG_REFUSED, bytes("failed"), 0, "line\n".repeat(100)));
		finish(call.result());
		assertThat(refusals.getFirst().exceptionClassName()).startsWith("line")
			.hasSizeLessThanOrEqualTo(128)
			.doesNotContain("\n");
	}

	@Test
	void slowLargeCallsDoNotDelayOtherLargeCalls() {
		form(2);
		node(1).onQuery((query) -> {
			if (query.payload().length == 3000) {
				query.respond(bytes("fast"));
			}
		});
		IntStream.range(0, 100).forEach((i) -> ask("n1", new byte[2000]));
		PendingQuery fast = ask("n1", new byte[3000]);
		run(1);
		assertThat(fast.result()).isCompletedWithValueMatching((result) -> result.answers().size() == 1);
	}

	@Test
	void concurrentLargeAnswersWaitInsteadOfExceedingTheCallersConnectionLimit() {
		form(2);
		node(1).onQuery((query) -> query.respond(Arrays.copyOf(query.payload(), 20_000)));
		List<PendingQuery> calls = IntStream.range(0, 300).mapToObj((i) -> ask("n1", bytes(i + "."))).toList();
		for (int i = 0; i < calls.size(); i++) {
			assertThat(answer(calls.get(i))).startsWith(bytes(i + "."));
		}
	}

	@Test
	void sixteenAnswersOf900KilobytesFitIntoTheBudgetOfA512MegabyteHeap() {
		form(2, (config) -> config, (gossip) -> gossip.withLimits((limits) -> limits.withMemory(120 << 20)));
		node(1).onQuery((query) -> query.respond(new byte[900 * 1024]));
		List<PendingQuery> calls = IntStream.range(0, 16).mapToObj((i) -> ask("n1", bytes(""))).toList();
		calls.forEach((call) -> assertThat(answer(call).length).isEqualTo(900 * 1024));
	}

	@Test
	@Tag("slow")
	void fiveHundredMembersCanSendALargeRequestToOne() {
		formEchoes(501);
		QueryRequest request = QueryRequest.of("echo", new byte[5000]).toNodes(List.of("n0"));
		node(0).pause(Duration.ofMillis(100));
		List<PendingQuery> calls = this.nodes.stream()
			.map((node) -> node.cluster().query(request, new Answers()))
			.toList();
		calls.forEach((call) -> assertThat(answer(call)).hasSize(5000));
	}

	@Test
	void theReceiverEnforcesItsOwnSizeLimit() {
		start("n0", (config) -> config.withQueries((limits) -> limits.withStreamResponseSizeLimit(4 << 20)));
		finish(start("n1", (config) -> config).join(node(0)));
		run(1);
		assertThat(finish(ask("n1", new byte[3 << 20]).result()).refusals().get("n1"))
			.contains("membership.queries.stream-response-size-limit", "on both members");
		assertThat(queries(node(1))).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "1000, 300, 0", "2000, 300, 0", "3000, 300, 0", "4000, 300, 0", "4000, 1000, 0", "4000, 3900, 0",
			"1000, 300, 1400", "2000, 300, 1400", "3000, 1000, 1400", "4000, 1000, 1400", "4000, 3900, 1400" })
	void aCallWithTwoSecondsLeftAfterAPauseIsAnsweredAndRunsOnce(int pauseMillis, int waitMillis, int handlerMillis) {
		form(3);
		node(1).onQuery((query) -> this.simulation.after(Duration.ofMillis(handlerMillis),
				() -> query.respond(query.payload())));
		node(1).pause(Duration.ofMillis(pauseMillis));
		this.world.advance(Duration.ofMillis(pauseMillis - waitMillis));
		assertThat(answer(ask("n1", bytes("fresh"), Duration.ofMillis(waitMillis + 2000)))).isEqualTo(bytes("fresh"));
		run(5);
		assertThat(queries(node(1))).hasSize(1);
	}

	@Test
	void aCallThatWasAbandonedDuringAPauseDoesNotRun() {
		formEchoes(3);
		node(1).pause(Duration.ofSeconds(4));
		assertThat(finish(ask("n1", bytes("stale"), Duration.ofSeconds(3)).result()).answers()).isEmpty();
		run(10);
		assertThat(queries(node(1))).isEmpty();
	}

	/** The simulator has no connections for packets, so the test sends the late copy. */
	@Test
	void aCallThatWasAbandonedDuringAPauseDoesNotRunWhenTcpDeliversACopyAfterwards() {
		form(2, (config) -> config,
				(gossip) -> gossip.withTransport((transport) -> transport.withPackets(PacketProtocol.TCP)));
		SerfMessage.Query call = sendCallThatExpiresDuringAPause(node(1).cluster().runId());
		inject(node(1), call);
		assertThat(queries(node(1))).isEmpty();
		assertThat(skippedQueries(node(1))).isOne();
	}

	@Test
	void aCallToAnUnknownRunIsCountedAsSkippedIfItExpiresDuringAPause() {
		form(2);
		sendCallThatExpiresDuringAPause(0);
		assertThat(skippedQueries(node(1))).isOne();
	}

	private SerfMessage.Query sendCallThatExpiresDuringAPause(long toRun) {
		SerfMessage.Query call = new SerfMessage.Query(1, 1, node(0).address().getAddress().getAddress(),
				node(0).address().getPort(), "n0", List.of(), SerfMessage.Query.FLAG_NO_BROADCAST, 0,
				Duration.ofSeconds(2).toNanos(), "echo", bytes(""), "", 1, toRun);
		node(1).pause(Duration.ofSeconds(3));
		node(0).cluster().memberlist().sendBestEffort(node(1).address(), SerfCodec.encode(call));
		run(4);
		return call;
	}

	private static long skippedQueries(SimulatedMember member) {
		return InternalCluster.of(member.cluster()).metrics().count(ClusterMetrics.Counter.QUERIES_SKIPPED);
	}

	private void restartUnnoticed(SimulatedMember member, SimulatedMember seed) {
		this.simulation.network().silent(member.address(), true);
		member.crash();
		member.start().join(seed);
	}

	private void formEchoes(int count) {
		form(count);
		this.nodes.forEach((node) -> node.onQuery((query) -> query.respond(query.payload())));
	}

	private PendingQuery ask(String member, byte[] payload) {
		return ask(member, payload, TIMEOUT);
	}

	private PendingQuery ask(String member, byte[] payload, Duration timeout) {
		return node(0).cluster()
			.query(QueryRequest.of("echo", payload).toNodes(List.of(member)).withTimeout(timeout), new QueryListener() {
			});
	}

	private PendingQuery ask(String member, Refusal.Listener listener) {
		return node(0).cluster()
			.query(QueryRequest.of("echo", new byte[0]).toNodes(List.of(member)).withTimeout(TIMEOUT), listener);
	}

	private byte[] answer(PendingQuery query) {
		List<QueryAnswer> answers = finish(query.result()).answers();
		assertThat(answers).hasSize(1);
		return answers.get(0).payload();
	}

}
