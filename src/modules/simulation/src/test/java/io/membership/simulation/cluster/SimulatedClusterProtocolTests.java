package io.membership.simulation.cluster;

import java.time.Duration;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Broadcast;
import io.membership.simulation.SimulationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests {@link SimulatedCluster} with the Serf and memberlist protocols. */
class SimulatedClusterProtocolTests {

	private static final Duration LIMIT = Duration.ofMinutes(3);

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void membersAgreeAfterEachFault(boolean memberlist) {
		SimulatedCluster cluster = start(memberlist);
		SimulatedMember observer = cluster.member(1);
		cluster.member(2).crash();
		cluster.member(3).stop();
		cluster.awaitAgreement(LIMIT);
		assertThat(observer.statusOf("member-2")).isEqualTo(MemberStatus.FAILED);
		assertThat(observer.statusOf("member-3")).isEqualTo(MemberStatus.LEFT);
		cluster.member(2).restart();
		cluster.awaitAgreement(LIMIT);
		cluster.partition(observer, cluster.member(2));
		cluster.awaitAgreement(LIMIT);
		assertThat(observer.alive()).containsExactly("member-1", "member-2");
		cluster.heal();
		cluster.awaitAgreement(LIMIT);
		assertThat(observer.alive()).containsExactly("member-1", "member-2", "member-4");
	}

	@Test
	void aFailedAssertionInAListenerOrAQueryHandlerFailsTheTest() {
		SimulatedCluster cluster = start(false);
		cluster.member(2).onQuery((query) -> assertThat(query.name()).isEqualTo("expected"));
		cluster.member(1).query("expected", "");
		assertThatExceptionOfType(SimulationException.class).isThrownBy(() -> cluster.member(1).query("other", ""))
			.withCauseInstanceOf(AssertionError.class);
		cluster.member(2).onEvent((event) -> assertThat(event).isNull());
		cluster.member(3).crash();
		assertThatExceptionOfType(SimulationException.class).isThrownBy(() -> cluster.awaitAgreement(LIMIT));
	}

	@Test
	void settingsFromSeveralCallsAllApply() {
		SimulatedCluster cluster = SimulatedCluster.of(1)
			.settings((config) -> config.withCoordinates(false))
			.settings((config) -> config.withProtocolVersion(4))
			.start();
		assertThat(cluster.member(1).cluster().config().coordinates()).isFalse();
		assertThat(cluster.member(1).cluster().config().protocolVersion()).isEqualTo(4);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void membersAgreeAfterARefutedSuspicion(boolean memberlist) {
		SimulatedCluster cluster = start(memberlist);
		SimulatedMember paused = cluster.member(4);
		paused.faults().pause();
		cluster.awaitAsserted(() -> assertThat(cluster.member(1).statusOf("member-4")).isEqualTo(MemberStatus.SUSPECT),
				LIMIT);
		assertThat(cluster.agreed()).isFalse();
		paused.faults().resume();
		cluster.awaitAgreement(LIMIT);
		assertThat(cluster.timeline()).contains("no longer suspects member-4");
	}

	@Test
	void plainMembersRecordEventsAndMessages() {
		SimulatedCluster cluster = start(true);
		cluster.member(1).memberlist().broadcast(Broadcast.unique(new byte[] { 7 }));
		cluster.advance(Duration.ofSeconds(1));
		assertThat(cluster.member(2).messages()).containsOnly(new byte[] { 7 });
		assertThat(cluster.member(2).memberEvents("member-1")).containsExactly(MemberChange.JOINED);
	}

	@Test
	void methodsOfTheOtherProtocolFail() {
		assertThatIllegalStateException().isThrownBy(start(true).member(1)::userEvents)
			.withMessageContaining("requires Serf");
		assertThatIllegalStateException().isThrownBy(start(false).member(1)::messages)
			.withMessageContaining("requires memberlist");
	}

	@Test
	void aMemberThatIsShutDownDirectlyIsNoLongerRunning() {
		SimulatedCluster cluster = start(true);
		List<SimulatedMember> others = cluster.members().subList(0, 3);
		cluster.await(cluster.member(4).memberlist().shutdown());
		assertThat(cluster.running()).isEqualTo(others);
	}

	private static SimulatedCluster start(boolean memberlist) {
		SimulatedCluster.Builder builder = SimulatedCluster.of(4);
		return (memberlist ? builder.memberlist() : builder).start();
	}

	@Test
	void aWaitForAnAssertionFailsWithTheActualValue() {
		SimulatedCluster cluster = SimulatedCluster.of(2).seed(7).start();
		assertThatThrownBy(() -> cluster.awaitAsserted(() -> assertThat(cluster.member(1).alive()).hasSize(3),
				Duration.ofSeconds(1)))
			.isInstanceOf(AssertionError.class)
			.hasMessageContainingAll("Seed 7", "Expected size: 3 but was: 2");
	}

}
