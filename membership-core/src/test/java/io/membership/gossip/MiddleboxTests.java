package io.membership.gossip;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Firewalls, NAT and other programs must not mislead the exit watch. */
class MiddleboxTests {

	private final SimulatedCluster cluster = Memberlists.cluster(6);

	private final Network network = this.cluster.simulation().network();

	private final List<SimulatedMember> members = this.cluster.form(6);

	private final SimulatedMember victim = this.members.get(5);

	private final List<SimulatedMember> others = this.members.subList(0, 5);

	@ParameterizedTest
	@EnumSource(Outage.class)
	@Verifies("members-confirmed-failure")
	void anOutageShorterThanTheMinimumSuspicionTimeoutCausesNoFailure(Outage outage) {
		for (int millis : List.of(200, 2000, 3000, 3900, 3900, 3900)) {
			this.cluster.advance(Duration.ofSeconds(10));
			for (SimulatedMember other : this.others) {
				this.network.middleboxes().reject(other.address(), this.victim.address());
				this.network.middleboxes().reject(this.victim.address(), other.address());
			}
			this.network.inbound(this.victim.address(), LinkConditions.GOOD.withPacketsBlocked());
			this.network.outbound(this.victim.address(), LinkConditions.GOOD.withPacketsBlocked());
			if (outage == Outage.RESETTING_FIREWALL) {
				this.network.middleboxes().resetConnections(this.victim.address());
			}
			else if (outage == Outage.RESTARTING_SIDECAR) {
				this.network.middleboxes().closeConnections(this.victim.address());
			}
			this.cluster.advance(Duration.ofMillis(millis));
			this.network.middleboxes().clear();
			this.network.inbound(this.victim.address(), null);
			this.network.outbound(this.victim.address(), null);
		}
		this.cluster.advance(Duration.ofSeconds(10));
		for (SimulatedMember member : this.members) {
			assertThat(this.members).allSatisfy(
					(other) -> assertThat(other.memberEvents(member.name())).doesNotContain(MemberChange.FAILED));
		}
		this.victim.crash();
		expectVerdict(this.victim, Duration.ofMillis(400));
	}

	@Test
	void anExitIsKnownImmediatelyIfAllSourceAddressesAreTranslated() {
		for (int i = 0; i < this.members.size(); i++) {
			this.network.middleboxes()
				.translate(this.members.get(i).address(), new InetSocketAddress("10.9.9." + (i + 1), 40_000));
		}
		// replaces the connections that were opened before
		this.cluster.advance(Duration.ofMinutes(6));
		this.victim.crash();
		expectVerdict(this.victim, Duration.ofMillis(400));
	}

	@Test
	void aMemberThatRejectsAllConnectionsStaysAliveThroughPackets() {
		this.others.forEach((other) -> this.network.middleboxes().reject(other.address(), this.victim.address()));

		this.cluster.advance(Duration.ofMinutes(7));

		assertThat(this.cluster.await(this.others.get(0).join(this.victim)).failures().values()).singleElement()
			.asString()
			.contains("refused");
		assertNeverAccused(this.victim);
	}

	@Test
	void aMemberThatRejectsAllTrafficFromTwoPeersStaysAliveThroughIndirectProbes() {
		for (SimulatedMember other : this.others.subList(0, 2)) {
			this.network.middleboxes().reject(other.address(), this.victim.address());
			this.network.link(other.address(), this.victim.address(), LinkConditions.GOOD.withPacketsBlocked());
		}

		this.cluster.advance(Duration.ofMinutes(7));

		assertNeverAccused(this.victim);
	}

	@Test
	void aMemberBehindNatStaysAliveAndItsExitIsDetectedImmediately() {
		SimulatedMember late = this.cluster.start("late");
		InetSocketAddress outside = new InetSocketAddress("10.9.9.9", 40_000);
		this.network.middleboxes().translate(late.address(), outside);
		Set<InetSocketAddress> sources = new HashSet<>();
		this.network.observe((from, to, packet, outcome) -> sources.add(from));
		late.join(this.victim);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(sources).contains(outside).doesNotContain(late.address());
		assertNeverAccused(late);

		late.crash();

		expectVerdict(late, Duration.ofMillis(400));
	}

	@Test
	void anExitHiddenByDroppedConnectionStateIsDetectedBySuspicion() {
		this.cluster.advance(Duration.ofSeconds(5));
		this.network.middleboxes().forgetConnections(this.victim.address());
		this.cluster.advance(Duration.ofSeconds(30));

		this.victim.crash();
		this.cluster.advance(Duration.ofMillis(400));

		assertNeverAccused(this.victim);
		expectVerdict(this.victim, Duration.ofSeconds(8));
	}

	@Test
	void anotherProgramOnThePortDoesNotDelayTheVerdict() {
		this.cluster.advance(Duration.ofSeconds(5));

		this.victim.crash();
		this.cluster.startMemberlist("stranger", this.victim.address(), (config) -> config.withLabel("another"),
				Delegates.none());
		expectVerdict(this.victim, Duration.ofMillis(400));
	}

	@Test
	void anImmediateRestartIsOneFailureAndOneJoin() {
		this.cluster.advance(Duration.ofSeconds(5));

		this.victim.crash();
		this.cluster.advance(Duration.ofMillis(50));
		this.cluster.startMemberlist(this.victim.name(), this.victim.address(), (config) -> config, Delegates.none())
			.join(this.others.get(0));
		this.cluster.advance(Duration.ofSeconds(30));

		assertThat(this.others).allSatisfy((other) -> assertThat(other.memberEvents(this.victim.name()))
			.containsExactly(MemberChange.JOINED, MemberChange.FAILED, MemberChange.JOINED));
	}

	private void assertNeverAccused(SimulatedMember member) {
		assertThat(this.others)
			.allSatisfy((other) -> assertThat(other.memberEvents(member.name())).containsExactly(MemberChange.JOINED));
	}

	private void expectVerdict(SimulatedMember member, Duration within) {
		this.cluster.await("all know of the end",
				() -> this.others.stream().allMatch((other) -> other.statusOf(member.name()) == MemberStatus.FAILED),
				within);
	}

	enum Outage {

		REJECTING_FIREWALL, RESETTING_FIREWALL, RESTARTING_SIDECAR

	}

}
