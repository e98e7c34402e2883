package io.membership.leadership.internal.table;

import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ClockFloorTests {

	private final AtomicLong nanos = new AtomicLong(-77_000_000);

	private final ClockFloor clock = new ClockFloor(this.nanos::get, 1000);

	private void pass(long millis) {
		this.nanos.addAndGet(millis * 1_000_000);
	}

	@Test
	void aLateEntryDoesNotTurnTheClockBack() {
		this.clock.observeLeaderTime(1, 5000);
		pass(400);
		this.clock.observeLeaderTime(1, 5100);
		assertThat(this.clock.millis()).isEqualTo(5400);
		this.clock.observeLeaderTime(1, 5500);
		assertThat(this.clock.millis()).isEqualTo(5500);
	}

	@Test
	void theClockOfANewLeaderCanBeBehind() {
		this.clock.observeLeaderTime(1, 5000);
		pass(900);
		this.clock.observeLeaderTime(2, 5600);
		assertThat(this.clock.millis()).isEqualTo(5600);
	}

	@Test
	void runsSlowerThanAnyOtherClock() {
		this.clock.observeLeaderTime(1, 5000);
		pass(100_000);
		assertThat(this.clock.millis()).isEqualTo(5000 + 99_900);
	}

}
