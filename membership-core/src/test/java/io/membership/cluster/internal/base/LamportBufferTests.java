package io.membership.cluster.internal.base;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.cluster.internal.base.LamportBuffer.Slot;
import io.membership.cluster.internal.base.LamportBuffer.Verdict;
import io.membership.internal.spi.MemoryBudget;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Which events and queries are new, by Lamport time. */
class LamportBufferTests {

	private static final MemoryBudget.Share MEMORY = new MemoryBudget(1L << 30).share(MemoryBudget.Use.EVENTS);

	/** As user events have it: the name and the bytes of the payload. */
	private record Key(String name, ByteBuffer payload) {

		private static Key of(String name, String payload) {
			return new Key(name, ByteBuffer.wrap(payload.getBytes(StandardCharsets.UTF_8)));
		}

	}

	private record Heard(long time, String entry) {
	}

	private final LamportClock clock = new LamportClock(() -> Long.MAX_VALUE, () -> {
	});

	private final LamportBuffer<String, String> buffer = new LamportBuffer<>(this.clock, 8, String::length, MEMORY);

	/** With 8 slots, after the time 100 was seen, so that the clock is 101. */
	@ParameterizedTest
	@CsvSource({ "100, other, NEW", "101, first, NEW", "1000, first, NEW", "100, first, DUPLICATE", "93, first, NEW",
			"92, first, OLD", "0, first, OLD", "-1, first, TOO_FAR_AHEAD", "1048678, first, TOO_FAR_AHEAD",
			"1048677, first, NEW" })
	void anEntryIsClassifiedByItsTimeAndItsKey(long time, String key, Verdict verdict) {
		assertThat(offer(100, "first")).isEqualTo(Verdict.NEW);
		assertThat(offer(time, key)).isEqualTo(verdict);
	}

	@Property(tries = 300)
	void theSameEntriesGiveTheSameBufferRegardlessOfOrderAndDuplicates(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		List<Heard> heard = draw.list(40, () -> new Heard(draw.between(100, 107), draw.text(2)));
		List<Heard> again = new ArrayList<>(heard);
		again.addAll(heard.subList(0, draw.between(0, heard.size())));
		assertThat(held(draw.shuffled(again))).isEqualTo(held(heard));
	}

	private static Map<Long, Set<String>> held(List<Heard> heard) {
		LamportClock clock = new LamportClock(() -> 0, () -> {
		});
		LamportBuffer<String, String> buffer = new LamportBuffer<>(clock, 8, String::length, MEMORY);
		heard.forEach((each) -> buffer.offer(each.time(), each.entry(), each.entry()));
		return buffer.slots().stream().collect(Collectors.toMap(Slot::time, (slot) -> Set.copyOf(slot.entries())));
	}

	@Property(tries = 100)
	void theClockFollowsTheGreatestTimeOffered(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		LamportClock following = new LamportClock(() -> 0, () -> {
		});
		LamportBuffer<String, String> ring = new LamportBuffer<>(following, 8, String::length, MEMORY);
		long greatest = 0;
		for (int i = 0; i < 20; i++) {
			long time = draw.between(0, (int) LamportClock.MAX_JUMP);
			ring.offer(time, "key", "entry");
			greatest = Math.max(greatest, time);
			assertThat(following.time()).isEqualTo(greatest + 1);
		}
	}

	@ParameterizedTest
	@CsvSource({ "0", "1", "7" })
	void whileTheClockIsWithinTheRingNothingIsOld(long time) {
		offer(7, "late");
		assertThat(this.clock.time()).isEqualTo(8);
		assertThat(offer(time, "early")).isEqualTo(Verdict.NEW);
	}

	@Test
	void aLaterTimeTakesTheSlotOfAnEarlierOne() {
		offer(3, "a");
		offer(11, "a");
		assertThat(offer(3, "a")).isEqualTo(Verdict.OLD);
		assertThat(offer(11, "a")).isEqualTo(Verdict.DUPLICATE);
		assertThat(this.buffer.slots()).containsExactly(new Slot<>(11, List.of("a@11")));
	}

	@Test
	void eventsAreDuplicatesOnlyIfNameAndPayloadMatch() {
		LamportBuffer<Key, String> events = new LamportBuffer<>(this.clock, 8, String::length, MEMORY);
		assertThat(events.offer(5, Key.of("deploy", "1"), "")).isEqualTo(Verdict.NEW);
		assertThat(events.offer(5, Key.of("deploy", "2"), "")).isEqualTo(Verdict.NEW);
		assertThat(events.offer(5, Key.of("restart", "1"), "")).isEqualTo(Verdict.NEW);
		assertThat(events.offer(5, Key.of("deploy", "1"), "")).isEqualTo(Verdict.DUPLICATE);
		assertThat(events.offer(6, Key.of("deploy", "1"), "")).isEqualTo(Verdict.NEW);
	}

	@Test
	void queriesAreDuplicatesIfTheirIdsMatch() {
		LamportBuffer<Integer, String> queries = new LamportBuffer<>(this.clock, LamportBuffer.DEFAULT_SIZE,
				String::length, MEMORY);
		assertThat(queries.offer(5, 0x7fffffff, "")).isEqualTo(Verdict.NEW);
		assertThat(queries.offer(5, 17, "")).isEqualTo(Verdict.NEW);
		assertThat(queries.offer(5, 17, "")).isEqualTo(Verdict.DUPLICATE);
	}

