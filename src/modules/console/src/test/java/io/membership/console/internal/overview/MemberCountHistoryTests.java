package io.membership.console.internal.overview;

import java.time.Instant;

import io.membership.console.internal.overview.MemberCountHistory.Sample;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MemberCountHistoryTests {

	private final MemberCountHistory counts = new MemberCountHistory();

	@Test
	void onlyTheChangesOfTheLastHourAreKept() {
		for (int i = 0; i < 72_000; i++) {
			this.counts.recordSample(Instant.ofEpochMilli(500L * i), i, 0);
		}
		assertThat(this.counts.samples()).hasSize(3601);
		this.counts.recordSample(Instant.ofEpochSecond(100_000), 71_999, 0);
		assertThat(this.counts.samples()).containsExactly(new Sample(35_999, 71_999, 0));
	}

}
