package io.membership.spring.internal.actuate;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.MemberStatus;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.cluster.ReceivedQuery;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.QueryException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Changes a peer's status while a query is waiting for it. {@link MemberStatusTests}
 * covers the queries that are sent afterward.
 */
class QueryCompletionTests {

	private static final Duration TIMEOUT = Duration.ofMinutes(10);

	private static final Duration MOMENT = Duration.ofMillis(300);

	private static final Map<String, String> WITHOUT_PEER = Map.of("other", "other", "self", "self");

	private final SimulatedCluster cluster = SimulatedCluster.of(0).start();

	private final SimulatedMember self = this.cluster.start("self");

	private final SimulatedMember peer = this.cluster.start("peer");

	private final SimulatedMember other = this.cluster.start("other");

	private final ClusterTemplate template = ClusterTemplate.create(this.self.cluster(), new JacksonPayloadCodec());

	/** The queries that the peer has received, and answers only on request. */
	private final List<ReceivedQuery> unanswered = new ArrayList<>();

	@BeforeEach
	void join() {
		this.peer.setTags(Map.of("tier", "worker"));
		this.self.join(this.peer, this.other);
		this.self.onQuery((query) -> respond(query, "self"));
		this.other.onQuery((query) -> respond(query, "other"));
		this.peer.onQuery(this.unanswered::add);
		this.cluster.advance(Duration.ofSeconds(10));
	}

	@Test
	void aQueryThatSelectsOnlyADrainingMemberWaitsForItsAnswer() {
		this.peer.cluster().announceLeave();
		awaitPeer(MemberStatus.LEAVING);
		CompletableFuture<Map<String, String>> answers = send(Map.of("tier", "worker"));
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(answers).isNotDone();
		answerForPeer();
		assertThat(answers).isCompletedWithValue(Map.of("peer", "peer"));
	}

	@Test
	void aQueryStopsWaitingForAMemberThatWasKilled() {
		CompletableFuture<Map<String, String>> answers = send(Map.of());
		this.peer.crash();
		awaitPeer(MemberStatus.FAILED);
		this.cluster.advance(MOMENT);
		assertThat(answers).isCompletedWithValue(WITHOUT_PEER);
	}

	@Test
	void aQueryWaitsForASuspectUntilItHasFailed() {
		CompletableFuture<Map<String, String>> answers = send(Map.of());
		this.cluster.partition(this.peer);
		awaitPeer(MemberStatus.SUSPECT);
		this.cluster.advance(MOMENT);
		assertThat(answers).isNotDone();
		awaitPeer(MemberStatus.FAILED);
		this.cluster.advance(MOMENT);
		assertThat(answers).isCompletedWithValue(WITHOUT_PEER);
	}

	@Test
	void aQueryStopsWaitingForAMemberASecondAfterItHasLeft() {
		CompletableFuture<Map<String, String>> answers = send(Map.of());
		this.peer.cluster().leave();
		awaitPeer(MemberStatus.LEFT);
		this.cluster.advance(MOMENT.plusSeconds(1));
		assertThat(answers).isCompletedWithValue(WITHOUT_PEER);
	}

	@Test
	void anAnswerThatArrivesJustAfterTheLeaveIsInTheResult() {
		CompletableFuture<Map<String, String>> answers = send(Map.of());
		this.peer.cluster().leave();
		awaitPeer(MemberStatus.LEFT);
		this.cluster.advance(MOMENT);
		answerForPeer();
		assertThat(answers).isCompletedWithValue(Map.of("other", "other", "peer", "peer", "self", "self"));
	}

	@Test
	void aNewQueryDoesNotWaitForAMemberThatHasJustLeft() {
		this.peer.cluster().leave();
		awaitPeer(MemberStatus.LEFT);
		assertThat(send(Map.of())).isCompletedWithValue(WITHOUT_PEER);
	}

	@Test
	void aQueryDoesNotWaitForTheNextRunOfAMember() {
		CompletableFuture<Map<String, String>> answers = send(Map.of());
		this.cluster.advance(Duration.ofSeconds(10));
		this.peer.crash();
		this.peer.restart();
		this.peer.join(this.self);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.self.statusOf("peer")).isEqualTo(MemberStatus.ALIVE);
		assertThat(answers).isCompletedWithValue(WITHOUT_PEER);
	}

	@Test
	void aQueryThatSelectsNoMemberEndsImmediately() {
		assertThat(send(Map.of("tier", "none"))).isCompletedWithValue(Map.of());
	}

	@Test
	void anEmptyTagValueSelectsNoMemberWithoutTheTag() {
		assertThat(send(Map.of("canary", ""))).isCompletedWithValue(Map.of());
		this.other.setTags(Map.of("canary", ""));
		this.cluster.advance(MOMENT);
		assertThat(send(Map.of("canary", ""))).isCompletedWithValue(Map.of("other", "other"));
		assertThat(this.unanswered).isEmpty();
	}

	@Test
	void aQueryBeyondTheBacklogFailsInEveryForm() {
		ClusterTemplate.QuerySpec query = this.template.query("name");
		for (int i = 0; i < 512; i++) {
			assertThat(query.answersAsync(String.class)).isNotDone();
		}
		assertThat(query.answersAsync(String.class)).isCompletedExceptionally();
		assertThatExceptionOfType(QueryException.class).isThrownBy(() -> query.answers(String.class))
			.withMessageContaining("512 queries");
		assertThatExceptionOfType(QueryException.class).isThrownBy(() -> query.stream(String.class).toList());
	}

	@Test
	void aQueryOfTheCoreRunsUntilItsTimeoutAsInSerf() {
		CompletableFuture<QueryResult> result = this.self.cluster()
			.query(QueryRequest.of("name", new byte[0]).withTimeout(Duration.ofSeconds(5)), new QueryListener() {
			})
			.result();
		this.cluster.advance(MOMENT);
		answerForPeer();
		this.cluster.advance(Duration.ofSeconds(4));
		assertThat(result).isNotDone();
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(result.getNow(null).answers()).hasSize(3);
	}

	private CompletableFuture<Map<String, String>> send(Map<String, String> tags) {
		CompletableFuture<Map<String, String>> answers = this.template.query("name")
			.tags(tags)
			.timeout(TIMEOUT)
			.answersAsync(String.class);
		this.cluster.advance(MOMENT);
		return answers;
	}

	private void answerForPeer() {
		assertThat(this.unanswered).hasSize(1);
		respond(this.unanswered.get(0), "peer");
		this.cluster.advance(MOMENT);
	}

	private void awaitPeer(MemberStatus status) {
		this.cluster.await("the status " + status, () -> this.self.view("peer").orElseThrow().status() == status,
				Duration.ofMinutes(1));
	}

	private static void respond(ReceivedQuery query, String answer) {
		query.respond(answer.getBytes(StandardCharsets.UTF_8));
	}

}
