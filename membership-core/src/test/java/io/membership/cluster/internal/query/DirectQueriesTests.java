package io.membership.cluster.internal.query;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.membership.cluster.internal.query.DirectQueries.Verdict;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.SerfMessage;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/** Tests for {@link DirectQueries}. */
class DirectQueriesTests {

	private static final long RUN = 7;

	private final MemoryBudget.Share memory = new MemoryBudget(4 << 20).share(MemoryBudget.Use.CALLS);

	private final DirectQueries queries = new DirectQueries(this.memory, RUN);

	@Test
	@Verifies("bound-listeners")
	void aQueryStaysADuplicateAfterItsReplyAndItsBitAreForgotten() {
		for (int id = 0; id < 200_000; id++) {
			assertThat(offer("a", id, 0)).isEqualTo(Verdict.NEW);
			this.queries.cacheReply(query("a", 1, id, RUN), new byte[100]);
		}
		assertThat(this.memory.used()).isBetween(this.memory.limit() / 2, this.memory.limit());
		assertThat(this.queries.cachedReply(query("a", 1, 199_990, RUN))).hasSize(100);
		assertThat(this.queries.cachedReply(query("a", 1, 190_000, RUN))).isNull();
		assertThat(IntStream.range(0, 200_000)).allMatch((id) -> offer("a", id, 0) == Verdict.DUPLICATE);
	}

	@Test
	void aQueryThatThousandsHaveOvertakenStillRuns() {
		offer("a", 1_020_000, 0);
		assertThat(offer("a", 1_000_000, 0)).isEqualTo(Verdict.NEW);
	}

	@Test
	void theSameIdOfAnotherSenderOrRunIsAnotherQuery() {
		offer("a", 5, 0);
		assertThat(offer("b", 5, 0)).isEqualTo(Verdict.NEW);
		assertThat(this.queries.recordQuery(query("a", 2, 5, RUN), 0)).isEqualTo(Verdict.NEW);
	}

	@Test
	void aRetransmissionForNoRunCannotStartAQuery() {
		SerfMessage.Query first = query("a", 1, 5, 0);
		assertThat(this.queries.recordQuery(first.asReplyOnlyRetransmission(), 0)).isEqualTo(Verdict.OTHER_RUN);
		assertThat(this.queries.recordQuery(first, 0)).isEqualTo(Verdict.NEW);
		assertThat(this.queries.recordQuery(first.asReplyOnlyRetransmission(), 0)).isEqualTo(Verdict.DUPLICATE);
	}

	@Test
	void aFloodOfSendersStaysWithinTheBudgetAndDisplacesNoActiveSender() {
		offer("a", 5, 0);
		IntStream.range(0, 10_000).forEach((i) -> offer("forged-" + i, 0xffffffffL - i, 0));
		assertThat(this.memory.used()).isLessThan(this.memory.limit());
		for (int minute = 0; minute < 4; minute++) {
			assertThat(offer("b", 5, minute)).isEqualTo(Verdict.FULL);
			assertThat(offer("a", 5, minute)).isEqualTo(Verdict.DUPLICATE);
		}
		assertThat(offer("b", 5, 4)).isEqualTo(Verdict.NEW);
		assertThat(offer("a", 5, 4)).isEqualTo(Verdict.DUPLICATE);
		assertThat(this.memory.used()).as("with two senders left").isLessThan(2000);
	}

	@Test
	void aSenderWithAnOverlongNameGetsNoMemory() {
		String name = "x".repeat(10_000);
		assertThat(offer(name, 5, 0)).isEqualTo(Verdict.FULL);
		this.queries.cacheReply(query(name, 1, 5, RUN), new byte[100]);
		assertThat(this.queries.cachedReply(query(name, 1, 5, RUN))).isNull();
		assertThat(this.memory.used()).isZero();
	}

	@Test
	void aWindowIsChargedToTheBudgetAndShrinksWhenSendersAreAdded() {
		offer("a", 0, 0);
		long smallWindow = this.memory.used();
		assertThat(smallWindow).isGreaterThan(500);
		offer("a", 60_000, 0);
		assertThat(this.memory.used()).isCloseTo(smallWindow + 60_000 / Byte.SIZE, within(16L));
		IntStream.range(1, 32).forEach((i) -> offer("sender-" + i, 0, 0));
		assertThat(this.memory.used()).isCloseTo(32 * smallWindow, within(500L));
		assertThat(offer("a", 60_000, 0)).isEqualTo(Verdict.DUPLICATE);
	}

	@Test
	void aNewSenderEvictsRepliesFromAFullCache() {
		for (int id = 0; id < 2000; id++) {
			offer("a", id, 0);
			this.queries.cacheReply(query("a", 1, id, RUN), new byte[100]);
		}
		offer("b", 0, 0);
		assertThat(this.memory.used()).isBetween(this.memory.limit() - 500, this.memory.limit());
	}

	@Test
	void aLongPauseForgetsNoSender() {
		offer("a", 5, 0);
		offer("b", 5, 600);
		assertThat(offer("a", 5, 600)).isEqualTo(Verdict.DUPLICATE);
	}

	private Verdict offer(String sender, long id, int minute) {
		return this.queries.recordQuery(query(sender, 1, id, RUN), Duration.ofMinutes(minute).toNanos());
	}

	private static SerfMessage.Query query(String sender, long run, long id, long toRun) {
		return new SerfMessage.Query(1, id, new byte[] { 127, 0, 0, 1 }, 1, sender, List.of(),
				SerfMessage.Query.FLAG_NO_BROADCAST, 0, 1, "echo", new byte[0], "", run, toRun);
	}

}
