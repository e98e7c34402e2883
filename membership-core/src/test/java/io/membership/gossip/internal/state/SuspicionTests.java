package io.membership.gossip.internal.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.table.Suspicion;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How long a suspicion lasts, by itself and in a member. */
class SuspicionTests {

	private static final long MILLIS = Duration.ofMillis(1).toNanos();

	private final Suspicion suspicion = new Suspicion("first", 8, 700 * MILLIS, 4900 * MILLIS, 0, 0);

	@Test
	void eachNewAccuserShortensTheTimeUpToTheExpectedNumber() {
		assertThat(this.suspicion.confirm("first")).isFalse();
		assertThat(this.suspicion.remainingNanos(0)).isEqualTo(4900 * MILLIS);
		for (int i = 0; i < 8; i++) {
			long before = this.suspicion.remainingNanos(0);
			assertThat(this.suspicion.confirm("witness" + i)).isTrue();
			assertThat(this.suspicion.confirm("witness" + i)).isFalse();
			assertThat(this.suspicion.remainingNanos(0)).isLessThan(before);
		}
		assertThat(this.suspicion.confirm("surplus")).isFalse();
		assertThat(this.suspicion.remainingNanos(0)).isEqualTo(700 * MILLIS);
	}

	@Test
	void theMinimumAppliesIfNoConfirmationIsExpected() {
		Suspicion alone = new Suspicion("first", 0, 700 * MILLIS, 4900 * MILLIS, 50 * MILLIS, 0);
		assertThat(alone.confirm("second")).isFalse();
		assertThat(alone.remainingNanos(50 * MILLIS)).isEqualTo(700 * MILLIS);
	}

	@Test
	void aLateConfirmationLeavesNoTime() {
		assertThat(this.suspicion.remainingNanos(3600 * MILLIS)).isPositive();
		this.suspicion.confirm("second");
		assertThat(this.suspicion.remainingNanos(3600 * MILLIS)).isNegative();
	}

	/** Members with the local one, confirmations, and when the suspicion ends. */
	@ParameterizedTest
	@CsvSource({ "3, 0, 4000", "3, 1, 4000", "4, 0, 24000", "4, 1, 11381", "4, 2, 4000", "5, 3, 4000" })
	void aSuspectIsDeclaredDeadExactlyAtItsDeadline(int size, int confirmations, long millis) {
		Accused accused = new Accused(size);
		accused.confirm(confirmations);
		accused.runUntil(millis - 20);
		assertThat(accused.status()).isEqualTo(MemberStatus.SUSPECT);
		accused.runUntil(millis + 20);
		assertThat(accused.status()).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void confirmationsAfterTheShortenedDeadlineDeclareTheSuspectDeadImmediatelyAndOnlyOnce() {
		Accused accused = new Accused(6);
		accused.runUntil(15_000);
		assertThat(accused.status()).isEqualTo(MemberStatus.SUSPECT);
		accused.confirm(3);
		assertThat(accused.status()).isEqualTo(MemberStatus.FAILED);
		accused.runUntil(60_000);
		assertThat(accused.a.memberEvents("target")).containsExactly(MemberChange.JOINED, MemberChange.SUSPECTED,
				MemberChange.FAILED);
	}

	@Test
	void aSecondSuspicionGetsItsFullTimeoutDespiteTimersLeftByTheFirst() {
		Accused accused = new Accused(4);
		accused.confirm(1);
		accused.runUntil(6000);
		accused.target.tell(accused.a, accused.target.alive(2));
		accused.accuse(2);
		accused.runUntil(23_900);
		assertThat(accused.status()).isEqualTo(MemberStatus.SUSPECT);
		accused.runUntil(24_100);
		assertThat(accused.status()).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void stallsPostponeTheDeadlineByAtMostTheMaximumTimeout() {
		assertThat(this.suspicion.extendForStalls(300 * MILLIS)).isTrue();
		assertThat(this.suspicion.extendForStalls(300 * MILLIS)).isFalse();
		assertThat(this.suspicion.remainingNanos(0)).isEqualTo(5200 * MILLIS);
		assertThat(this.suspicion.extendForStalls(9000 * MILLIS)).isTrue();
		assertThat(this.suspicion.extendForStalls(9900 * MILLIS)).isFalse();
		assertThat(this.suspicion.remainingNanos(0)).isEqualTo(9800 * MILLIS);
	}

	@Test
	void aSuspectThatAnswersGetsTheShortestTimeoutOnce() {
		assertThat(this.suspicion.extendOnceForAck(4800 * MILLIS)).isTrue();
		assertThat(this.suspicion.extendOnceForAck(5400 * MILLIS)).isFalse();
		assertThat(this.suspicion.remainingNanos(4800 * MILLIS)).isEqualTo(700 * MILLIS);
	}

	@Test
	void anAccuserIsAloneUntilAnotherConfirms() {
		assertThat(this.suspicion.isOnlyAccuser("first")).isTrue();
		assertThat(this.suspicion.isOnlyAccuser("second")).isFalse();
		this.suspicion.confirm("second");
		assertThat(this.suspicion.isOnlyAccuser("first")).isFalse();
	}

	@Test
	void aSecondAccuserIsNoticedEvenIfNoConfirmationIsExpected() {
		Suspicion alone = new Suspicion("first", 0, 700 * MILLIS, 4900 * MILLIS, 0, 0);
		alone.confirm("first");
		assertThat(alone.isOnlyAccuser("first")).isTrue();
		alone.confirm("second");
		assertThat(alone.isOnlyAccuser("first")).isFalse();
		assertThat(alone.isOnlyAccuser("second")).isFalse();
	}

	@Test
	@Verifies("security-bounded-queues")
	void onlyTheAccusersThatCountAreRemembered() {
		for (int i = 0; i < 100; i++) {
			this.suspicion.confirm("forged-" + i);
		}
		assertThat(this.suspicion).extracting("accusers", InstanceOfAssertFactories.COLLECTION).hasSize(1 + 8);
	}

	/**
	 * A member that suspects another one, which does not refute; the others can confirm.
	 */
	private static final class Accused {

		/** Without the guard, which gives a suspect that answers pings more time. */
		private final SimulatedCluster cluster = Memberlists.cluster(6, (config) -> Memberlists.unassisted(config)
			.withSuspicion((suspicion) -> suspicion.withStallGuard(false)));

		private final SimulatedMember a = this.cluster.start("a");

		private final ScriptedPeer target = ScriptedPeer.joined(this.cluster, "target", this.a);

		private final List<ScriptedPeer> others = new ArrayList<>();

		private Duration start = Duration.ZERO;

		private Accused(int size) {
			for (int i = 2; i < size; i++) {
				this.others.add(ScriptedPeer.joined(this.cluster, "other" + i, this.a));
			}
			accuse(1);
		}

		private void accuse(long incarnation) {
			this.target.tell(this.a, new Message.Suspect(incarnation, "target", "unknown"));
			this.start = this.cluster.simulation().now();
		}

		private void confirm(int count) {
			for (ScriptedPeer other : this.others.subList(0, count)) {
				other.tell(this.a, other.suspect("target", 1), other.suspect("target", 1));
			}
		}

		private void runUntil(long millis) {
			this.cluster.advance(this.start.plusMillis(millis).minus(this.cluster.simulation().now()));
		}

		private MemberStatus status() {
			return this.a.statusOf("target");
		}

	}

}
