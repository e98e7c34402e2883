package io.membership.campaign;

import java.util.List;
import java.util.stream.LongStream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The defaults are no worse than plain gossip. {@code -Dcampaign.seeds} and
 * {@code -Dcampaign.start} choose the seeds, and {@code -Dcampaign.seed} plays one, as in
 * {@link CampaignTests}.
 * <p>
 * Each scenario runs with the defaults, and again without direct copies and the exit
 * watch. The defaults must not lose or repeat more messages, cause more false failures,
 * or be clearly slower at the 99th percentile. Loss and delay are not compared if an
 * episode's load can overflow the small queue of a blocked listener, or the event buffer
 * during a partition. The defaults can lose more in those cases.
 */
class DifferentialTests {

	private static final int SEEDS = 50;

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.membership");

	private final Level level = this.logger.getLevel();

	@BeforeEach
	void quiet() {
		this.logger.setLevel(Level.ERROR);
	}

	@AfterEach
	void restore() {
		this.logger.setLevel(this.level);
	}

	@Tag("ci")
	@Test
	@DisabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	void theDefaultsAreNoWorseThanPlainGossipUnderTheFaultsThatTargetThem() {
		assertThat(Differential.failures(Fault.targeted(1))).isEmpty();
	}

	@Test
	@Tag("slow")
	@DisabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	void theDefaultsAreNoWorseThanPlainGossipInAnyScenario() {
		long start = Long.getLong("campaign.start", 1);
		long count = Long.getLong("campaign.seeds", SEEDS);
		assertThat(Differential.failures(LongStream.range(start, start + count).mapToObj(Variant::of).toList()))
			.isEmpty();
	}

	@Test
	@EnabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	void theDefaultsAreNoWorseThanPlainGossipInOneScenario() {
		assertThat(Differential.failures(List.of(CampaignTests.chosen()))).isEmpty();
	}

}
