package io.membership.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.membership.catalog.internal.replica.CatalogReplica;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs whole clusters under faults that a seed decides. The seeds are fixed, so a failure
 * is always caused by a change. {@code -Dcampaign.seeds=1000} plays more seeds,
 * {@code -Dcampaign.start=N} plays other ones, and {@code -Dcampaign.seed=N} plays one
 * and writes its timeline. Negative seeds yield clusters with Serf agents, and
 * {@code -Dcampaign.mixed=1000} plays more of those.
 */
class CampaignTests {

	private static final int FEW_SEEDS = 20;

	private static final int SEEDS = 300;

	private static final int MIXED_SEEDS = 100;

	/** Rare branches that so many seeds take: without them a campaign proves little. */
	private static final List<String> RARE = List.of("MemberlistMetrics VOID", "MemberlistMetrics TCP",
			"MemberlistMetrics INDIRECT", "MemberlistMetrics ACCUSATIONS_SUPPRESSED", "MemberlistMetrics REFUTED",
			"MemberlistMetrics OVERTAKEN", "MemberlistMetrics NAME_CONFLICTS", "TopicMetrics LOST",
			"ClusterMetrics NAME_CONFLICTS", "ClusterMetrics SNAPSHOT_ERRORS", "ChannelMetrics EXCHANGES_FAILED",
			"dropped DECRYPTION_FAILED", "dropped WRONG_NODE");

	/** Rare branches that are logged instead of counted. */
	private static final List<String> RARE_LINES = List.of("Several members do not respond",
			"Ignoring services from a past run");

	private static final int MANY_SEEDS = 1000;

	/** Branches that only many seeds take reliably. */
	private static final List<String> VERY_RARE = List.of("ClusterMetrics EVENTS_TOO_OLD", "dropped CLOCK_JUMP",
			"dropped INCARNATION_RESERVED", "dropped VERSION_INVALID", "dropped LABEL_MISMATCH");

	private static final Path MODULE = Path.of(System.getProperty("basedir", ""));

	private static final Path FAILED_SEEDS = MODULE.resolve("src/test/resources/io/membership/campaign/seeds.txt");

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

	@Test
	@DisabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	@Tag("ci")
	void aSmallClusterRecoversFromAPartition() {
		Campaign campaign = new Campaign(FAILED_SEEDS);

		campaign.playVariants(List.of(Variant.of(1, Fault.PARTITION)));
		assertThat(campaign.failures()).isEmpty();
	}

	@Test
	@Tag("ci")
	@DisabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	void smallClustersRecoverFromOneKindOfFault() {
		Campaign campaign = new Campaign(FAILED_SEEDS);
		campaign.playVariants(Fault.targeted(1));
		campaign.playVariants(List.of(Variant.of(1, Fault.SLOW_LEAVE), Variant.of(1, Fault.UNSEEN_RESTART)));
		campaign
			.playVariants(LongStream.rangeClosed(2, 4).mapToObj((seed) -> Variant.of(seed, Fault.PARTITION)).toList());

		assertThat(campaign.failures()).isEmpty();
	}

	@Test
	@Tag("ci")
	@DisabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	void theClustersOfTheFirstSeedsRecoverFromTheirFaults() throws IOException {
		Campaign campaign = new Campaign(FAILED_SEEDS);
		campaign.play(campaign.known());
		campaign.play(LongStream.rangeClosed(1, FEW_SEEDS).boxed().toList());
		assertThat(campaign.failures()).isEmpty();
	}

	@Test
	@Tag("ci")
	@DisabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	@Verifies("serf-between-applications")
	void aFewClustersWithAgentsRecoverFromTheirFaults() {
		Campaign campaign = new Campaign(FAILED_SEEDS);
		campaign.play(seedsWithAgents(2, 6));
		// These fail unless members recover the run IDs that agents have stripped.
		campaign.play(List.of(-36L, -58L, -85L));
		assertThat(campaign.failures()).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "SEND_EXCEPTIONS", "TASK_EXCEPTION" })
	@Tag("ci")
	@DisabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	void afterExceptionsEachMemberWorksCompletelyOrHasReportedThatItStopped(Fault fault) {
		Campaign campaign = new Campaign(FAILED_SEEDS);
		campaign.playVariants(LongStream.rangeClosed(1, Long.getLong("campaign.seeds", FEW_SEEDS))
			.mapToObj((seed) -> Variant.of(seed, fault))
			.toList());
		assertThat(campaign.failures()).isEmpty();
	}

	@Test
	@Tag("slow")
	@DisabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	void everyClusterRecoversFromItsFaults() throws IOException {
		long start = Long.getLong("campaign.start", 1);
		long count = Long.getLong("campaign.seeds", SEEDS);
		Campaign campaign = new Campaign(FAILED_SEEDS);
		List<String> logged = new ArrayList<>();
		try (RecordedLog suspicions = new RecordedLog("io.membership.gossip.internal.probe.SuspicionPolicy",
				Level.WARN); RecordedLog catalog = new RecordedLog(CatalogReplica.class.getName())) {
			campaign.play(campaign.known());
			campaign.play(LongStream.range(start, start + count).boxed().toList());
			logged.addAll(suspicions.messages());
			logged.addAll(catalog.messages());
		}
		campaign.remember();
		Files.writeString(MODULE.resolve("target/campaign.md"),
				"# Campaign of " + count + " seeds from " + start + "\n\nReports that a running member has failed: "
						+ campaign.report().falseFailures() + "\n" + campaign.report() + campaign.reached());
		assertThat(campaign.failures()).isEmpty();
		String branches = "branches that no member has taken";
		if (count >= SEEDS) {
			assertThat(campaign.reached().missing(RARE)).as(branches).isEmpty();
			assertThat(RARE_LINES).as(branches)
				.allMatch((rare) -> logged.stream().anyMatch((line) -> line.startsWith(rare)));
		}
		if (count >= MANY_SEEDS) {
			assertThat(campaign.reached().missing(VERY_RARE)).as(branches).isEmpty();
		}
	}

	@Test
	@Tag("slow")
	@DisabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	void everyClusterWithAgentsRecoversFromItsFaults() {
		Campaign campaign = new Campaign(FAILED_SEEDS);
		campaign.play(seedsWithAgents(Long.getLong("campaign.start", 1), Long.getLong("campaign.mixed", MIXED_SEEDS)));
		campaign.remember();
		assertThat(campaign.failures()).isEmpty();
	}

	private static List<Long> seedsWithAgents(long start, long count) {
		return LongStream.range(start, start + count).mapToObj((seed) -> -seed).toList();
	}

	@Test
	@EnabledIfSystemProperty(named = "campaign.seed", matches = ".+")
	void oneClusterRecoversFromItsFaults() throws IOException {
		Trial trial = new Trial(chosen(), new Report(), new BranchCoverage());
		Path timeline = MODULE.resolve("target/timeline.txt");
		try {
			trial.play();
		}
		finally {
			Files.writeString(timeline, trial.timeline());
		}
	}

	/** Returns the scenario that the system properties name. */
	static Variant chosen() {
		String fault = System.getProperty("campaign.fault");
		return Variant.of(Long.getLong("campaign.seed"), (fault != null) ? Fault.valueOf(fault) : null);
	}

}
