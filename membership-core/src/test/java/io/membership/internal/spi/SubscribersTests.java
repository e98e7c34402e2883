package io.membership.internal.spi;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class SubscribersTests {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aFullQueueThrottlesTheProducerOnlyWithBackPressure(boolean backPressure) {
		Subscribers<String> subscribers = new Subscribers<>(Mailbox.Limits.of(2), Mailbox.OverflowPolicy.dropWhenFull(),
				new MailboxMetrics(), new RunningListeners(), Runnable::run, () -> 0);
		List<String> received = new ArrayList<>();
		subscribers.add("paused", received::add, true, (event) -> true, backPressure);
		subscribers.publish("a");
		subscribers.publish("b");
		assertThat(received).isEmpty();
		assertThat(subscribers.isBacklogged()).isEqualTo(backPressure);
	}

}
