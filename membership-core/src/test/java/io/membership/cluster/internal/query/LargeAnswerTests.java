package io.membership.cluster.internal.query;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.cluster.ClusterScenario;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.cluster.ReceivedQuery;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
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
		QueryResult result = ask();
		assertThat(result.answers()).hasSize(12).allSatisfy((answer) -> assertThat(answer.payload()).isEqualTo(LARGE));
		assertThat(result.refusals()).isEmpty();
		expectNoMemoryTaken();
	}

	@Test
	void anAnswerCanHaveOneMebibyte() {
		form(2);
		AtomicReference<CompletableFuture<Void>> sent = new AtomicReference<>();
		node(1).onQuery((query) -> sent.set(query.respond(new byte[1 << 20])));
		assertThat(ask().answers()).singleElement()
			.satisfies((answer) -> assertThat(answer.payload()).hasSize(1 << 20));
		assertThat(sent.get()).isCompleted();
	}

	@Test
	void aLargeAnswerNeedsNoPackets() {
		form(2);
		node(1).onQuery((query) -> {
			this.simulation.network().conditions(LinkConditions.GOOD.withPacketsBlocked());
			query.respond(LARGE);
		});
		assertThat(ask().answers()).extracting(QueryAnswer::payload).containsExactly(LARGE);
	}

	@Test
	void bothSidesLearnOfAnAnswerWhoseConnectionFails() {
		form(2);
		AtomicReference<CompletableFuture<Void>> sent = new AtomicReference<>();
		node(1).onQuery((query) -> sent.set(query.respond(LARGE)));
		this.simulation.network().link(node(1).address(), node(0).address(), LinkConditions.GOOD.withStreamsBlocked());
		QueryRequest patient = request().withTimeout(Duration.ofSeconds(30));
		assertThat(finish(node(0).cluster().query(patient, new Answers()).result()).refusals()).hasEntrySatisfying("n1",
				(reason) -> assertThat(reason).startsWith("the response could not be sent over TCP"));
		assertThat(failure(sent.get())).isInstanceOf(IOException.class);
		expectNoMemoryTaken();
	}

	@Test
	void aRepeatedAnswerIsChargedToTheMemoryBudgetOnce() {
		form(2);
		AtomicReference<ReceivedQuery> asked = new AtomicReference<>();
		node(1).onQuery(asked::set);
		node(0).cluster().query(request(), new Answers());
		this.world.await("the query arrives", () -> asked.get() != null, Duration.ofSeconds(5));
		byte[] answer = SerfCodec.encode(new SerfMessage.QueryResponse(asked.get().time(),
				Integer.toUnsignedLong(asked.get().id()), "n1", 0, LARGE));
		for (int i = 0; i < 3; i++) {
			finish(node(1).memberlist().sendReliable(node(0).address(), answer));
		}
		run(1);
		assertThat(InternalCluster.of(node(0).cluster()).memory().share(MemoryBudget.Use.ANSWERS).used())
			.isEqualTo(LARGE.length);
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
	void theWarningAboutAnOversizedAnswerSaysThatBothMembersNeedAHigherLimit() {
		form(2);
		node(1).onQuery((query) -> query.respond(new byte[2_000_000]));
		try (RecordedLog log = new RecordedLog(Replies.class.getName())) {
			ask();
			assertThat(log.messages()).singleElement()
				.asString()
				.endsWith("raise membership.queries.stream-response-size-limit on both this member and the caller");
		}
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
	void aMemberWithoutLargeAnswersIsNotifiedOfThePacketLimit() {
		start("n0", (config) -> config.withQueries((queries) -> queries.withStreamResponseSizeLimit(0)));
		SimulatedMember other = start("n1", (config) -> config);
		finish(other.join(node(0)));
		run(5);
		other.onQuery((query) -> query.respond(LARGE));
		assertThat(ask().refusals()).hasEntrySatisfying("n1",
				(reason) -> assertThat(reason).startsWith("response exceeds limit of 1024 bytes"));
	}

	@Test
	void aSenderThatIsOutOfMemoryRejectsAnAnswerThatDoesNotFit() {
		start("n0", (config) -> config, (gossip) -> gossip.withLimits((limits) -> limits.withMemory(5_000_000)));
		for (int i = 1; i < 5; i++) {
			finish(start("n" + i, (config) -> config).join(node(0)));
		}
		run(5);
		this.nodes.subList(1, 5).forEach((node) -> node.onQuery((query) -> query.respond(LARGE)));
		QueryResult result = ask();
		// 20 percent of the memory
		assertThat(result.answers()).hasSize(3);
		assertThat(result.refusals()).hasSize(1)
			.allSatisfy((from, reason) -> assertThat(reason).startsWith("the sender of the query has no memory"));
		assertThat(ask().answers()).hasSize(3);
		expectNoMemoryTaken();
	}

	@Test
	void consecutiveQueriesReuseTheMemory() {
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
	@Verifies("bound-listeners")
	void bothSidesLearnOfAnAnswerThatExceedsTheMemoryBudget() {
		form(2);
		MemoryBudget.Share memory = InternalCluster.of(node(1).cluster()).memory().share(MemoryBudget.Use.ANSWERS);
		memory.adjustUsed(memory.limit());
		AtomicReference<CompletableFuture<Void>> sent = new AtomicReference<>();
		node(1).onQuery((query) -> sent.set(query.respond(LARGE)));
		assertThat(ask().refusals()).hasEntrySatisfying("n1",
				(reason) -> assertThat(reason).startsWith("no memory for a response"));
		assertThat(failure(sent.get())).hasMessageContaining("membership.limits.memory");
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 300_000 })
	void anAnswerToALocalQueryCountsAsSent(int size) {
		form(1);
		AtomicReference<CompletableFuture<Void>> sent = new AtomicReference<>();
		node(0).onQuery((query) -> sent.set(query.respond(new byte[size])));
		assertThat(ask().answers()).hasSize(1);
		assertThat(sent.get()).isCompleted();
	}

	@Test
	void theSenderLearnsWhyAMemberRefuses() {
		form(2);
		node(1).onQuery((query) -> query.refuse("not for " + query.source()));
		assertThat(ask().refusals()).containsEntry("n1", "not for n0");
	}

	private static QueryRequest request() {
		return QueryRequest.of("report", bytes("")).withTimeout(Duration.ofSeconds(10));
	}

	private QueryResult ask() {
		return finish(node(0).cluster().query(request(), new Answers()).result());
	}

	private void expectNoMemoryTaken() {
		run(20);
		assertThat(this.nodes)
			.allSatisfy((node) -> assertThat(InternalMemberlist.of(node.cluster().memberlist()).memory().used())
				.isLessThan(LARGE.length / 2));
	}

}
