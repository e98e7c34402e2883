package io.membership.cluster;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.membership.simulation.LinkConditions;
import io.membership.simulation.Middleboxes;
import io.membership.simulation.Network;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Calls whose request or answer travels on a link, in virtual time. */
class LargeCallTests extends ClusterScenario {

	private static final Duration ROUND_TRIP = Duration.ofMillis(250);

	private static final int LARGE = 4096;

	private final Network network = this.simulation.network();

	private final Middleboxes middleboxes = this.network.middleboxes();

	private final List<ReceivedQuery> runs = new ArrayList<>();

	private int answerSize = LARGE;

	@BeforeEach
	void formTwoMembers() {
		form(2);
		node(1).onQuery((query) -> {
			this.runs.add(query);
			query.respond(new byte[this.answerSize]);
		});
	}

	@Test
	void aCallOnAnOpenLinkTakesOneRoundTrip() {
		openLinks(ROUND_TRIP);
		assertThat(timeCalls(1)).isLessThan(ROUND_TRIP.plusMillis(10));
	}

	@Test
	void aHundredCallersDoNotWaitForEachOther() {
		openLinks(ROUND_TRIP);
		assertThat(timeCalls(100)).isLessThan(ROUND_TRIP.multipliedBy(5));
	}

	@Test
	@Tag("ci")
	void aFullLinkCarriesTheNewestCallAndDropsExpiredOnes() {
		this.answerSize = 10;
		openLinks(ROUND_TRIP);
		// The send buffer takes nine of these calls per one-way trip, or 81 in a second.
		for (int i = 0; i < 90; i++) {
			call(500_000, Duration.ofSeconds(1));
		}
		this.world.advance(Duration.ofMillis(750));
		call(LARGE, Duration.ofMillis(240));
		run(5);
		assertThat(this.runs).hasSizeLessThan(90).anyMatch((run) -> run.payload().length == LARGE);
	}

	@ParameterizedTest
	@CsvSource({ "4096, 4096, 1", "4096, 10, 1", "10, 4096, 1", "4096, 4096, 100" })
	void aCallWithTheDefaultTimeoutSurvivesLinksThatANatHasForgotten(int requestSize, int answerSize, int roundTrip) {
		this.answerSize = answerSize;
		openLinks(Duration.ofMillis(roundTrip));
		run(2);
		this.middleboxes.forgetConnections(node(0).address());
		assertAnswered(call(requestSize));
		run(15);
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void replacingBothLinksBetweenRegionsTakesLessThanTheDefaultTimeout() {
		openLinks(ROUND_TRIP);
		this.middleboxes.forgetConnections(node(0).address());
		assertAnswered(call(LARGE));
	}

	@Test
	void aCallWithTheDefaultTimeoutOpensBothLinksBetweenRegions() {
		this.network.latency(Duration.ofMillis(125), Duration.ofMillis(125));
		assertAnswered(call(LARGE));
	}

	/** The link breaks before the request arrives, after that, or during the answer. */
	@ParameterizedTest
	@ValueSource(ints = { 10, 100, 150, 240 })
	void aCallIsAnsweredAndRunsOnceIfItsLinkBreaks(int afterMillis) {
		openLinks(ROUND_TRIP);
		PendingQuery call = call(LARGE);
		this.world.advance(Duration.ofMillis(afterMillis));
		this.middleboxes.resetConnections(node(0).address());
		assertAnswered(call);
		run(15);
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void aRepeatDoesNotRunAgainAfterAnUnnoticedRestart() {
		openLinks(ROUND_TRIP);
		this.network.link(node(1).address(), node(0).address(), LinkConditions.GOOD.withStreamsBlocked());
		PendingQuery call = call(LARGE, Duration.ofSeconds(20));
		this.world.await("the call runs", () -> !this.runs.isEmpty(), Duration.ofSeconds(1));
		this.middleboxes.forgetConnections(node(1).address());
		this.network.link(node(1).address(), node(0).address(), null);
		this.network.silent(node(1).address(), true);
		node(1).crash();
		node(1).start().join(node(0));
		assertThat(finish(call.result()).refusals()).hasEntrySatisfying("n1",
				(reason) -> assertThat(reason).contains("restarted"));
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void aCallIsNotRepeatedOnceItsRecipientMayHaveForgottenIt() {
		openLinks(ROUND_TRIP);
		this.middleboxes.forgetConnections(node(0).address());
		PendingQuery call = call(LARGE, Duration.ofMinutes(10));
		this.world.advance(Duration.ofMillis(10));
		node(0).pause(Duration.ofSeconds(61));
		run(90);
		assertThat(failure(call.result())).isInstanceOf(IOException.class);
		assertThat(this.runs).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 4 })
	void aCallOutlastsAPauseOfItsRecipient(int seconds) {
		openLinks(Duration.ofMillis(1));
		node(1).pause(Duration.ofSeconds(seconds));
		assertAnswered(call(LARGE, Duration.ofSeconds(seconds + 1)));
		run(15);
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void aCallFailsQuicklyIfItsConnectionsAreRefused() {
		this.middleboxes.reject(node(0).address(), node(1).address());
		PendingQuery call = call(LARGE);
		run(1);
		assertThat(call.result()).isCompletedExceptionally();
	}

	/** Only a link that has not been opened before is affected by the firewall. */
	@Test
	void neitherAnIdleClusterNorASmallCallOpensALink() {
		this.answerSize = 100;
		run(20);
		assertAnswered(call(100));
		this.middleboxes.reject(node(0).address(), node(1).address());
		assertThat(failure(call(LARGE).result())).isInstanceOf(ConnectException.class);
	}

	@Test
	void anIdleLinkIsClosed() {
		openLinks(Duration.ofMillis(1));
		this.middleboxes.reject(node(0).address(), node(1).address());
		assertAnswered(call(LARGE));
		run(40);
		assertThat(failure(call(LARGE).result())).isInstanceOf(ConnectException.class);
	}

	private Duration timeCalls(int concurrent) {
		Duration start = this.simulation.now();
		Stream.generate(() -> call(LARGE)).limit(concurrent).toList().forEach(this::assertAnswered);
		return this.simulation.now().minus(start);
	}

	private void openLinks(Duration roundTrip) {
		this.network.latency(roundTrip.dividedBy(2), roundTrip.dividedBy(2));
		assertAnswered(call(LARGE));
		run(1);
		this.runs.clear();
	}

	private PendingQuery call(int size) {
		return call(size, Duration.ZERO);
	}

	private PendingQuery call(int size, Duration timeout) {
		return node(0).cluster()
			.query(QueryRequest.of("call", new byte[size]).toNodes(List.of("n1")).withTimeout(timeout), new Answers());
	}

	private void assertAnswered(PendingQuery call) {
		assertThat(finish(call.result()).answers()).hasSize(1);
	}

}
