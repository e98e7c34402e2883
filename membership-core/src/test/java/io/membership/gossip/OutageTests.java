package io.membership.gossip;

import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

import io.membership.MemberChange;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What listeners are told, and when, if hosts vanish or the network is partitioned. */
class OutageTests {

	@ParameterizedTest
	@ValueSource(ints = { 45, 25, 10 })
	@Tag("ci")
	void aCpuLimitDoesNotDelayTheDetectionOfAVanishedHost(int percent) {
		assertThat(detectionWithCpuLimit(percent)).isLessThan(detectionWithCpuLimit(100) + 1);
	}

	/** The host vanishes at the same point of the probe order with every limit. */
	private static double detectionWithCpuLimit(int percent) {
		return median(5, (outages) -> {
			outages.world.members()
				.forEach((member) -> member.faults().throttle(Duration.ofMillis(percent), Duration.ofMillis(100)));
			outages.world.advance(Duration.ofSeconds(10));
			return outages.vanish(1);
		});
	}

	@ParameterizedTest
	@ValueSource(ints = { 4, 5 })
	void twoSurvivorsDoNotWaitForAThirdAccuser(int size) {
		assertThat(median(size, (outages) -> outages.vanish(size - 2))).isLessThanOrEqualTo(7);
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 13, 23 })
	void aPauseDoesNotExtendASuspicionThatBeganAfterIt(int pause) {
		assertThat(median(3, (outages) -> {
			outages.world.member(1).pause(Duration.ofSeconds(pause));
			outages.world.simulation().network().silent(outages.world.member(2).address(), true);
			outages.world.member(2).crash();
			outages.world.advance(Duration.ofSeconds(pause));
			return outages.secondsUntilAgreement();
		})).isLessThan(5);
	}

	/**
	 * The healthy member's view is not checked: with about one seed in 200, it rightly
	 * gives up on a member that is starved this much.
	 */
	@ParameterizedTest
	@ValueSource(longs = { 12, 13, 20, 22 })
	@Tag("ci")
	void starvedMembersDoNotFailEachOther(long seed) {
		Outages outages = new Outages(10, seed);
		List<SimulatedMember> starved = outages.world.members().subList(1, 10);
		for (SimulatedMember member : starved) {
			member.faults().throttle(Duration.ofMillis(250), Duration.ofSeconds(1));
			member.faults().slow(Duration.ofMillis(10));
		}
		outages.world.advance(Duration.ofMinutes(5));
		assertThat(starved).flatMap(SimulatedMember::memberEvents)
			.noneMatch((event) -> event.type() == MemberChange.FAILED);
	}

	@ParameterizedTest
	@CsvSource({ "3, 22", "5, 22", "10, 22", "30, 4" })
	@Tag("ci")
	@Verifies("members-partition")
	void aPartitionOfAnyLengthFailsNoMemberOnTheObserversSide(int size, int runs) {
		for (int run = 0; run < runs; run++) {
			Duration length = Duration.ofMillis(4000 + 21_000L * run / runs);
			assertThat(new Outages(size, run).partition(size / 3, length).falseFailures()).as("after " + length)
				.isZero();
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 10, 30 })
	@Tag("ci")
	void aLostZoneIsKnownAtMostTwoSecondsLaterThanALostHost(int size) {
		assertThatALostZoneTakesLongerThanAHostByAtMost(2, size);
	}

	private static void assertThatALostZoneTakesLongerThanAHostByAtMost(double seconds, int size) {
		double host = median(size, (outages) -> outages.vanish(1));
		assertThat(median(size, (outages) -> outages.vanish(size / 3))).isLessThanOrEqualTo(host + seconds);
		assertThat(median(size, (outages) -> outages.vanish(size / 2))).isLessThanOrEqualTo(host + seconds);
	}

	/** Without the exit watch, crashed processes look like a firewall that rejects. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("ci")
	void aLostZoneCausesNoBurstOfPushPulls(boolean refusesConnections) {
		Outages outages = new Outages(100, 1,
				(config) -> Memberlists.unassisted(config).withProbe((probe) -> probe.withExitWatch(false)));
		for (SimulatedMember member : outages.pick(33)) {
			outages.world.simulation().network().silent(member.address(), !refusesConnections);
			member.crash();
		}
		long before = outages.pushPulls();
		outages.secondsUntilAgreement();
		assertThat(outages.pushPulls() - before).isLessThan(outages.world.running().size() / 2);
	}

	@ParameterizedTest
	@ValueSource(ints = 40)
	@Tag("ci")
	void earlierCrashesDoNotDelayAHeal(int size) {
		Outages outages = new Outages(size, 1);
		outages.vanish(size / 4);
		assertThat(outages.partition(size * 3 / 8, Duration.ofSeconds(70)).seconds()).isLessThan(10);
	}

	@Test
	void aMemberWhoseLeaveIsLostIsNotReportedAsCrashed() {
		SimulatedCluster world = new Outages(2, 1).world;
		world.simulation().network().outbound(world.member(2).address(), LinkConditions.GOOD.withPacketsBlocked());
		world.member(2).memberlist().leave(Duration.ofSeconds(1));
		world.advance(Duration.ofSeconds(1));
		world.member(2).crash();
		world.advance(Duration.ofSeconds(1));
		assertThat(world.member(1).memberEvents(world.member(2).name())).doesNotContain(MemberChange.FAILED);
	}

	@Test
	@Tag("ci")
	void aMemberThatJoinsAtAnyMomentOfAFailureDoesNotKeepTheFailedMember() {
		for (int millis = 0; millis < 8000; millis += 500) {
			Outages outages = new Outages(10, millis);
			SimulatedMember lost = outages.pick(1).get(0);
			outages.world.simulation().network().silent(lost.address(), true);
			lost.crash();
			outages.world.advance(Duration.ofMillis(millis));
			SimulatedMember seed = outages.pick(1).get(0);
			outages.world.start("new").join(seed);
			assertThat(outages.secondsUntilAgreement()).isLessThan(10);
		}
	}

	/** The table in the guide to member events. */
	@ParameterizedTest
	@CsvSource({ "2, 4, 3", "4, 6, 5", "8, 10, 9" })
	@Tag("ci")
	void theSuspicionMultiplierTradesDetectionTimeForToleratedPauses(int multiplier, double detection, int pause) {
		double[] seconds = IntStream.range(0, 11).mapToDouble((seed) -> {
			Outages outages = new Outages(10, seed,
					(config) -> config.withSuspicion((suspicion) -> suspicion.withMultiplier(multiplier)));
			outages.pick(1).get(0).pause(Duration.ofSeconds(pause));
			outages.world.advance(Duration.ofSeconds(30));
			assertThatNoMemberHasFailed(outages);
			return outages.vanish(1);
		}).sorted().toArray();
		assertThat(seconds[5]).isBetween(detection - 1, detection + 1);
	}

	@Test
	@Tag("ci")
	void neitherAPauseOfFiveSecondsNorThirtyPercentLossFailsAMember() {
		for (int seed = 0; seed < 5; seed++) {
			Outages outages = new Outages(20, seed);
			outages.pick(1).get(0).pause(Duration.ofSeconds(5));
			outages.world.advance(Duration.ofSeconds(20));
			outages.world.loss(0.3);
			outages.world.advance(Duration.ofSeconds(40));
			assertThatNoMemberHasFailed(outages);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 50, 200 })
	@Tag("slow")
	void theSameHoldsInLargerClusters(int size) {
		aPartitionOfAnyLengthFailsNoMemberOnTheObserversSide(size, 1000 / size);
		// a member with many missed nacks pings once more before a late verdict
		assertThatALostZoneTakesLongerThanAHostByAtMost(2.5, size);
		earlierCrashesDoNotDelayAHeal(size);
	}

	@Test
	@EnabledIfSystemProperty(named = "membership.detector.thousand", matches = "true")
	void aThousandMembersHealWithoutFalseFailuresAndDetectALostZone() {
		Outages outages = new Outages(1000, 1);
		assertThat(outages.partition(333, Duration.ofSeconds(17)).falseFailures()).isZero();
		outages.vanish(100);
		Outages.Heal heal = outages.partition(450, Duration.ofSeconds(70));
		assertThat(heal.falseFailures()).isZero();
		assertThat(heal.seconds()).isLessThan(30);
		assertThat(new Outages(1000, 2).vanish(333)).isLessThanOrEqualTo(18);
	}

	@Test
	void aMemberReportsNoFailureAfterItsNetworkHasReturned() {
		assertThat(IntStream.range(0, 12).filter(OutageTests::reportsAFailureAfterItsReturn)).isEmpty();
	}

	private static boolean reportsAFailureAfterItsReturn(int seed) {
		Outages outages = new Outages(5, seed);
		SimulatedMember isolated = outages.pick(1).get(0);
		outages.world.partition(isolated);
		outages.world.advance(Duration.ofSeconds(15 + seed % 26));
		outages.world.heal();
		isolated.clearEvents();
		outages.world.advance(Duration.ofSeconds(10));
		return isolated.memberEvents().stream().anyMatch((event) -> event.type() == MemberChange.FAILED);
	}

	private static void assertThatNoMemberHasFailed(Outages outages) {
		assertThat(outages.world.members()).flatMap(SimulatedMember::memberEvents)
			.noneMatch((event) -> event.type() == MemberChange.FAILED);
	}

	private static double median(int size, ToDoubleFunction<Outages> experiment) {
		return IntStream.rangeClosed(1, 7)
			.mapToObj((seed) -> new Outages(size, seed))
			.mapToDouble(experiment)
			.sorted()
			.toArray()[3];
	}

}
