package io.membership.gossip;

import java.time.Duration;
import java.util.List;

import io.membership.MemberChange;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a member reports if it receives no UDP while a peer leaves. Periodic push/pulls
 * are off, because one could bring it the leave by chance.
 */
class MissedLeaveTests {

	private static final LinkConditions NO_UDP = LinkConditions.GOOD.withPacketsBlocked();

	@ParameterizedTest
	@CsvSource({ "lan, 3", "lan, 5", "lan, 30", "wan, 3", "wan, 5", "local, 3", "local, 5" })
	@Verifies("member-events-missed-leave")
	void aMemberWithoutUdpReportsALeave(String profile, int size) {
		SimulatedCluster world = start(SimulatedCluster.of(size).memberlist(), profile);
		world.simulation().network().inbound(world.member(1).address(), NO_UDP);
		world.member(2).stop();
		assertThat(awaitDeparture(world, world.member(1), world.member(2))).isEqualTo(MemberChange.LEFT);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 20 })
	@Verifies("member-events-missed-leave")
	void aSerfMemberThatHasAlsoMissedTheIntentReportsALeave(int drainSeconds) {
		SimulatedCluster world = start(SimulatedCluster.of(5), "lan");
		SimulatedMember leaver = world.member(2);
		world.simulation().network().inbound(world.member(1).address(), NO_UDP);
		world.await(leaver.cluster().announceLeave());
		world.advance(Duration.ofSeconds(drainSeconds));
		leaver.stop();
		world.awaitAsserted(() -> assertThat(world.member(1).changesOf(leaver.name()))
			.containsExactly(MemberChange.JOINED, MemberChange.LEFT), Duration.ofMinutes(1));
	}

	@Test
	void aLeaveIsReportedIfTheHostDisappearsAfterIt() {
		SimulatedCluster world = start(SimulatedCluster.of(3).memberlist(), "lan");
		world.simulation().network().inbound(world.member(1).address(), NO_UDP);
		world.member(2).stop();
		world.simulation().network().silent(world.member(2).address(), true);
		assertThat(awaitDeparture(world, world.member(1), world.member(2))).isEqualTo(MemberChange.LEFT);
	}

	@Test
	void aScaleDownIsReportedAsLeaves() {
		SimulatedCluster world = start(SimulatedCluster.of(9).memberlist(), "lan");
		world.simulation().network().inbound(world.member(1).address(), NO_UDP);
		List<SimulatedMember> leavers = world.members().subList(2, 9);
		leavers.forEach(SimulatedMember::stop);
		assertThat(leavers).map((leaver) -> awaitDeparture(world, world.member(1), leaver))
			.containsOnly(MemberChange.LEFT);
	}

	@Test
	void twoMembersThatConfirmEachOtherReportALeave() {
		SimulatedCluster world = start(SimulatedCluster.of(5).memberlist(), "lan");
		Network network = world.simulation().network();
		List<SimulatedMember> observers = world.members().subList(0, 2);
		SimulatedMember leaver = world.member(3);
		observers.forEach((observer) -> network.inbound(observer.address(), NO_UDP));
		leaver.stop();
		world.await("a suspicion",
				() -> observers.stream()
					.anyMatch((observer) -> observer.memberEvents(leaver.name()).contains(MemberChange.SUSPECTED)),
				Duration.ofMinutes(1));
		// They hear each other, but none of the answers to their gossip.
		observers.forEach((observer) -> network.inbound(observer.address(), null));
		link(network, world.members().subList(3, 5), observers, NO_UDP);
		world.advance(Duration.ofMillis(2500));
		// UDP returns. A push/pull could bring them the leave by chance.
		link(network, world.members().subList(3, 5), observers, LinkConditions.GOOD.withStreamsBlocked());
		assertThat(observers).map((observer) -> awaitDeparture(world, observer, leaver))
			.containsOnly(MemberChange.LEFT);
	}

	@Test
	void aMemberWithoutUdpStillReportsACrash() {
		SimulatedCluster world = start(SimulatedCluster.of(3).memberlist(), "lan");
		world.simulation().network().inbound(world.member(1).address(), NO_UDP);
		world.simulation().network().silent(world.member(2).address(), true);
		world.member(2).crash();
		assertThat(awaitDeparture(world, world.member(1), world.member(2))).isEqualTo(MemberChange.FAILED);
	}

	private static SimulatedCluster start(SimulatedCluster.Builder builder, String profile) {
		SimulatedCluster world = builder.seed(1)
			.settings((config) -> config.withMemberlist((gossip) -> Memberlists.unassisted(switch (profile) {
				case "wan" -> MemberlistConfig.wan(gossip.name());
				case "local" -> MemberlistConfig.local(gossip.name());
				default -> gossip;
			}).withNetwork((_) -> gossip.network())))
			.start();
		world.advance(Duration.ofSeconds(10));
		return world;
	}

	private static void link(Network network, List<SimulatedMember> from, List<SimulatedMember> to,
			LinkConditions conditions) {
		from.forEach(
				(sender) -> to.forEach((receiver) -> network.link(sender.address(), receiver.address(), conditions)));
	}

	private static MemberChange awaitDeparture(SimulatedCluster world, SimulatedMember observer,
			SimulatedMember other) {
		world.await("the departure of " + other.name(), () -> !departures(observer, other).isEmpty(),
				Duration.ofMinutes(5));
		return departures(observer, other).getFirst();
	}

	private static List<MemberChange> departures(SimulatedMember observer, SimulatedMember other) {
		return observer.memberEvents(other.name())
			.stream()
			.filter((change) -> change == MemberChange.LEFT || change == MemberChange.FAILED)
			.toList();
	}

}
