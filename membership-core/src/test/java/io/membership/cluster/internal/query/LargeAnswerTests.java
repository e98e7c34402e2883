package io.membership.cluster.internal.query;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.cluster.ClusterMetrics;
import io.membership.cluster.ClusterScenario;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.cluster.ReceivedQuery;
import io.membership.runtime.MemoryBudget;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.wire.ByteWriter;
import io.membership.wire.SerfMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Answers that are too large for a packet, in virtual time. */
class LargeAnswerTests extends ClusterScenario {

	private static final byte[] LARGE = new byte[300_000];

	static {
		new Random(3).nextBytes(LARGE);
	}

	@Test
	void everyMemberAnswersWithMoreThanAPacketHolds() {
		form(12);
		this.nodes.forEach((node) -> node.onQuery((query) -> query.respond(LARGE)));
		AtomicLong announced = new AtomicLong();
		PendingQuery query = node(0).cluster().query(request(), new QueryListener() {

			@Override
			public void announced(String from, int bytes) {
				announced.addAndGet(bytes);
			}

		});
		QueryResult result = finish(query.result());
		assertThat(result.answers()).hasSize(12).allSatisfy((answer) -> assertThat(answer.payload()).isEqualTo(LARGE));
		assertThat(result.refusals()).isEmpty();
		assertThat(announced).hasValue(11L * LARGE.length);
	}

	@Test
	void anAnswerCountsAsSentWhenItWasFetched() {
		form(2);
		AtomicReference<CompletableFuture<Void>> sent = new AtomicReference<>();
		node(1).onQuery((query) -> sent.set(query.respond(LARGE)));
		assertThat(ask().answers()).hasSize(1);
		assertThat(sent.get()).isCompleted();
	}

	@ParameterizedTest
	@ValueSource(doubles = { 0.2, 0.5 })
	void lossOfPacketsOnlyDelaysALargeAnswer(double loss) {
		form(3);
		List<ReceivedQuery> received = new ArrayList<>();
		this.nodes.forEach((node) -> node.onQuery((query) -> {
			received.add(query);
			if (received.size() == 3) {
				this.simulation.network().loss(loss);
				received.forEach((each) -> each.respond(LARGE));
			}
		}));
		// A minute allows for 16 offers. Ten seconds allow for six, and one in 64 members
		// would lose them all.
		QueryRequest patient = request().withTimeout(Duration.ofMinutes(1));
		assertThat(finish(node(0).cluster().query(patient, new Answers()).result()).answers()).hasSize(3);
	}

	@Test
	void anAnswerWhoseConnectionFailsIsFetchedAgain() {
		form(2);
		node(1).onQuery((query) -> query.respond(LARGE));
		this.simulation.network().link(node(0).address(), node(1).address(), LinkConditions.GOOD.withStreamsBlocked());
		CompletableFuture<QueryResult> result = node(0).cluster()
			.query(request().withTimeout(Duration.ofSeconds(60)), new Answers())
			.result();
		run(5);
		this.simulation.network().link(node(0).address(), node(1).address(), null);
		assertThat(finish(result).answers()).hasSize(1);
		assertThat(finish(result).refusals()).isEmpty();
	}

	@Test
	void theSenderLearnsOfAnAnswerThatHadNotArrivedAtTheDeadline() {
		form(3);
		this.nodes.forEach((node) -> node.onQuery((query) -> query.respond(LARGE)));
		AtomicReference<CompletableFuture<Void>> late = new AtomicReference<>();
		node(2).onQuery((query) -> late.set(query.respond(LARGE)));
		this.simulation.network().link(node(0).address(), node(2).address(), LinkConditions.GOOD.withStreamsBlocked());
		QueryResult result = ask();
		assertThat(result.answers()).extracting(QueryAnswer::from).containsExactlyInAnyOrder("n0", "n1");
		assertThat(result.refusals())
			.containsExactly(Map.entry("n2", "the response of 300000 bytes had not arrived when the query ended"));
		assertThat(failure(late.get())).hasMessage("'n0' did not fetch the answer before the deadline");
		expectNoMemoryTaken();
	}

