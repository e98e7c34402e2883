package io.membership.jobs;

import java.util.Map;
import java.util.TreeMap;

import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.testing.GoldenVectors;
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
		Map<Long, Boolean> jobs = Map.of(MemberReports.hash("billing"), true, MemberReports.hash("report"), false);
		assertThat(reports).extracting("reports")
			.isEqualTo(Map.of("peer", new MemberReports.Report(1000, 2000, quorum, new TreeMap<>(jobs))));
		assertThat(reports.snapshot()).isEqualTo(vector);
	}

}
