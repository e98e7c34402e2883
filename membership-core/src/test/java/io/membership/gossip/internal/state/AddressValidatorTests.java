package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.gossip.GossipDrop;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.wire.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Without encryption, members believe in a node that a stranger announces only when it
 * has answered.
 */
class AddressValidatorTests {

	private static final byte[] NONE = {};

	private final SimulatedCluster cluster = Memberlists.cluster(41);

	@Test
	void aForgedMemberCostsTheAddressThatItNamesThreePingsOfOneMember() {
		List<SimulatedMember> members = this.cluster.form(3);
		ScriptedPeer victim = silent("victim");
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		evil.tell(members.get(0), ScriptedPeer.alive("x", 1, victim.address, NONE, ScriptedPeer.VSN));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(victim.heard).hasSize(AddressValidator.MAX_PINGS)
			.allSatisfy((heard) -> assertThat(heard.message()).isInstanceOf(Message.Ping.class));
		assertThat(members).allSatisfy((member) -> assertThat(member.memberlist().member("x")).isEmpty());
		assertThat(members.get(0).memberlist().metrics().drops(GossipDrop.NOT_CONFIRMED)).isEqualTo(1);
	}

	@Test
	void aThousandForgedMembersAtOneAddressCostItNoMoreThanOne() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer victim = silent("victim");
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		for (int i = 0; i < 1000; i++) {
			evil.tell(a, ScriptedPeer.alive("x" + i, 0xffff_fff0L, victim.address, NONE, ScriptedPeer.VSN));
		}
		this.cluster.advance(Duration.ofMinutes(1));
		long windows = 2 + Duration.ofSeconds(5).dividedBy(AddressValidator.WINDOW);
		assertThat(victim.heard).hasSizeLessThanOrEqualTo((int) windows * AddressValidator.MAX_PINGS);
		assertThat(a.memberlist().allMembers()).hasSize(1);
	}

	@Test
	void aStateThatNamesOthersIsBelievedOnlyAboutItsSender() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer victim = silent("victim");
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		evil.exchange(a, true, evil.entry(1, MemberStatus.ALIVE), victim.entry(1, MemberStatus.ALIVE));
		this.cluster.advance(Duration.ofSeconds(4));
		assertThat(Memberlists.unsuspected(a)).containsExactlyInAnyOrder("a", "evil");
		assertThat(victim.heard).hasSize(AddressValidator.MAX_PINGS);
	}

	@Test
	void theNameOfAFailedMemberDoesNotMoveToAnAddressThatIsSilent() {
		List<SimulatedMember> members = this.cluster.form(3);
		members.get(2).crash();
		this.cluster.await("the crash is noticed",
				() -> Memberlists.everyoneSees(this.cluster, "m2", MemberStatus.FAILED), Duration.ofMinutes(1));
		this.cluster.advance(Duration.ofSeconds(10));
		ScriptedPeer victim = silent("victim");
		new ScriptedPeer(this.cluster, "evil").tell(members.get(0),
				ScriptedPeer.alive("m2", 99, victim.address, NONE, ScriptedPeer.VSN));
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(members.get(0).statusOf("m2")).isEqualTo(MemberStatus.FAILED);
		assertThat(victim.heard).hasSize(AddressValidator.MAX_PINGS);
	}

	@Test
	void aNodeThatAnswersIsAMemberAtOnceAndItsArrivalIsGossiped() {
		List<SimulatedMember> members = this.cluster.form(5);
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "peer");
		peer.tell(members.get(0), peer.alive(1));
		assertThat(members.get(0).statusOf("peer")).isEqualTo(MemberStatus.ALIVE);
		this.cluster.await("the others believe a member",
				() -> Memberlists.everyoneSees(this.cluster, "peer", MemberStatus.ALIVE), Duration.ofSeconds(5));
	}

	@Test
	void aNodeThatLeavesBeforeItAnswersDoesNotComeIn() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "peer");
		peer.tell(a, peer.alive(1), peer.dead("peer", 1));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(a.memberlist().allMembers()).hasSize(1);
	}

	@Test
	void clustersThatMeetForTheFirstTimeBecomeOne() {
		List<SimulatedMember> left = Memberlists.startAll(this.cluster, 12);
		left.subList(1, 6).forEach((member) -> member.join(left.get(0)));
		left.subList(7, 12).forEach((member) -> member.join(left.get(6)));
		this.cluster.advance(Duration.ofSeconds(10));
		this.cluster.await(left.get(3).join(left.get(9)));
		this.cluster.await("all know all", this.cluster::agreed, Duration.ofSeconds(10));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 100 })
	void aMemberThatArrivesInAFloodOfForgedOnesIsKnownSoonAfterIt(int perPacket) {
		List<SimulatedMember> members = this.cluster.form(3);
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		SimulatedMember late = null;
		for (int i = 0; i < 500; i++) {
			List<Message> forged = new ArrayList<>();
			for (int j = 0; j < perPacket; j++) {
				int number = i * perPacket + j;
				forged.add(new Message.Alive(1, "forged" + number,
						new byte[] { 10, 9, (byte) (number >> 8), (byte) number }, 7946, new byte[400],
						ScriptedPeer.VSN));
			}
			for (SimulatedMember member : members) {
				evil.tell(member, forged.toArray(Message[]::new));
			}
			if (i == 250) {
				late = this.cluster.start("late");
				late.join(members.get(1));
			}
		}
		this.cluster.await("the late one is known",
				() -> Memberlists.everyoneSees(this.cluster, "late", MemberStatus.ALIVE), Duration.ofSeconds(10));
		this.cluster.await("the forged ones are not", this.cluster::agreed, Duration.ofSeconds(10));
	}

	@Test
	void aPingOfAnUnknownNodeThatLivesBringsItIn() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "peer");
		peer.state = List.of(peer.entry(3, MemberStatus.ALIVE));
		InetSocketAddress from = peer.address;
		peer.tell(a, new Message.Ping(1, "a", from.getAddress().getAddress(), from.getPort(), "peer"));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(a.statusOf("peer")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void membersScanNoPortsForAStranger() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		long before = this.cluster.simulation().network().traffic(a.address()).packetsSent();
		for (int port = 1; port <= 3000; port++) {
			evil.tell(a, ScriptedPeer.alive("x" + port, 1, new InetSocketAddress("10.99.0.1", port), NONE,
					ScriptedPeer.VSN));
		}
		this.cluster.advance(Duration.ofSeconds(20));
		long windows = 2 + Duration.ofSeconds(35).dividedBy(AddressValidator.WINDOW);
		assertThat(this.cluster.simulation().network().traffic(a.address()).packetsSent() - before)
			.isBetween((long) AddressValidator.MAX_PINGS_OF_HOST, windows * AddressValidator.MAX_PINGS_OF_HOST);
	}

	@ParameterizedTest
	@CsvSource({ "10.0.0.1, alone", "10.0.0.2,", "10.0.0.3,", "127.0.0.1," })
	void aConnectionIdentifiesOnlyTheSingleNodeOfARemoteHost(String host, String speaker) {
		List<Message.NodeState> nodes = Map
			.of("alone", "10.0.0.1", "one", "10.0.0.2", "two", "10.0.0.2", "local", "127.0.0.1")
			.entrySet()
			.stream()
			.map((node) -> new Message.NodeState(node.getKey(), Addresses.literal(node.getValue()).getAddress(), 1,
					null, 1, 0, null))
			.toList();
		Message.NodeState found = AddressValidator.speakerOf(Addresses.literal(host), nodes);
		assertThat((found != null) ? found.name() : null).isEqualTo(speaker);
	}

	private ScriptedPeer silent(String name) {
		ScriptedPeer peer = new ScriptedPeer(this.cluster, name);
		peer.acks = false;
		peer.acksOnStreams = false;
		return peer;
	}

}
