package io.membership.jobs;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.testing.GoldenVectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

class ReportVectorTests {

	@ParameterizedTest
	@EnumSource(names = { "FORMING", "PRESENT", "LOST" })
	void aReportAndALastRunMatchTheirVector(QuorumState quorum) {
		byte[] vector = GoldenVectors.bytes("jobs", "report." + quorum);
		SimulatedCluster cluster = SimulatedCluster.of(1).start();
		LastRuns runs = new LastRuns();
		MemberReports reports = new MemberReports(cluster.member(1).cluster(), runs);
		reports.memberChanged(cluster.start("peer").view("peer").orElseThrow(), true);
		reports.merge(vector);
		assertThat(runs.all()).isEqualTo(Map.of(MemberReports.hash("billing/work.run"), 60_000L));
		assertThat(reports).extracting("reports").isEqualTo(Map.of("peer", report(2000, quorum, "billing")));
		assertThat(reports.snapshot()).isEqualTo(vector);
	}

	@Test
	void anUpdateMatchesItsVectorAndLeadsToTheSnapshotOfAWholeReport() {
		byte[] update = GoldenVectors.bytes("jobs", "update");
		MemberReports.Report updated = report(3000, QuorumState.PRESENT, "report");
		assertThat(MemberReports.encodeUpdate(Map.of(), "peer", updated, 2000)).isEqualTo(update);
		SimulatedCluster cluster = SimulatedCluster.of(1).start();
		MemberReports reports = new MemberReports(cluster.member(1).cluster(), new LastRuns());
		reports.memberChanged(cluster.start("peer").view("peer").orElseThrow(), true);
		reports.merge(update);
		assertThat(reports).extracting("reports").isEqualTo(Map.of());
		reports.merge(GoldenVectors.bytes("jobs", "report.PRESENT"));
		reports.merge(update);
		// Ignored: an older update, and one whose list of jobs is missing.
		reports.merge(MemberReports.encodeUpdate(Map.of(), "peer", report(2500, QuorumState.PRESENT, "billing"), 2000));
		reports.merge(MemberReports.encodeUpdate(Map.of(), "peer", report(5000, QuorumState.PRESENT, "billing"), 4000));
		assertThat(reports.snapshot()).isEqualTo(GoldenVectors.bytes("jobs", "report.updated"));
	}

	private static MemberReports.Report report(long version, QuorumState quorum, String running) {
		return new MemberReports.Report(1000, version, quorum,
				new TreeSet<>(Set.of(MemberReports.hash("billing"), MemberReports.hash("report"))),
				new TreeSet<>(Set.of(MemberReports.hash(running))));
	}

}
