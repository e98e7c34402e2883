package io.membership.gossip.internal.state;

import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.spi.MailboxMetrics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The local health score of Lifeguard. */
class AwarenessTests {

	private final MemberlistMetrics metrics = new MemberlistMetrics(0, new MailboxMetrics());

	@ParameterizedTest
	@CsvSource({ "0, 0, 0", "3, 1, 4", "4, 1, 4", "6, -1, 3", "2, -2, 0", "2, -3, 0", "-2, 1, 1" })
	void theScoreStaysBelowTheMultiplierAndStretchesTimeouts(int first, int second, int score) {
		Awareness awareness = new Awareness(5, this.metrics);
		awareness.adjustScore(first);
		awareness.adjustScore(second);
		assertThat(this.metrics.healthScore()).isEqualTo(score);
		assertThat(awareness.isHealthy()).isEqualTo(score == 0);
		assertThat(awareness.scaleTimeout(70)).isEqualTo(70L * (score + 1));
	}

	@Test
	void aScoreThatMayNotRiseStaysAtZero() {
		Awareness flat = new Awareness(1, this.metrics);
		flat.adjustScore(5);
		assertThat(this.metrics.healthScore()).isZero();
		assertThat(flat.scaleTimeout(1000)).isEqualTo(1000);
	}

}