	@Test
	void anEntryBeforeTheLimitIsOldEvenIfItIsInTheRing() {
		this.buffer.ignoreBefore(40);
		this.buffer.ignoreBefore(20);
		assertThat(this.buffer.oldestAcceptedTime()).isEqualTo(40);
		assertThat(offer(39, "a")).isEqualTo(Verdict.OLD);
		assertThat(offer(40, "a")).isEqualTo(Verdict.NEW);
	}

	@Test
	void anOldEntryIsNotRemembered() {
		this.buffer.ignoreBefore(40);
		offer(39, "a");
		assertThat(this.buffer.slots()).isEmpty();
	}

	@Test
	void timesAreUnsigned() {
		this.clock.witnessAllowingJump(Long.MAX_VALUE - 1);
		assertThat(offer(Long.MAX_VALUE, "a")).isEqualTo(Verdict.NEW);
		assertThat(offer(Long.MIN_VALUE, "a")).isEqualTo(Verdict.NEW);
		assertThat(offer(Long.MIN_VALUE, "a")).isEqualTo(Verdict.DUPLICATE);
		assertThat(offer(5, "a")).isEqualTo(Verdict.OLD);
		assertThat(this.buffer.slots()).extracting(Slot::time).containsExactly(Long.MAX_VALUE, Long.MIN_VALUE);
	}

	@Test
	void aFullStateContainsTheFilledSlotsInTimeOrder() {
		offer(9, "late");
		offer(6, "b");
		offer(6, "a");
		assertThat(this.buffer.slots()).containsExactly(new Slot<>(6, List.of("b@6", "a@6")),
				new Slot<>(9, List.of("late@9")));
	}

	@Test
	void aFloodOfEntriesWithTheSameTimeIsCapped() {
		for (int i = 0; i < LamportBuffer.MAX_PER_SLOT; i++) {
			assertThat(offer(5, "flood" + i)).isEqualTo(Verdict.NEW);
		}
		assertThat(offer(5, "one more")).isEqualTo(Verdict.BUFFER_FULL);
		assertThat(offer(5, "flood7")).isEqualTo(Verdict.DUPLICATE);
		assertThat(offer(6, "the next")).isEqualTo(Verdict.NEW);
	}

	@Test
	@Verifies("bound-recent-messages")
	void theEarliestTimesAreEvictedForALaterOneWhenTheByteBudgetIsExhausted() {
		offer(5, "early");
		int eighth = (int) LamportBuffer.MAX_BYTES / 8;
		for (int i = 0; i < 7; i++) {
			assertThat(offerBytes(6, "flood" + i, eighth)).isEqualTo(Verdict.NEW);
		}
		assertThat(offerBytes(6, "one more", eighth)).isEqualTo(Verdict.BUFFER_FULL);
		assertThat(offer(5, "early")).isEqualTo(Verdict.OLD);
		assertThat(offerBytes(7, "the next", eighth)).isEqualTo(Verdict.NEW);
		assertThat(offer(6, "flood0")).isEqualTo(Verdict.OLD);
		assertThat(this.buffer.slots()).extracting(Slot::time).containsExactly(7L);
	}

	@Test
	@Verifies({ "bound-listeners", "bound-recent-messages" })
	void theEntriesStayWithinTheirShareOfASmallMemoryBudget() {
		MemoryBudget.Share memory = new MemoryBudget(100_000).share(MemoryBudget.Use.EVENTS);
		LamportBuffer<String, String> small = new LamportBuffer<>(this.clock, 8, String::length, memory);
		for (int time = 1; time <= 3; time++) {
			assertThat(small.offer(time, "a", "x".repeat(5000))).isEqualTo(Verdict.NEW);
			assertThat(memory.used()).isBetween(5000L, memory.limit());
		}
	}

	@Test
	void entriesOlderThanAFloodAreRejectedAndNewerOnesAreAccepted() {
		int half = (int) LamportBuffer.MAX_BYTES / 2 - 300;
		offerBytes(20, "flood", half);
		offerBytes(20, "again", half);
		offerBytes(20, "fills", 80);
		assertThat(offer(19, "before")).isEqualTo(Verdict.BUFFER_FULL);
		assertThat(offer(21, "after")).isEqualTo(Verdict.NEW);
	}

	@Test
	void aSlotThatIsReusedForALaterTimeReleasesItsBytes() {
		int third = (int) LamportBuffer.MAX_BYTES / 3;
		for (int time = 0; time < 80; time += 8) {
			assertThat(offerBytes(time, "a", third)).isEqualTo(Verdict.NEW);
			assertThat(offerBytes(time, "b", third)).isEqualTo(Verdict.NEW);
			assertThat(this.buffer).extracting("ignoredBefore").isEqualTo(0L);
		}
	}

	private Verdict offerBytes(long time, String key, int bytes) {
		return this.buffer.offer(time, key, "x".repeat(bytes));
	}

	private Verdict offer(long time, String key) {
		return this.buffer.offer(time, key, key + "@" + time);
	}

}
