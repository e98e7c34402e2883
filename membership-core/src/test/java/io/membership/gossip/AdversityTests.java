package io.membership.gossip;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What memberlist's own tests leave out: faults of networks, clocks and processes. */
class AdversityTests {

	private final SimulatedCluster cluster = Memberlists.cluster(19);

	private final Network network = this.cluster.simulation().network();

	@Test
	void aForgedLeaveDoesNotReleaseAName() {
		List<SimulatedMember> members = this.cluster.form(5);
		SimulatedMember victim = members.get(2);
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "m2");
		for (int i = 0; i < 20; i++) {
			long incarnation = victim.memberlist().localMember().incarnation();
			for (SimulatedMember member : members) {
				evil.tell(member, new Message.Dead(incarnation, "m2", "m2"), evil.alive(incarnation + 1));
			}
			this.cluster.advance(Duration.ofSeconds(2));
		}
		this.cluster.await("all agree again", this.cluster::agreed, Duration.ofSeconds(30));
		assertThat(members)
			.allSatisfy((member) -> assertThat(member.memberlist().gossipMember("m2").orElseThrow().address())
				.isEqualTo(victim.address()));
	}

	@ParameterizedTest
	@CsvSource({ "3, 1, 3", "3, 10, 5", "10, 5, 1", "20, 30, 2", "20, 120, 1" })
	@Tag("ci")
	@Verifies("members-paused")
	void aMemberThatWasPausedAccusesNoOtherMember(int size, int seconds, int times) {
		List<SimulatedMember> members = this.cluster.form(size);
		SimulatedMember sleeper = members.get(size - 1);
		for (int i = 0; i < times; i++) {
			sleeper.pause(Duration.ofSeconds(seconds));
			this.cluster.advance(Duration.ofSeconds(seconds).plusMillis(700 * i + 50));
		}
		this.cluster.await("all agree after the pause", this.cluster::agreed, Duration.ofMinutes(2));
		this.cluster.advance(Duration.ofSeconds(30));
		for (SimulatedMember member : members) {
			for (SimulatedMember other : members.subList(0, size - 1)) {
				assertThat(member.memberEvents(other.name())).as("%s about %s", member.name(), other.name())
					.doesNotContain(MemberChange.FAILED);
			}
		}
	}

	@Test
	void aMemberThatReceivesNothingHarmsNoOtherMember() {
		List<SimulatedMember> members = this.cluster.form(12);
		SimulatedMember deaf = members.get(5);
		members.forEach((member) -> this.network.cut(member.address(), deaf.address()));
		this.cluster.advance(Duration.ofMinutes(5));
		for (SimulatedMember member : members) {
			for (SimulatedMember other : members) {
				if (member != deaf && other != deaf) {
					assertThat(member.memberEvents(other.name())).doesNotContain(MemberChange.FAILED);
				}
			}
		}
		this.cluster.heal();
		this.cluster.await("all agree after the heal", this.cluster::agreed, Duration.ofMinutes(4));
	}

	@Test
	void aMemberThatCannotSendIsDeclaredFailedAndRecovers() {
		List<SimulatedMember> members = this.cluster.form(8);
		SimulatedMember mute = members.get(3);
		members.forEach((member) -> this.network.cut(mute.address(), member.address()));
		this.cluster.await("m3 has failed", () -> Memberlists.everyoneSees(this.cluster, "m3", MemberStatus.FAILED),
				Duration.ofMinutes(2));
		this.cluster.heal();
		this.cluster.await("all agree after the heal", this.cluster::agreed, Duration.ofMinutes(4));
	}

	@Test
	void losingOneDirectionOfOneLinkCausesNoFailure() {
		List<SimulatedMember> members = this.cluster.form(8);
		this.network.cut(members.get(1).address(), members.get(2).address());
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(this.cluster.agreed()).isTrue();
		assertThat(members).allSatisfy((member) -> assertThat(member.memberEvents()).extracting(MemberlistEvent::type)
			.doesNotContain(MemberChange.FAILED));
	}

	@Test
	@Tag("ci")
	void aBridgeBetweenTwoHalvesIsAMemberOfBoth() {
		List<SimulatedMember> members = this.cluster.form(9);
		List<InetSocketAddress> addresses = members.stream().map((member) -> member.address()).toList();
		this.network.partition(addresses.subList(0, 5), addresses.subList(4, 9));
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(members)
			.allSatisfy((member) -> assertThat(member.memberEvents("m4")).doesNotContain(MemberChange.FAILED));
		this.cluster.heal();
		this.cluster.await("all agree after the heal", this.cluster::agreed, Duration.ofMinutes(4));
	}

	@ParameterizedTest
	@ValueSource(ints = { 500, 900, 1200 })
	@Tag("ci")
	void losingLargePacketsEvictsNoMember(int largest) {
		List<SimulatedMember> members = this.cluster.form(10);
		this.network.inbound(members.get(3).address(), LinkConditions.GOOD.withMaxDatagramBytes(largest));
		byte[] metadata = new byte[500];
		for (int round = 0; round < 30; round++) {
			new Random(round).nextBytes(metadata);
			members.forEach((member) -> member.memberlist().updateMetadata(metadata));
			this.cluster.advance(Duration.ofSeconds(2));
		}
		this.cluster.await("all agree", this.cluster::agreed, Duration.ofSeconds(60));
		assertThat(members).allSatisfy((member) -> assertThat(member.memberEvents()).extracting(MemberlistEvent::type)
			.doesNotContain(MemberChange.FAILED));
	}

	@Test
	@Tag("ci")
	void duplicateAndReorderedPacketsChangeNothing() {
		this.network.conditions(
				LinkConditions.GOOD.withDuplication(1).withLatency(Duration.ofNanos(100_000), Duration.ofMillis(180)));
		List<SimulatedMember> members = this.cluster.form(10);
		for (int i = 0; i < 50; i++) {
			members.get(i % 10).memberlist().updateMetadata(new byte[] { (byte) i });
			this.cluster.advance(Duration.ofMillis(300));
		}
		this.cluster.advance(Duration.ofSeconds(40));
		assertThat(this.cluster.agreed()).isTrue();
		for (SimulatedMember member : members) {
			assertThat(member.memberEvents()).extracting(MemberlistEvent::type).doesNotContain(MemberChange.FAILED);
			for (SimulatedMember other : members) {
				assertThat(member.memberlist().gossipMember(other.name()).orElseThrow().metadata())
					.isEqualTo(other.memberlist().localMember().metadata());
			}
		}
	}

	@Test
	void duplicateNacksDoNotMakeAFailedProbeSucceed() {
		SimulatedCluster quiet = Memberlists.cluster(4, Memberlists::unassisted);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer helper = ScriptedPeer.joined(quiet, "helper", a);
		helper.nacks = true;
		quiet.simulation().network().outbound(helper.address, LinkConditions.GOOD.withDuplication(1));
		ScriptedPeer target = ScriptedPeer.joined(quiet, "target", a);
		target.acks = false;
		target.acksOnStreams = false;
		quiet.await("the target is probed", () -> !target.heard(Message.Ping.class).isEmpty(), Duration.ofSeconds(5));
		helper.tell(a, helper.suspect("a", 1));
		assertThat(a.memberlist().healthScore()).isEqualTo(1);
		quiet.await("the probe fails", () -> a.statusOf("target") == MemberStatus.SUSPECT, Duration.ofSeconds(2));
		assertThat(a.memberlist().healthScore()).as("no nack is missing, but nothing is better either").isEqualTo(1);
	}

	@Test
	void wallClockJumpsHaveNoEffect() {
		SimulatedCluster still = Memberlists.cluster(23);
		List<SimulatedMember> without = still.form(8);
		still.advance(Duration.ofMinutes(2));
		SimulatedCluster stepping = Memberlists.cluster(23);
		List<SimulatedMember> with = stepping.form(8);
		for (int i = 0; i < 60; i++) {
			with.get(i % 8).faults().stepWallClock(Duration.ofDays((i % 2 == 0) ? 400L * i : -300L * i));
			stepping.advance(Duration.ofSeconds(2));
		}
		assertThat(stepping.simulation().traceHash()).isEqualTo(still.simulation().traceHash());
		for (int i = 0; i < 8; i++) {
			assertThat(with.get(i).memberEvents()).extracting(MemberlistEvent::type)
				.isEqualTo(without.get(i).memberEvents().stream().map(MemberlistEvent::type).toList());
		}
	}

	@Test
	void aStateOfThousandsOfNodesIsMergedAndPassedOn() {
		SimulatedMember a = this.cluster.startMemberlist("a", Memberlists::quiet);
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "peer");
		List<Message.NodeState> nodes = new ArrayList<>();
		for (int i = 0; i < 4500; i++) {
			nodes.add(new Message.NodeState("node-" + i, new byte[] { 10, 7, (byte) (i >> 8), (byte) i }, 7946,
					new byte[100], i % 50 + 1, i % 4, ScriptedPeer.VSN));
		}
		Message.PushPull first = (Message.PushPull) peer.request(a, new Message.PushPull(true, nodes, new byte[0]));
		assertThat(first.nodes()).hasSize(1);
		// only alive members are added; a member does not store members that others
		// report as dead
		assertThat(a.memberlist().gossipMembers()).hasSize(1 + 1125);
		assertThat(peer.exchange(a, false).nodes()).hasSize(1 + 1125);
		nodes.replaceAll((node) -> new Message.NodeState(node.name(), node.addr(), node.port(), node.meta(),
				node.incarnation(), 0, node.vsn()));
		peer.request(a, new Message.PushPull(false, nodes, new byte[0]));
		assertThat(a.memberlist().gossipMembers()).hasSize(1 + 4500);
		SimulatedMember b = this.cluster.startMemberlist("b", Memberlists::quiet);
		assertThat(this.cluster.await(b.join(a)).reached()).isEqualTo(1);
		assertThat(b.memberlist().gossipMembers()).hasSize(2 + 4500);
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	void arbitraryBytesDoNotDisruptAMember(long seed) {
		SimulatedMember a = this.cluster.start("a");
		SimulatedMember b = this.cluster.start("b");
		List<byte[]> captured = new ArrayList<>();
		this.network.observe((from, to, packet, outcome) -> captured.add(packet));
		this.cluster.await(b.join(a));
		b.memberlist().updateMetadata(new byte[20]);
		this.cluster.advance(Duration.ofSeconds(10));
		this.network.observe(null);
		StreamPeer stranger = StreamPeer.mute(this.cluster);
		Random random = new Random(seed);
		for (int i = 0; i < 5000; i++) {
			byte[] packet = captured.get(random.nextInt(captured.size())).clone();
			for (int flips = random.nextInt(8); flips >= 0; flips--) {
				packet[random.nextInt(packet.length)] = (byte) random.nextInt(256);
			}
			stranger.send(a.address(), packet);
			if (i % 100 == 0) {
				this.cluster.advance(Duration.ofMillis(100));
			}
		}
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(TransportDrop.INTERNAL_ERROR)).isZero();
		assertThat(a.memberlist().isRunning()).isTrue();
		this.cluster.await("b is alive", () -> a.statusOf("b") == MemberStatus.ALIVE, Duration.ofMinutes(2));
	}

	@Test
	@Tag("ci")
	void aMemberInACrashLoopRejoinsOnceItStopsCrashing() {
		List<SimulatedMember> members = this.cluster.form(10);
		SimulatedMember unstable = members.get(9);
		for (int i = 0; i < 60; i++) {
			unstable.crash();
			this.cluster.advance(Duration.ofMillis(100 + 131 * (i % 30)));
			unstable = this.cluster.startMemberlist("m9", unstable.address(),
					(config) -> config
						.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1:7946", "10.0.0.2:7946"))),
					Delegates.none());
			this.cluster.advance(Duration.ofMillis(50 + 97 * (i % 30)));
		}
		this.cluster.await("all agree after the storm", this.cluster::agreed, Duration.ofMinutes(2));
		for (SimulatedMember member : members.subList(0, 9)) {
			for (SimulatedMember other : members.subList(0, 9)) {
				assertThat(member.memberEvents(other.name())).doesNotContain(MemberChange.FAILED);
			}
		}
	}

	@Test
	void aPeerThatMissedARefutationReceivesItWhenItRepeatsTheAccusation() {
		SimulatedCluster quiet = Memberlists.cluster(4, Memberlists::quiet);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer accuser = ScriptedPeer.joined(quiet, "accuser", a);
		accuser.tell(a, accuser.suspect("a", 1));
		quiet.advance(Duration.ofSeconds(20));
		accuser.heard.clear();
		accuser.tell(a, accuser.suspect("a", 1), accuser.dead("a", 1), accuser.suspect("a", 1));
		assertThat(accuser.heard(Message.Alive.class)).as("once, whatever it says meanwhile")
			.singleElement()
			.satisfies((alive) -> assertThat(alive.incarnation()).isEqualTo(2));
		accuser.heard.clear();
		quiet.advance(Duration.ofHours(7));
		accuser.tell(a, new Message.Suspect(1, "a", "nobody"), new Message.Suspect(1, "a", "a"));
		assertThat(accuser.heard(Message.Alive.class)).as("strangers are told nothing").isEmpty();
		assertThat(a.memberlist().localMember().incarnation()).isEqualTo(2);
	}

}
