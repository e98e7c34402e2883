package io.membership.gossip.internal.state;

import java.time.Duration;
import java.util.List;

import ch.qos.logback.classic.Level;
import io.membership.gossip.Memberlists;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.SuspicionOutcome;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A member that would accuse too many others considers itself the cause. */
class SuspicionLimiterTests {

	private static final long LONGEST = 1000;

	@AutoClose
	private final RecordedLog log = new RecordedLog("io.membership.gossip.internal.probe.SuspicionPolicy", Level.WARN);

	@ParameterizedTest
	@ValueSource(ints = { 4, 10, 30, 1000 })
	void threeMembersMayAlwaysBeAccusedInARowAndNoMore(int nodes) {
		SuspicionLimiter brake = new SuspicionLimiter(10);
		for (int i = 0; i < 3; i++) {
			assertThat(brake.tryAcquire(nodes, i, LONGEST)).isTrue();
			assertThat(brake.remainingBlockNanos(i)).isZero();
		}
		assertThat(brake.tryAcquire(nodes, 10, LONGEST)).isFalse();
		assertThat(brake.remainingBlockNanos(10)).isEqualTo(LONGEST);
	}

	@Test
	void aTenthOfTheProbesMayFail() {
		SuspicionLimiter brake = new SuspicionLimiter(10);
		for (int probe = 0; probe < 5000; probe++) {
			if (probe % 11 == 0) {
				assertThat(brake.tryAcquire(100, probe, LONGEST)).isTrue();
			}
			else {
				brake.onProbeAnswered(100);
			}
		}
		int allowed = 0;
		while (brake.tryAcquire(100, 5000, LONGEST)) {
			allowed++;
			brake.onProbeAnswered(100);
		}
		assertThat(allowed).as("far more than a tenth in one round").isBetween(8, 12);
	}

	@Test
	void answersResetTheLimiter() {
		SuspicionLimiter brake = new SuspicionLimiter(10);
		for (int i = 0; i < 4; i++) {
			brake.tryAcquire(6, 0, LONGEST);
		}
		assertThat(brake.remainingBlockNanos(1)).isPositive();
		brake.onProbeAnswered(6);
		brake.onProbeAnswered(6);
		assertThat(brake.remainingBlockNanos(1)).isZero();
		assertThat(brake.tryAcquire(6, 1, LONGEST)).isTrue();
	}

	@Test
	void allAccusationsAreAllowedAfterTheLongestTimeoutWithoutAnAnswer() {
		SuspicionLimiter brake = new SuspicionLimiter(10);
		for (int i = 0; i < 4; i++) {
			brake.tryAcquire(20, 0, LONGEST);
		}
		assertThat(brake.tryAcquire(20, LONGEST - 1, LONGEST)).isFalse();
		for (int i = 0; i < 10; i++) {
			assertThat(brake.tryAcquire(20, LONGEST + i, LONGEST)).isTrue();
			assertThat(brake.remainingBlockNanos(LONGEST + i)).isZero();
		}
	}

	@Test
	void aLimitOfOneHundredPercentDisablesTheLimiter() {
		SuspicionLimiter brake = new SuspicionLimiter(100);
		for (int i = 0; i < 50; i++) {
			assertThat(brake.tryAcquire(10, i, LONGEST)).isTrue();
		}
	}

	@Test
	void aMemberThatReceivesNothingAccusesThreeOthersAndThenLowersItsOwnHealth() {
		Deaf braked = new Deaf(10);
		assertThat(braked.suspicions()).isLessThanOrEqualTo(3);
		assertThat(localFaultWarnings()).isPositive();
		assertThat(braked.member.memberlist().healthScore()).isEqualTo(7);
		assertThat(braked.refutations()).isLessThanOrEqualTo(3);
		Deaf unbraked = new Deaf(100);
		assertThat(unbraked.suspicions()).isGreaterThan(6);
		assertThat(unbraked.refutations()).isGreaterThan(6);
	}

	@Test
	void aMemberThatReceivesAgainHoldsBackNoAccusations() {
		Deaf deaf = new Deaf(10);
		deaf.cluster.simulation().network().inbound(deaf.member.address(), null);
		deaf.cluster.await("all agree again", deaf.cluster::agreed, Duration.ofSeconds(60));
		deaf.cluster.advance(Duration.ofSeconds(60));
		assertThat(deaf.member.memberlist().healthScore()).isZero();
		long before = InternalMemberlist.of(deaf.member.memberlist()).metrics().count(Counter.ACCUSATIONS_SUPPRESSED);
		deaf.cluster.members().get(7).crash();
		deaf.cluster.await("a crash is noticed", deaf.cluster::agreed, Duration.ofSeconds(10));
		assertThat(InternalMemberlist.of(deaf.member.memberlist()).metrics().count(Counter.ACCUSATIONS_SUPPRESSED))
			.isEqualTo(before);
	}

	@Test
	void theLastMemberStillDetectsThatItIsAlone() {
		SimulatedCluster cluster = Memberlists.cluster(3);
		List<SimulatedMember> members = cluster.form(8);
		cluster.simulation().network().refuseConnections(false);
		members.subList(1, 8).forEach(SimulatedMember::crash);
		cluster.await("it knows that it is alone", cluster::agreed, Duration.ofMinutes(3));
		assertThat(localFaultWarnings()).isEqualTo(1);
	}

	private long localFaultWarnings() {
		return this.log.messages().stream().filter((line) -> line.startsWith("Several members do not respond")).count();
	}

	/** A member of a cluster of 20 that sends, but hears nothing for 45 seconds. */
	private static final class Deaf {

		private final SimulatedCluster cluster;

		private final SimulatedMember member;

		private final long before;

		Deaf(int share) {
			this.cluster = Memberlists.cluster(9,
					(config) -> config.withSuspicion((suspicion) -> suspicion.withAccusationShare(share)));
			this.cluster.form(20);
			this.cluster.advance(Duration.ofSeconds(30));
			this.member = this.cluster.members().get(4);
			this.before = InternalMemberlist.of(this.member.memberlist())
				.metrics()
				.suspicions(SuspicionOutcome.STARTED);
			this.cluster.simulation()
				.network()
				.inbound(this.member.address(), LinkConditions.GOOD.withPacketsBlocked().withStreamsBlocked());
			this.cluster.advance(Duration.ofSeconds(45));
		}

		long suspicions() {
			return InternalMemberlist.of(this.member.memberlist()).metrics().suspicions(SuspicionOutcome.STARTED)
					- this.before;
		}

		long refutations() {
			return this.cluster.members()
				.stream()
				.filter((other) -> other != this.member)
				.mapToLong((other) -> InternalMemberlist.of(other.memberlist()).metrics().count(Counter.REFUTATIONS))
				.sum();
		}

	}

}