	@Test
	void anAnswerOverTheLimitOfTheAnsweringMemberIsRefused() {
		form(2);
		node(1).onQuery((query) -> query.respond(new byte[2_000_000]));
		assertThat(ask().refusals())
			.containsExactly(Map.entry("n1", "response exceeds limit of 1048576 bytes: it has 2000000"));
	}

	@Test
	void anAnswerOverTheLimitOfTheAskingMemberIsRefused() {
		start("n0", (config) -> config.withQueries((queries) -> queries.withStreamResponseSizeLimit(100_000)));
		SimulatedMember other = start("n1", (config) -> config);
		finish(other.join(node(0)));
		run(5);
		other.onQuery((query) -> query.respond(LARGE));
		assertThat(ask().refusals())
			.containsExactly(Map.entry("n1", "response exceeds limit of 100000 bytes: it has 300000"));
	}

	@Test
	void aMemberWithoutLargeAnswersIsToldTheLimitOfPackets() {
		start("n0", (config) -> config.withQueries((queries) -> queries.withStreamResponseSizeLimit(0)));
		SimulatedMember other = start("n1", (config) -> config);
		finish(other.join(node(0)));
		run(5);
		other.onQuery((query) -> query.respond(LARGE));
		assertThat(ask().refusals()).hasEntrySatisfying("n1",
				(reason) -> assertThat(reason).startsWith("response exceeds limit of 1024 bytes"));
	}

	@Test
	void aSenderWithoutMemoryRefusesWhatDoesNotFit() {
		start("n0", (config) -> config, (gossip) -> gossip.withLimits((limits) -> limits.withMemory(16_000_000)));
		for (int i = 1; i < 5; i++) {
			finish(start("n" + i, (config) -> config).join(node(0)));
		}
		run(5);
		this.nodes.subList(1, 5).forEach((node) -> node.onQuery((query) -> query.respond(LARGE)));
		QueryResult result = ask();
		// 5 percent of the memory
		assertThat(result.answers()).hasSize(2);
		assertThat(result.refusals()).hasSize(2)
			.allSatisfy((from, reason) -> assertThat(reason).endsWith("the sender of the query has no memory for it"));
		assertThat(ask().answers()).hasSize(2);
		expectNoMemoryTaken();
	}

	@Test
	void answersThatWereFetchedMakeRoomForPendingOnes() {
		start("n0", (config) -> config, (gossip) -> gossip.withLimits((limits) -> limits.withMemory(16_000_000)));
		finish(start("n1", (config) -> config, (gossip) -> gossip.withLimits((limits) -> limits.withMemory(16_000_000)))
			.join(node(0)));
		this.nodes.forEach((node) -> node.onQuery((query) -> query.respond(LARGE)));
		for (int i = 0; i < 20; i++) {
			QueryRequest request = request().withTimeout(Duration.ofMillis(300));
			assertThat(finish(node(i / 10).cluster().query(request, new Answers()).result()).answers()).hasSize(2);
		}
		expectNoMemoryTaken();
	}

	@Test
	void nothingIsFetchedBecauseOfAForgedOffer() {
		form(3);
		AtomicReference<ReceivedQuery> asked = new AtomicReference<>();
		node(1).onQuery(asked::set);
		CompletableFuture<QueryResult> result = node(0).cluster().query(request(), new Answers()).result();
		expect(() -> asked.get() != null, 5);
		long time = asked.get().time();
		long id = Integer.toUnsignedLong(asked.get().id());
		long before = this.simulation.network().traffic(node(0).address()).framesSent();
		inject(node(0), offer(time, id, "stranger", 1000));
		inject(node(0), offer(time, id + 1, "n1", 1000));
		inject(node(0), offer(time + 1, id, "n1", 1000));
		inject(node(0), offer(time, id, "n2", Long.MAX_VALUE));
		inject(node(0), offer(time, id, "n2", -1));
		assertThat(this.simulation.network().traffic(node(0).address()).framesSent()).isEqualTo(before);
		asked.get().respond(LARGE);
		assertThat(finish(result).answers()).extracting(QueryAnswer::from).containsExactly("n1");
	}

