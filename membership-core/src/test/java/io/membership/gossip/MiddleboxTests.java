package io.membership.gossip;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.membership.gossip.SimulatedCluster.SimulatedMember;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Firewalls, NAT and other programs must not mislead the exit watch. */
class MiddleboxTests {

	private final SimulatedCluster cluster = new SimulatedCluster(6);

	private final Network network = this.cluster.simulation.network();

	private final List<SimulatedMember> members = this.cluster.form(6);

	private final SimulatedMember victim = this.members.get(5);

	private final List<SimulatedMember> others = this.members.subList(0, 5);

	@Test
	void aMemberThatRejectsAllConnectionsStaysAliveByItsPackets() {
		this.others.forEach((other) -> this.network.middleboxes().reject(other.address, this.victim.address));

		this.cluster.run(Duration.ofMinutes(7));

		assertThat(this.cluster.await(this.others.get(0).join(this.victim)).failures().values()).singleElement()
			.asString()
			.contains("refused");
		assertNeverAccused(this.victim);
	}

	@Test
	void aMemberThatRejectsEverythingOfTwoOthersStaysAliveByTheHelpers() {
		for (SimulatedMember other : this.others.subList(0, 2)) {
			this.network.middleboxes().reject(other.address, this.victim.address);
			this.network.link(other.address, this.victim.address, LinkConditions.GOOD.withPacketsBlocked());
		}

		this.cluster.run(Duration.ofMinutes(7));

		assertNeverAccused(this.victim);
	}

	@Test
	void aMemberBehindANatStaysAliveAndItsEndIsKnownAtOnce() {
		SimulatedMember late = this.cluster.start("late");
		InetSocketAddress outside = new InetSocketAddress("10.9.9.9", 40_000);
		this.network.middleboxes().translate(late.address, outside);
		Set<InetSocketAddress> sources = new HashSet<>();
		this.network.observe((from, to, packet, outcome) -> sources.add(from));
		late.join(this.victim);
		this.cluster.run(Duration.ofMinutes(2));
		assertThat(sources).contains(outside).doesNotContain(late.address);
		assertNeverAccused(late);

		late.crash();

		expectVerdict(late, Duration.ofMillis(400));
	}

	@Test
	void aProbeFindsAnEndThatForgottenConnectionsDoNotPassOn() {
		this.cluster.run(Duration.ofSeconds(5));
		this.network.middleboxes().forgetConnections(this.victim.address);
		this.cluster.run(Duration.ofSeconds(30));

		this.victim.crash();
		this.cluster.run(Duration.ofMillis(400));

		assertNeverAccused(this.victim);
		// a suspicion alone takes four seconds
		expectVerdict(this.victim, Duration.ofSeconds(3));
	}

	@Test
	void anotherProgramOnThePortDelaysTheVerdictButDoesNotPreventIt() {
		this.cluster.run(Duration.ofSeconds(5));

		this.victim.crash();
		this.cluster.start("stranger", this.victim.address, (config) -> config.withLabel("another"));
		this.cluster.run(Duration.ofMillis(400));

		assertNeverAccused(this.victim);
		expectVerdict(this.victim, Duration.ofSeconds(15));
	}

	@Test
	void aRestartBetweenTheTwoLooksIsNoFailure() {
		this.cluster.run(Duration.ofSeconds(5));

		this.victim.crash();
		this.cluster.run(Duration.ofMillis(50));
		this.cluster.start(this.victim.name, this.victim.address, (config) -> config).join(this.others.get(0));
		this.cluster.run(Duration.ofSeconds(30));

		assertNeverAccused(this.victim);
	}

	private void assertNeverAccused(SimulatedMember member) {
		assertThat(this.others)
			.allSatisfy((other) -> assertThat(other.eventsAbout(member.name)).containsExactly(MemberEvent.Type.JOINED));
	}

	private void expectVerdict(SimulatedMember member, Duration within) {
		this.cluster.expect(
				() -> this.others.stream().allMatch((other) -> other.status(member.name) == MemberStatus.FAILED),
				within, "all know of the end");
	}

}
