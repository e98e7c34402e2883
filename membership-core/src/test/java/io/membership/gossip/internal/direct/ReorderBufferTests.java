package io.membership.gossip.internal.direct;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.membership.gossip.internal.direct.DirectMessage.Range;
import io.membership.runtime.MemoryBudget;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The messages of one stream, which may arrive in any order. */
class ReorderBufferTests {

	private final List<String> delivered = new ArrayList<>();

	private final MemoryBudget.Share memory = new MemoryBudget(100_000).share(MemoryBudget.Use.DIRECT);

	private final ReorderBuffer reorderBuffer = new ReorderBuffer(1, this.memory,
			(message) -> this.delivered.add(new String(message, StandardCharsets.UTF_8)));

	@Test
	void aMessageWaitsForTheEarlierOneThatIsMissing() {
		arrive(1, 3, 4, 6);
		assertThat(this.delivered).containsExactly("1");
		assertThat(this.reorderBuffer.missing()).containsExactly(new Range(2, 1), new Range(5, 1));
		arrive(2);
		assertThat(this.delivered).containsExactly("1", "2", "3", "4");
		arrive(5);
		assertThat(this.delivered).containsExactly("1", "2", "3", "4", "5", "6");
		assertThat(this.reorderBuffer.isComplete()).isTrue();
	}

	@Test
	void messagesThatAreGivenUpHoldNothingBack() {
		arrive(2, 5);
		assertThat(this.reorderBuffer.giveUp(6)).isEqualTo(3);
		assertThat(this.delivered).containsExactly("2", "5");
		assertThat(this.reorderBuffer.isComplete()).isTrue();
	}

	@Test
	void aMessageOfWhichAnotherMemberTellsIsMissingToo() {
		arrive(1);
		this.reorderBuffer.extend(4);
		assertThat(this.reorderBuffer.missing()).containsExactly(new Range(2, 2));
	}

	@Test
	void aForgedNumberNeitherFillsTheMemoryNorStopsRealMessages() {
		arrive(1);
		arrive(Long.MAX_VALUE);
		arrive(1L << 40);
		this.reorderBuffer.extend(Long.MAX_VALUE);
		assertThat(this.reorderBuffer.end()).isEqualTo(2 + ReorderBuffer.WINDOW);
		arrive(2, 3);
		assertThat(this.delivered).contains("1", "2", "3");
		// the sender says what there is
		assertThat(this.reorderBuffer.limit(1, 4)).isZero();
		assertThat(this.reorderBuffer.isComplete()).isTrue();
	}

	@Test
	void messagesForWhichThereIsNoMemoryAreDeliveredAtOnceAndCountAsMissing() {
		arrive(1);
		for (int number = 3; number < 1000; number++) {
			arrive(number);
		}
		assertThat(this.memory.used()).isPositive().isLessThanOrEqualTo(this.memory.limit());
		assertThat(this.delivered).contains("999").doesNotContain("3");
		arrive(2);
		while (!this.reorderBuffer.isComplete()) {
			this.reorderBuffer.missing().forEach((range) -> arrive(range.first()));
		}
		assertThat(Set.copyOf(this.delivered)).hasSize(999);
		assertThat(this.memory.used()).isZero();
	}

	@Test
	void aMessageBeforeAForgedLimitIsStillDelivered() {
		arrive(1);
		this.reorderBuffer.extend(100);
		this.reorderBuffer.limit(50, 100);
		arrive(2);
		assertThat(this.delivered).containsExactly("1", "2");
	}

	private void arrive(long... numbers) {
		for (long number : numbers) {
			this.reorderBuffer.arrive(number, Long.toString(number).getBytes(StandardCharsets.UTF_8));
		}
	}

}
