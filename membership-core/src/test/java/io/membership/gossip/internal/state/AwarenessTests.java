package io.membership.gossip.internal.state;

import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.runtime.MailboxMetrics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The local health score of Lifeguard. */
class AwarenessTests {

	private final MemberlistMetrics metrics = new MemberlistMetrics(0, new MailboxMetrics());

	private final Awareness awareness = new Awareness(8, this.metrics);

	@ParameterizedTest
	@CsvSource({ "0, 0, 0, 1", "0, -1, 0, 1", "0, -10, 0, 1", "0, 1, 1, 2", "1, -1, 0, 1", "0, 10, 7, 8", "7, 1, 7, 8",
			"7, -1, 6, 7", "6, -1, 5, 6", "7, -100, 0, 1" })
	void theScoreStaysInRangeAndScalesTimeoutsByItsValuePlusOne(int before, int delta, int after, int factor) {
		this.awareness.adjustScore(before);
		this.awareness.adjustScore(delta);
		assertThat(this.awareness.scaleTimeout(1000)).isEqualTo(1000L * factor);
		assertThat(this.metrics.healthScore()).isEqualTo(after);
	}

	@Test
	void aScoreThatMayNotRiseStaysAtZero() {
		Awareness flat = new Awareness(1, this.metrics);
		flat.adjustScore(5);
		assertThat(this.metrics.healthScore()).isZero();
		assertThat(flat.scaleTimeout(1000)).isEqualTo(1000);
	}

}