	@Test
	void anOfferInTheNameOfAnotherMemberDoesNotReplaceItsAnswer() {
		form(3);
		AtomicReference<ReceivedQuery> asked = new AtomicReference<>();
		node(1).onQuery(asked::set);
		CompletableFuture<QueryResult> result = node(0).cluster()
			.query(request().withTimeout(Duration.ofSeconds(20)), new Answers())
			.result();
		expect(() -> asked.get() != null, 5);
		inject(node(0), offer(asked.get().time(), Integer.toUnsignedLong(asked.get().id()), "n1", 1000));
		run(5);
		asked.get().respond(LARGE);
		assertThat(finish(result).answers()).extracting(QueryAnswer::payload).containsExactly(LARGE);
		assertThat(finish(result).refusals()).isEmpty();
	}

	@Test
	void anOfferOfAnotherSizeDoesNotReplaceTheAnswerEither() {
		form(3);
		AtomicReference<ReceivedQuery> asked = new AtomicReference<>();
		node(1).onQuery((query) -> {
			asked.set(query);
			query.respond(LARGE);
		});
		this.simulation.network().link(node(1).address(), node(0).address(), LinkConditions.GOOD.withPacketsBlocked());
		CompletableFuture<QueryResult> result = node(0).cluster().query(request(), new Answers()).result();
		expect(() -> asked.get() != null, 5);
		inject(node(0), offer(asked.get().time(), Integer.toUnsignedLong(asked.get().id()), "n1", 1000));
		assertThat(finish(result).answers()).extracting(QueryAnswer::payload).containsExactly(LARGE);
		expectNoMemoryTaken();
	}

	@Test
	void aFetchedAnswerIsKeptForASecondAttemptAndThenFreed() {
		form(2);
		node(1).onQuery((query) -> query.respond(LARGE));
		MemoryBudget.Share memory = node(1).cluster().memory().share(MemoryBudget.Use.ANSWERS);
		node(0).cluster().query(request().withTimeout(Duration.ofSeconds(60)), new Answers());
		run(14);
		assertThat(memory.used()).isEqualTo(LARGE.length);
		run(2);
		assertThat(memory.used()).isZero();
	}

	@Test
	void bothSidesLearnOfAnAnswerForWhichThereIsNoMemory() {
		form(2);
		MemoryBudget.Share memory = node(1).cluster().memory().share(MemoryBudget.Use.ANSWERS);
		memory.add(memory.limit());
		AtomicReference<CompletableFuture<Void>> sent = new AtomicReference<>();
		node(1).onQuery((query) -> sent.set(query.respond(LARGE)));
		assertThat(ask().refusals()).containsEntry("n1", "no memory for an answer of 300000 bytes");
		assertThat(failure(sent.get())).hasMessageContaining("membership.limits.memory");
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 300_000 })
	void anAnswerToAnOwnQueryCountsAsSent(int size) {
		form(1);
		AtomicReference<CompletableFuture<Void>> sent = new AtomicReference<>();
		node(0).onQuery((query) -> sent.set(query.respond(new byte[size])));
		assertThat(ask().answers()).hasSize(1);
		assertThat(sent.get()).isCompleted();
		assertThat(node(0).cluster().metrics().count(ClusterMetrics.Counter.QUERY_RESPONSES)).isOne();
	}

	@Test
	void theSenderLearnsWhyAMemberRefuses() {
		form(2);
		node(1).onQuery((query) -> query.refuse("not for " + query.source()));
		assertThat(ask().refusals()).containsEntry("n1", "not for n0");
	}

	private static SerfMessage.QueryResponse offer(long time, long id, String from, long size) {
		return new SerfMessage.QueryResponse(time, id, from, SerfMessage.QueryResponse.FLAG_OFFER,
				new ByteWriter().number(size).toByteArray());
	}

	private static QueryRequest request() {
		return QueryRequest.of("report", bytes("")).withTimeout(Duration.ofSeconds(10));
	}

	private QueryResult ask() {
		return finish(node(0).cluster().query(request(), new Answers()).result());
	}

	private void expectNoMemoryTaken() {
		run(20);
		assertThat(this.nodes).allSatisfy(
				(node) -> assertThat(node.cluster().memberlist().metrics().memoryUsed()).isLessThan(LARGE.length / 2));
	}

}
