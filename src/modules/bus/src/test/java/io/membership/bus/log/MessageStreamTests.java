package io.membership.bus.log;

import io.membership.runtime.MemoryBudget;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MessageStreamTests {

	private final MessageStream stream = new MessageStream(0,
			new MemoryBudget(1L << 30).share(MemoryBudget.Use.CHANNELS));

	@Test
	void messagesThatAreMissingForTooLongAreLost() {
		take(1);
		take(4);
		assertThat(this.stream.giveUp(MessageStream.PATIENCE.toNanos() - 1)).isZero();
		assertThat(this.stream.giveUp(MessageStream.PATIENCE.toNanos())).isEqualTo(2);
		assertThat(this.stream.contains(2)).isTrue();
	}

	@Test
	void messagesBeforeVeryManyOthersAreLostAtOnce() {
		for (int number = 4; number <= MessageStream.MAX_LATER + 4; number++) {
			take(number);
		}
		assertThat(this.stream.complete()).isEqualTo(this.stream.end());
		assertThat(this.stream.giveUp(0)).isEqualTo(3);
		assertThat(this.stream.giveUp(0)).isZero();
	}

	private void take(long number) {
		assertThat(this.stream.take(number, 0)).isTrue();
	}

}
