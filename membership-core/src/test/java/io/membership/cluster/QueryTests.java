package io.membership.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.cluster.internal.ClusterMetrics;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.PrivateFields;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Queries between whole clusters, in virtual time. */
class QueryTests extends ClusterScenario {

	@Test
	void everyMemberIncludingTheSenderAnswersOnce() {
		form(4);
		this.nodes.forEach(ClusterScenario::answerWithName);
		Answers heard = new Answers();
		PendingQuery query = node(2).cluster().query(QueryRequest.of("load", bytes("now?")), heard);
		QueryResult result = finish(query.result());
		assertThat(result.answers()).extracting(QueryAnswer::from).containsExactlyInAnyOrder("n0", "n1", "n2", "n3");
		assertThat(heard.answers).containsExactlyInAnyOrder("n0=n0", "n1=n1", "n2=n2", "n3=n3");
		assertThat(heard.closed).isTrue();
		assertThat(result.acks()).isEmpty();
		assertThat(this.nodes).allSatisfy((node) -> assertThat(queries(node)).containsExactly("load"));
	}

	@Test
	@Verifies("delivery-query")
	void acksShowWhichMembersWereReachedButDidNotAnswer() {
		form(3);
		Answers heard = new Answers();
		PendingQuery query = node(0).cluster().query(QueryRequest.of("load", bytes("")).withAck(true), heard);
		QueryResult result = finish(query.result());
		assertThat(result.acks()).containsExactlyInAnyOrder("n0", "n1", "n2");
		assertThat(heard.acks).containsExactlyElementsOf(result.acks());
		assertThat(result.answers()).isEmpty();
	}

