package io.membership.leadership.internal.session;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LeaseClockTests {

	private long nanos;

	private long wall;

	private long stalled;

	private LeaseClock clock;

	@BeforeEach
	void start() {
		this.clock = new LeaseClock(() -> this.nanos, () -> this.wall, () -> this.stalled);
	}

	@Test
	void followsTheMonotonicClock() {
		this.nanos += 5_000_000_000L;
		this.wall += 5_500;
		assertThat(this.clock.nanos()).isEqualTo(5_000_000_000L);
	}

	@Test
	void countsStallsTwice() {
		this.nanos += 5_000_000_000L;
		this.wall += 5_000;
		this.stalled = 4_000_000_000L;
		assertThat(this.clock.nanos()).isEqualTo(9_000_000_000L);
	}

	@Test
	void countsASuspensionOfTheMachine() {
		this.wall += 60_000;
		assertThat(this.clock.nanos()).isEqualTo(60_000_000_000L);
		assertThat(this.clock.nanos()).isEqualTo(60_000_000_000L);
	}

	@Test
	void neverGoesBackWithTheWallClock() {
		this.wall -= 60_000;
		this.nanos += 1;
		assertThat(this.clock.nanos()).isEqualTo(1);
		this.nanos += 1;
		assertThat(this.clock.nanos()).isEqualTo(2);
	}

}
