package io.membership.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics;
import io.membership.channel.StateChannel;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Allocations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

class JobCostTests {

	private final Coordinations coordinations = new Coordinations(QuorumConfig.DEFAULT);

	@Test
	@Tag("ci")
	void anAssignmentByTagAllocatesOnlyForTheMembersWithTheTag() {
		List<ClusterMember> members = IntStream.range(0, 2000)
			.mapToObj((i) -> ClusterMember.of("orders-" + i, Map.of("role", "service-" + i % 200, "zone", "eu")))
			.toList();
		Map<String, String> tags = Map.of("zone", "eu", "role", "service-7");
		assertThat(new Rendezvous(members, tags).candidates()).hasSize(10);
		assertThat(Allocations.of(() -> new Rendezvous(members, tags))).isLessThan(8000);
	}

	@ParameterizedTest
	@Tag("ci")
	@ValueSource(ints = { 20, 200 })
	void trafficGrowsWithTheRunsAndNotWithTheirSquare(int jobs) {
		SimulatedCluster cluster = start(10, jobs);
		runEachJobInAMinute(cluster, jobs);
		Traffic before = cluster.simulation().network().traffic();
		runEachJobInAMinute(cluster, jobs);
		long bytesPerMemberAndSecond = bytesSince(cluster, before) / 10 / 60;
		assertThat(bytesPerMemberAndSecond).isLessThan(600 + 10L * jobs);
	}

	@Test
	void theBytesOfARunDoNotDependOnTheNumberOfJobs() {
		assertThat(bytesOfOneRun(start(3, 1000))).isLessThan(bytesOfOneRun(start(3, 1)) + 100);
	}

	@Test
	@Tag("ci")
	void theAllocationsOfARunDoNotDependOnTheNumberOfJobs() {
		assertThat(allocationsOfOneRun(1000)).isLessThan(allocationsOfOneRun(3) + 10_000);
	}

	@Test
	void peersLearnOfARunAndOfItsEndAndNeedNoExchange() {
		SimulatedCluster cluster = start(3, 10);
		Job job = ownerOf(cluster, "job-0").job("job-0");
		ClusterMember owner = job.owner().orElseThrow();
		Job.Run run = job.tryStart().orElseThrow();
		cluster.advance(Duration.ofMillis(50));
		assertThat(cluster.members()).allMatch((member) -> isKnownToRun(member, owner));
		run.close();
		cluster.advance(Duration.ofMillis(1050));
		assertThat(cluster.members()).noneMatch((member) -> isKnownToRun(member, owner));
		assertThat(cluster.members()).allSatisfy((member) -> assertThat(reportsOf(member).snapshot())
			.isEqualTo(reportsOf(cluster.member(1)).snapshot()));
	}

	private boolean isKnownToRun(SimulatedMember observer, ClusterMember owner) {
		return !reportsOf(observer).reportOf(owner).running().isEmpty();
	}

	private MemberReports reportsOf(SimulatedMember member) {
		Object poller = ReflectionTestUtils.getField(this.coordinations.of(member), "memberListPoller");
		return (MemberReports) ReflectionTestUtils.getField(poller, "reports");
	}

	private long bytesOfOneRun(SimulatedCluster cluster) {
		Job job = ownerOf(cluster, "job-0").job("job-0");
		// The first report after a member has joined is a whole one.
		runOnce(cluster, job);
		cluster.advance(Duration.ofSeconds(2));
		cluster.member(3).setTags(Map.of("load", "high"));
		cluster.advance(Duration.ofSeconds(2));
		ChannelMetrics metrics = ((StateChannel) ReflectionTestUtils
			.getField(ReflectionTestUtils.getField(ownerOf(cluster, "job-0"), "memberListPoller"), "channel"))
			.metrics();
		long before = metrics.count(ChannelMetrics.Counter.BYTES_SENT);
		runOnce(cluster, job);
		long sent = metrics.count(ChannelMetrics.Counter.BYTES_SENT) - before;
		assertThat(sent).isPositive();
		return sent;
	}

	private long allocationsOfOneRun(int jobs) {
		SimulatedCluster cluster = start(3, jobs);
		Job job = ownerOf(cluster, "job-0").job("job-0");
		// The least of several, because a poll can coincide with a run.
		return LongStream.range(0, 4).map((i) -> {
			cluster.advance(Duration.ofMillis(1300));
			Iterator<Boolean> measured = List.of(false, true).iterator();
			return Allocations.of(() -> {
				if (measured.next()) {
					runOnce(cluster, job);
				}
			});
		}).min().orElseThrow();
	}

	private static void runOnce(SimulatedCluster cluster, Job job) {
		Job.Run run = job.tryStart().orElseThrow();
		cluster.advance(Duration.ofMillis(10));
		run.close();
	}

	private void runEachJobInAMinute(SimulatedCluster cluster, int jobs) {
		for (int i = 0; i < jobs; i++) {
			String key = "job-" + i;
			Coordination owner = ownerOf(cluster, key);
			Job.Run run = owner.job(key).tryStart().orElseThrow();
			owner.recordRun(key, Instant.EPOCH.plus(cluster.now()));
			cluster.advance(Duration.ofMinutes(1).dividedBy(jobs));
			run.close();
		}
	}

	private SimulatedCluster start(int members, int jobs) {
		SimulatedCluster cluster = SimulatedCluster.of(members).seed(1).start();
		this.coordinations.start(cluster.members());
		for (SimulatedMember member : cluster.members()) {
			IntStream.range(0, jobs).forEach((i) -> this.coordinations.of(member).job("job-" + i));
		}
		cluster.advance(Duration.ofSeconds(15));
		return cluster;
	}

	private Coordination ownerOf(SimulatedCluster cluster, String key) {
		String owner = this.coordinations.of(cluster.member(1)).job(key).owner().orElseThrow().name();
		return this.coordinations.of(cluster.member(owner));
	}

	private static long bytesSince(SimulatedCluster cluster, Traffic before) {
		Traffic sent = cluster.simulation().network().traffic().since(before);
		return sent.packetBytesSent() + sent.frameBytesSent();
	}

}