	@Test
	void aSerfPingIsAcknowledgedAndNotDeliveredToTheApplication() {
		form(3);
		QueryResult result = ask(QueryRequest.of("_serf_ping", bytes("")).withAck(true));
		assertThat(result.acks()).hasSize(3);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(queries(node)).isEmpty());
	}

	@Test
	void anUnknownInternalSerfQueryIsIgnored() {
		form(2);
		assertThat(ask(QueryRequest.of("_serf_what", bytes(""))).answers()).isEmpty();
		assertThat(queries(node(1))).isEmpty();
	}

	@Test
	void aNodeFilterQueriesOnlyTheNamedNodes() {
		form(4);
		this.nodes.forEach(ClusterScenario::answerWithName);
		QueryResult result = ask(QueryRequest.of("load", bytes("")).toNodes(List.of("n1", "n3")));
		assertThat(result.answers()).extracting(QueryAnswer::from).containsExactlyInAnyOrder("n1", "n3");
		assertThat(queries(node(2))).isEmpty();
	}

	@Test
	void aTagFilterMatchesAnywhereInTheValueAndTreatsAMissingTagAsEmpty() {
		form(3);
		node(1).cluster().replaceTags(Map.of("role", "web-frontend"));
		node(2).cluster().replaceTags(Map.of("role", "db"));
		this.nodes.forEach(ClusterScenario::answerWithName);
		assertThat(ask(QueryRequest.of("load", bytes("")).toTags(Map.of("role", "front"))).answers())
			.extracting(QueryAnswer::from)
			.containsExactly("n1");
		assertThat(ask(QueryRequest.of("load", bytes("")).toTags(Map.of("role", "^$"))).answers())
			.extracting(QueryAnswer::from)
			.containsExactly("n0");
		assertThat(
				ask(QueryRequest.of("load", bytes("")).toTags(Map.of("role", "^(db|web)")).toNodes(List.of("n0", "n2")))
					.answers())
			.extracting(QueryAnswer::from)
			.containsExactly("n2");
	}

	@Test
	void aMemberThatIsNotSelectedStillRelaysTheQuery() {
		form(3);
		answerWithName(node(2));
		this.simulation.network().cut(node(0).address(), node(2).address());
		this.simulation.network().cut(node(2).address(), node(0).address());
		QueryResult result = ask(QueryRequest.of("load", bytes("")).toNodes(List.of("n2", "n3")).withRelayFactor(0));
		assertThat(queries(node(2))).containsExactly("load");
		assertThat(result.answers()).isEmpty();
	}

	@Test
	void anInvalidOrCostlyExpressionIsRefusedBeforeAnythingIsSent() {
		form(2);
		assertThat(failure(node(0).cluster()
			.query(QueryRequest.of("load", bytes("")).toTags(Map.of("role", "(")), new Answers())
			.result())).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("invalid");
		assertThat(failure(node(0).cluster()
			.query(QueryRequest.of("load", bytes("")).toTags(Map.of("role", "(a{1000}){1000}")), new Answers())
			.result())).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("too complex");
		run(5);
		assertThat(InternalCluster.of(node(1).cluster()).metrics().count(ClusterMetrics.Counter.QUERIES)).isZero();
	}

	@Test
	void aCostlyExpressionFromTheNetworkMatchesNoMemberAndIsStillRebroadcast() {
		form(2);
		inject(node(0), query(node(1), 100, 7, SerfMessage.Query.FLAG_ACK,
				List.of(SerfCodec.encodeFilter(new SerfMessage.TagFilter("role", "((a{100}){100}){100}")))));
		run(5);
		assertThat(this.nodes).allSatisfy((node) -> {
			assertThat(InternalCluster.of(node.cluster()).metrics().count(ClusterMetrics.Counter.QUERIES)).isEqualTo(1);
			assertThat(queries(node)).isEmpty();
		});
	}

	@Test
	@Verifies("bound-listeners")
	void queriesThatWaitForTheirTagFiltersAreLimitedToTheShareOfAListener() {
		form(2);
		answerWithName(node(1));
		Object receiver = PrivateFields.get(node(1).cluster(), "core", "parts", "queryReceiver");
		long limit = InternalCluster.of(node(1).cluster()).memory().share(MemoryBudget.Use.LISTENERS).limit();
		QueryRequest request = QueryRequest.of("load", bytes("")).toTags(Map.of("role", "^$"));
		PrivateFields.set(receiver, "bytesAwaitingFilter", limit - 1);
		assertThat(ask(request).answers()).hasSize(1);
		assertThat(PrivateFields.get(receiver, "bytesAwaitingFilter")).isEqualTo(limit - 1);
		PrivateFields.set(receiver, "bytesAwaitingFilter", limit);
		assertThat(ask(request).answers()).isEmpty();
	}

	@Test
	void anUnparsableFilterMatchesNoMember() {
		form(2);
		inject(node(0), query(node(1), 100, 7, 0, List.of(new byte[0])));
		inject(node(0), query(node(1), 101, 8, 0, List.of(new byte[] { 9, 1, 2 })));
		run(5);
		assertThat(InternalCluster.of(node(0).cluster()).metrics().count(ClusterMetrics.Counter.QUERIES)).isEqualTo(2);
		assertThat(queries(node(0))).isEmpty();
	}

	@Test
	@Verifies("delivery-query")
	void aDuplicateQueryIsAnsweredOnce() {
		form(2);
		SerfMessage.Query query = query(node(1), 100, 7, 0, List.of());
		inject(node(0), query);
		inject(node(0), query);
		inject(node(0), query(node(1), 100, 8, 0, List.of()));
		run(5);
		assertThat(queries(node(0))).containsExactly("load", "load");
	}

	@Test
	void aQueryOlderThanTheBufferIsDropped() {
		form(2, (config) -> config.withQueries((queries) -> queries.withBuffer(10)));
		inject(node(0), query(node(1), 100, 7, 0, List.of()));
		inject(node(0), query(node(1), 80, 8, 0, List.of()));
		run(5);
		assertThat(queries(node(0))).hasSize(1);
	}

	@Test
	void aQueryWithTheNoBroadcastFlagIsNotRebroadcast() {
		form(2);
		inject(node(0), query(node(1), 100, 7, SerfMessage.Query.FLAG_NO_BROADCAST, List.of()));
		run(5);
		assertThat(queries(node(0))).hasSize(1);
		assertThat(queries(node(1))).isEmpty();
	}

	@Test
	void aQueryOverTheLimitIsRejectedWithSerfsMessage() {
		form(2);
		Answers heard = new Answers();
		assertThat(failure(node(0).cluster().query(QueryRequest.of("big", new byte[1024]), heard).result()))
			.isInstanceOf(IllegalArgumentException.class)
			.hasMessageStartingWith("query exceeds limit of 1024 bytes");
		assertThat(heard.closed).isFalse();
		run(5);
		assertThat(queries(node(1))).isEmpty();
	}

	@Test
	void theLimitsOfQueriesAndAnswersCanBeConfigured() {
		form(2, (config) -> config.withQueries(
				(queries) -> queries.withSizeLimit(150).withResponseSizeLimit(200).withStreamResponseSizeLimit(0)));
		assertThat(failure(node(0).cluster().query(QueryRequest.of("big", new byte[150]), new Answers()).result()))
			.hasMessageStartingWith("query exceeds limit of 150 bytes");
		AtomicReference<CompletableFuture<Void>> refused = new AtomicReference<>();
		node(1).onQuery((query) -> refused.set(query.respond(new byte[200])));
		ask(QueryRequest.of("q", bytes("")));
		assertThat(failure(refused.get())).hasMessage("response exceeds limit of 200 bytes: it has 243");
	}

	@Test
	void aQueryTooLargeForAPacketIsRejectedImmediatelyWithTheLimitToRaise() {
		form(2, (config) -> config.withQueries((queries) -> queries.withSizeLimit(8000)));
		int room = node(0).cluster().memberlist().maxBroadcastBytes();
		PendingQuery query = node(0).cluster().query(QueryRequest.of("big", new byte[2000]), new Answers());
		assertThat(failure(query.result())).isInstanceOf(IllegalArgumentException.class)
			.hasMessageMatching("query of 2\\d\\d\\d bytes exceeds the " + room
					+ " bytes that a packet carries; raise gossip.udp-buffer-size \\(1200 bytes\\).*");
		assertThat(queries(node(0))).isEmpty();
	}

	@Test
	void theRequesterIsNotifiedThatAnAnswerIsTooLarge() {
		form(2, (config) -> config.withQueries((queries) -> queries.withStreamResponseSizeLimit(0)));
		node(1).onQuery((query) -> query.respond(new byte[2000]));
		Answers heard = new Answers();
		PendingQuery query = node(0).cluster().query(QueryRequest.of("load", bytes("")), heard);
		assertThat(finish(query.result()).refusals()).containsOnlyKeys("n1")
			.hasEntrySatisfying("n1",
					(reason) -> assertThat(reason).matches("response exceeds limit of 1024 bytes: it has 20\\d\\d"));
		assertThat(finish(query.result()).answers()).isEmpty();
		assertThat(heard.refusals).containsExactly("n1");
	}

	@Test
	void aQueryIsAnsweredOnceButAnOversizedAnswerCanBeRetried() {
		form(2, (config) -> config.withQueries((queries) -> queries.withStreamResponseSizeLimit(0)));
		AtomicReference<ReceivedQuery> asked = new AtomicReference<>();
		node(1).onQuery(asked::set);
		PendingQuery query = node(0).cluster().query(QueryRequest.of("load", bytes("x")), new Answers());
		this.world.await("the query arrives", () -> asked.get() != null, Duration.ofSeconds(5));
		assertThat(failure(asked.get().respond(new byte[1025]))).isInstanceOf(IllegalArgumentException.class)
			.hasMessage("response exceeds limit of 1024 bytes: it has 1068");
		finish(asked.get().respond(bytes("small")));
		assertThat(failure(asked.get().respond(bytes("again")))).isInstanceOf(IllegalStateException.class)
			.hasMessage("response already sent");
		assertThat(finish(query.result()).answers()).hasSize(1);
	}

	@Test
	void anAnswerAfterTheDeadlineIsRefused() {
		form(2);
		AtomicReference<ReceivedQuery> asked = new AtomicReference<>();
		node(1).onQuery(asked::set);
		ask(QueryRequest.of("load", bytes("x")).withTimeout(Duration.ofSeconds(1)));
		run(5);
		assertThat(asked.get().remaining()).isZero();
		assertThat(failure(asked.get().respond(bytes("late")))).isInstanceOf(IllegalStateException.class)
			.hasMessage("response is past the deadline");
	}

	@Test
	void theDefaultTimeoutGrowsWithTheLogarithmOfTheClusterSize() {
		form(1);
		assertThat(node(0).cluster().defaultQueryTimeout()).isEqualTo(Duration.ofMillis(3200));
		for (int i = 1; i < 10; i++) {
			SimulatedMember node = start("n" + i, (config) -> config);
			finish(node.join(node(0)));
		}
		awaitAsserted(() -> assertThat(node(0).cluster().allMembers()).hasSize(10), 30);
		assertThat(node(0).cluster().defaultQueryTimeout()).isEqualTo(Duration.ofMillis(6400));
	}

	@Test
	void aCanceledQueryAcceptsNoMoreAnswers() {
		form(2);
		answerWithName(node(1));
		PendingQuery query = node(0).cluster().query(QueryRequest.of("load", bytes("")), new Answers());
		query.cancel();
		run(1);
		assertThat(query.result()).isDone();
		assertThat(query.result().join().answers()).isEmpty();
	}

	@Test
	void aQueryEndsWhenItsMemberIsShutDown() {
		form(2);
		PendingQuery query = node(0).cluster()
			.query(QueryRequest.of("load", bytes("")).withTimeout(Duration.ofHours(1)), new Answers());
		run(1);
		node(0).cluster().shutdown();
		run(1);
		assertThat(query.result()).isCompleted();
	}

	@Test
	void aForgedOrDuplicateAnswerCountsOnce() {
		form(2);
		AtomicReference<ReceivedQuery> asked = new AtomicReference<>();
		node(1).onQuery(asked::set);
		PendingQuery query = node(0).cluster().query(QueryRequest.of("load", bytes("")), new Answers());
		this.world.await("the query arrives", () -> asked.get() != null, Duration.ofSeconds(5));
		long time = asked.get().time();
		long id = Integer.toUnsignedLong(asked.get().id());
		inject(node(0), new SerfMessage.QueryResponse(time, id + 1, "n1", 0, bytes("wrong number")));
		inject(node(0), new SerfMessage.QueryResponse(time + 1, id, "n1", 0, bytes("wrong time")));
		inject(node(0), new SerfMessage.QueryResponse(time, id, "n1", 0, bytes("right")));
		inject(node(0), new SerfMessage.QueryResponse(time, id, "n1", 0, bytes("twice")));
		assertThat(finish(query.result()).answers())
			.extracting((answer) -> new String(answer.payload(), StandardCharsets.UTF_8))
			.containsExactly("right");
	}

	@Test
	void repliesUnderInventedNamesAreLimitedToTwoForEachMemberAndSixteenMore() {
		form(3);
		AtomicReference<ReceivedQuery> asked = new AtomicReference<>();
		node(1).onQuery(asked::set);
		Answers heard = new Answers();
		PendingQuery query = node(0).cluster()
			.query(QueryRequest.of("load", bytes("")).withTimeout(Duration.ofSeconds(30)), heard);
		this.world.await("the query arrives", () -> asked.get() != null, Duration.ofSeconds(5));
		long time = asked.get().time();
		long id = Integer.toUnsignedLong(asked.get().id());
		for (long flags : List.of(0L, SerfMessage.QueryResponse.FLAG_ACK, SerfMessage.QueryResponse.FLAG_REFUSED)) {
			for (int i = 0; i < 100; i++) {
				inject(node(0), new SerfMessage.QueryResponse(time, id, flags + "-" + i / 2, flags, bytes("text")));
			}
		}
		QueryResult result = finish(query.result());
		int limit = 2 * 3 + 16;
		assertThat(result.answers()).hasSize(limit);
		assertThat(result.acks()).hasSize(limit);
		assertThat(result.refusals()).hasSize(limit);
		assertThat(List.of(heard.answers, heard.acks, heard.refusals))
			.allSatisfy((calls) -> assertThat(calls).hasSize(limit).doesNotHaveDuplicates());
	}

	@Test
	void aJoiningMemberLearnsTheQueryClock() {
		form(2);
		for (int i = 0; i < 5; i++) {
			ask(QueryRequest.of("load", bytes("")));
		}
		long time = InternalCluster.of(node(0).cluster()).metrics().value(ClusterMetrics.Gauge.QUERY_TIME);
		assertThat(time).isEqualTo(6);
		SimulatedMember late = start("late", (config) -> config);
		finish(late.join(node(0)));
		run(5);
		assertThat(InternalCluster.of(late.cluster()).metrics().value(ClusterMetrics.Gauge.QUERY_TIME)).isEqualTo(time);
	}

	@Test
	void aProtocolWithoutQueriesRefusesThem() {
		SimulatedMember old = start("old", (config) -> config.withProtocolVersion(3));
		assertThat(failure(old.cluster().query(QueryRequest.of("load", bytes("")), new Answers()).result()))
			.hasMessage("Queries need Serf protocol 4 or higher, but membership.versions.serf is 3. "
					+ "Raise it, or remove the property");
	}

	private QueryResult ask(QueryRequest request) {
		return finish(node(0).cluster().query(request, new Answers()).result());
	}

	private static SerfMessage.Query query(SimulatedMember from, long time, long id, long flags, List<byte[]> filters) {
		return new SerfMessage.Query(time, id, from.address().getAddress().getAddress(), from.address().getPort(),
				from.cluster().config().memberlist().name(), filters, flags, 0, Duration.ofSeconds(5).toNanos(), "load",
				bytes(""));
	}

}
