package io.membership.leadership.internal.table;

import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LeaderClockTests {

	@Test
	void advancesFromItsInitialValue() {
		AtomicLong nanos = new AtomicLong(-77_000_000);
		LeaderClock clock = new LeaderClock(nanos::get, 1000);
		nanos.addAndGet(300_000_000);
		assertThat(clock.millis()).isEqualTo(1300);
	}

}
