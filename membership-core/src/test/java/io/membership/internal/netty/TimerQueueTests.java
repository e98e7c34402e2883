package io.membership.internal.netty;

import java.util.Collection;
import java.util.concurrent.TimeUnit;

import io.membership.testing.PrivateFields;
import io.membership.testing.Verifies;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link TimerQueue}. */
class TimerQueueTests {

	@ParameterizedTest
	@CsvSource({ "0, 1024", "1000, 2000" })
	@Verifies("bound-timers")
	void canceledTimersArePurgedWhenTheQueueHasDoubled(int active, int limit) {
		TimerQueue timers = new TimerQueue(new EmbeddedChannel().eventLoop(), new ErrorBoundary());
		Collection<?> queue = (Collection<?>) PrivateFields.get(timers, "timers");
		int largest = 0;
		for (int i = 0; i < 5000; i++) {
			TimerQueue.Timer timer = timers.schedule(TimeUnit.DAYS.toNanos(1), () -> {
			});
			if (i >= active) {
				timer.cancel();
			}
			largest = Math.max(largest, queue.size());
		}
		assertThat(largest).isEqualTo(limit);
	}

}
