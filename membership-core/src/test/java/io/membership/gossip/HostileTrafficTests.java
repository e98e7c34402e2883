package io.membership.gossip;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import ch.qos.logback.classic.Level;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.gossip.internal.send.AckHandlers;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.PrivateFields;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Limits what an attacker can do with access to the port, or even with the key. */
class HostileTrafficTests {

	private final SimulatedCluster cluster = Memberlists.cluster(29);

	@ParameterizedTest
	@ValueSource(strings = { "255.255.255.255", "224.0.0.1", "0.0.0.0", "239.255.255.250" })
	void noMessageIsEverSentToABroadcastOrMulticastAddress(String many) throws IOException {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		byte[] target = InetAddress.getByName(many).getAddress();
		this.cluster.simulation()
			.network()
			.observe((from, to, packet, outcome) -> assertThat(to.getAddress().getAddress()).isNotEqualTo(target));
		evil.tell(a, new Message.IndirectPing(1, target, 7946, "x", true, null, 0, ""));
		evil.tell(a, new Message.Ping(4, "a", target, 7946, "x"));
		evil.tell(a, new Message.Alive(1, "many", target, 7946, null, ScriptedPeer.VSN));
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(a.memberlist().gossipMembers()).hasSize(1);
	}

	@Test
	@Verifies("security-bounded-queues")
	void aFloodOfForgedMembersIsStoppedAtTheLimit() {
		int limit = 1000;
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> Memberlists.quiet(config).withMembers((members) -> members.withMax(limit)));
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		byte[] metadata = new byte[400];
		int forged = 5000;
		for (int i = 0; i < forged; i += 100) {
			Message[] alives = new Message[100];
			for (int j = 0; j < alives.length; j++) {
				alives[j] = new Message.Alive(1, "forged-" + (i + j), new byte[] { 10, 9, (byte) (i >> 8), (byte) i },
						7946, metadata, ScriptedPeer.VSN);
			}
			evil.tell(a, alives);
		}
		assertThat(a.memberlist().count(MemberStatus.ALIVE)).isEqualTo(limit);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(GossipDrop.MEMBER_LIMIT))
			.isEqualTo(forged - limit + 1);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().broadcastQueueDepth())
			.isLessThanOrEqualTo(2 * limit);
		ScriptedPeer late = new ScriptedPeer(this.cluster, "late");
		late.tell(a, new Message.Ping(1, "a", null, 0, ""));
		assertThat(late.heard(Message.Ack.class)).as("it serves those that it knows").hasSize(1);
		late.tell(a, late.alive(1));
		assertThat(a.statusOf("late")).as("it replaces one that has never answered").isEqualTo(MemberStatus.ALIVE);
		assertThat(a.memberEvents("forged-0")).containsExactly(MemberChange.JOINED, MemberChange.REAPED);
		assertThat(a.statusOf("forged-0")).isNull();
	}

	@Test
	void aFullTableForgetsAMemberThatHasLeftBeforeItEvictsALiveOne() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> Memberlists.quiet(config).withMembers((members) -> members.withMax(4)));
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "peer");
		for (String name : List.of("oldest", "first-to-leave", "second-to-leave")) {
			peer.tell(a, ScriptedPeer.alive(name, 1, peer.address, new byte[0], ScriptedPeer.VSN));
		}
		for (String name : List.of("first-to-leave", "second-to-leave")) {
			peer.tell(a, new Message.Dead(1, name, name));
		}
		peer.tell(a, peer.alive(1));
		assertThat(a.statusOf("peer")).isEqualTo(MemberStatus.ALIVE);
		assertThat(a.statusOf("oldest")).isEqualTo(MemberStatus.ALIVE);
		assertThat(a.statusOf("first-to-leave")).isNull();
		assertThat(a.statusOf("second-to-leave")).isEqualTo(MemberStatus.LEFT);
	}

	@ParameterizedTest
	@CsvSource({ "0, 10, INCARNATION_RESERVED", "1, 513, METADATA_TOO_LARGE" })
	void anImplausibleAliveMessageIsNotStored(long incarnation, int metadata, GossipDrop reason) {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		evil.tell(a, evil.alive(incarnation, new byte[metadata]));
		assertThat(((DefaultMemberlist) a.memberlist()).core().parts().table.size()).isEqualTo(1);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(reason)).isEqualTo(1);
	}

	@Test
	@Verifies("security-bounded-queues")
	void anIndirectPingWithAnOverlongNameIsDropped() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		byte[] target = evil.address.getAddress().getAddress();
		int port = evil.address.getPort();
		String longest = "x".repeat(255);
		evil.tell(a, new Message.IndirectPing(1, target, port, longest + "x", true, null, 0, "evil"));
		evil.tell(a, new Message.IndirectPing(2, target, port, "gone", true, null, 0, longest + "x"));
		evil.tell(a, new Message.IndirectPing(3, target, port, longest, true, null, 0, longest));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(evil.heard(Message.Nack.class)).map(Message.Nack::seqNo).containsExactly(3L);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(GossipDrop.NAME_INVALID)).isEqualTo(2);
	}

	@Test
	@Verifies("security-bounded-queues")
	void anIndirectPingWithAnOverlongAddressIsDroppedEvenWithoutAPort() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		byte[] target = evil.address.getAddress().getAddress();
		evil.tell(a,
				new Message.IndirectPing(1, target, evil.address.getPort(), "gone", true, new byte[17], 0, "evil"));
		evil.tell(a,
				new Message.IndirectPing(2, target, evil.address.getPort(), "gone", true, new byte[16], 0, "evil"));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(evil.heard(Message.Nack.class)).map(Message.Nack::seqNo).containsExactly(2L);
	}

	@Test
	void anIndirectPingForAnInvalidTargetIsDropped() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		evil.tell(a, new Message.IndirectPing(1, new byte[3], evil.address.getPort(), "gone", true, null, 0, "evil"));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(evil.heard(Message.Nack.class)).isEmpty();
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(GossipDrop.ADDRESS_NOT_ALLOWED)).isOne();
	}

	@Test
	@Verifies("bound-indirect-pings")
	void aReplayedIndirectPingIsServedOnlyUpToALimitInEachProbeTimeout() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		Message.IndirectPing recorded = new Message.IndirectPing(1, evil.address.getAddress().getAddress(),
				evil.address.getPort(), "gone", true, null, 0, "evil");
		for (int round = 1; round <= 2; round++) {
			for (int i = 0; i < 2074; i++) {
				evil.send(a.address(), recorded, recorded);
			}
			this.cluster.advance(Duration.ofSeconds(2));
			assertThat(evil.heard(Message.Nack.class).size()).isEqualTo(round * 4096);
			assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(TransportDrop.BYTE_BUDGET))
				.isEqualTo(round * 52);
			Object parts = ((DefaultMemberlist) a.memberlist()).core().parts();
			assertThat(((AckHandlers) PrivateFields.get(parts, "pinger", "acks")).size()).isZero();
		}
	}

	@Test
	void anAccusationWithAnOverlongNameIsNotRebroadcast() {
		SimulatedMember a = this.cluster.startMemberlist("a", Memberlists::quiet);
		ScriptedPeer b = ScriptedPeer.joined(this.cluster, "b", a);
		this.cluster.advance(Duration.ofSeconds(5));
		b.tell(a, new Message.Suspect(1, "b", "x".repeat(10_000)), new Message.Dead(1, "b", "\u20ac".repeat(86)));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(GossipDrop.NAME_INVALID)).isEqualTo(2);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().broadcastQueueDepth()).isZero();
	}

	@Test
	@Tag("slow")
	void membersThatComeAndGoAHundredThousandTimesLeaveNothingBehind() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withProbe((probe) -> probe.withInterval(Duration.ofMillis(501))));
		SimulatedMember b = this.cluster.start("b");
		this.cluster.await(b.join(a));
		ScriptedPeer churn = new ScriptedPeer(this.cluster, "churn");
		int largest = 0;
		for (int i = 0; i < 100_000; i += 100) {
			Message[] messages = new Message[200];
			for (int j = 0; j < 100; j++) {
				String name = "job-" + (i + j);
				messages[2 * j] = ScriptedPeer.alive(name, 1, churn.address, new byte[0], ScriptedPeer.VSN);
				messages[2 * j + 1] = new Message.Dead(1, name, name);
			}
			churn.tell(a, messages);
			this.cluster.advance(Duration.ofMillis(495));
			largest = Math.max(largest, ((DefaultMemberlist) a.memberlist()).core().parts().table.size());
		}
		// what left within the time that the dead are gossiped to, and the few always
		// kept
		assertThat(largest).isLessThan(30 * 200 + 256 + 200);
		this.cluster.advance(Duration.ofMinutes(11));
		assertThat(a.memberlist().allMembers().size()).isLessThanOrEqualTo(2);
		assertThat(b.memberlist().allMembers().size()).isLessThanOrEqualTo(2);
		assertThat(((DefaultMemberlist) a.memberlist()).core().parts().table.size()).isEqualTo(2);
		assertThat(churn.exchange(a, false).nodes()).hasSize(2);
	}

	@Test
	@Verifies("security-untrusted-text")
	void aHostileNameIsOneLineInTheLog() {
		RecordedLog log = new RecordedLog("io.membership", Level.TRACE);
		try (log) {
			SimulatedMember a = this.cluster.start("a");
			ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
			for (String name : List.of("x\n2026-01-01 INFO forged", "\u001b[31mred", "a\u202eb", "tab\there\r\u0000",
					"\u2028line", "n".repeat(200))) {
				evil.tell(a, ScriptedPeer.alive(name, 1, evil.address, new byte[0], ScriptedPeer.VSN));
				evil.tell(a, ScriptedPeer.alive(name, 2, new InetSocketAddress(address(192, 0, 2, 1), 53), new byte[0],
						ScriptedPeer.VSN));
				evil.tell(a, new Message.Suspect(1, name, name), new Message.Dead(1, name, "other\n" + name));
				evil.exchange(a, true, new Message.NodeState(name, evil.address.getAddress().getAddress(), 7946, null,
						9, 0, new byte[] { 1, 5, 2, 9, 9, 9 }));
			}
			this.cluster.advance(Duration.ofSeconds(30));
		}
		assertThat(log.messages()).hasSizeGreaterThan(20)
			.allSatisfy((line) -> assertThat(line).doesNotContainPattern("[\\p{Cntrl}\\u202a-\\u202e\\u2028\\u2029]")
				.hasSizeLessThan(1000));
	}

	@Test
	@Verifies("security-replays")
	void replayedPacketsNeitherReviveNorEvictAMember() {
		List<SimulatedMember> members = this.cluster.form(6);
		Set<String> seen = new HashSet<>();
		List<byte[]> captured = new ArrayList<>();
		this.cluster.simulation().network().observe((from, to, packet, outcome) -> {
			if (seen.add(Arrays.toString(packet))) {
				captured.add(packet);
			}
		});
		SimulatedMember restarts = members.get(3);
		restarts.memberlist().updateMetadata(new byte[] { 1 });
		this.cluster.advance(Duration.ofSeconds(5));
		restarts.crash();
		members.get(4).crash();
		members.get(5).stop();
		this.cluster
			.await("the crashes are noticed",
					() -> Memberlists.everyoneSees(this.cluster, "m4", MemberStatus.FAILED)
							&& Memberlists.everyoneSees(this.cluster, "m3", MemberStatus.FAILED),
					Duration.ofSeconds(60));
		this.cluster.startMemberlist("m3", restarts.address(),
				(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1:7946"))),
				Delegates.none());
		this.cluster.await("m3 is back", this.cluster::agreed, Duration.ofSeconds(60));
		this.cluster.simulation().network().observe(null);
		StreamPeer evil = StreamPeer.mute(this.cluster);
		Random random = new Random(1);
		for (int i = 0; i < 20_000; i++) {
			SimulatedMember target = this.cluster.running().get(random.nextInt(this.cluster.running().size()));
			evil.send(target.address(), captured.get(random.nextInt(captured.size())));
			if (i % 100 == 0) {
				this.cluster.advance(Duration.ofMillis(200));
			}
		}
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.cluster.agreed()).isTrue();
		for (SimulatedMember member : this.cluster.running()) {
			assertThat(member.statusOf("m4")).isIn(MemberStatus.FAILED, null);
			assertThat(member.statusOf("m5")).isIn(MemberStatus.LEFT, null);
			for (SimulatedMember other : this.cluster.running()) {
				assertThat(member.memberEvents(other.name())
					.stream()
					.filter((type) -> type == MemberChange.FAILED)
					.count()).as("%s about %s", member.name(), other.name())
					.isLessThanOrEqualTo(other.name().equals("m3") ? 1 : 0);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(longs = { 0x7fff_ffffL, 0x8000_0000L, 0xfeff_ffffL, 0xff00_0000L, 0xff7f_fff0L, 0xff80_0000L,
			0xffff_ffefL, 0xffff_fff0L, 0xffff_fffeL, 0xffff_ffffL })
	void aNodeCanRefuteAnyIncarnation(long incarnation) {
		List<SimulatedMember> members = this.cluster.form(5);
		ScriptedPeer poisoner = ScriptedPeer.joined(this.cluster, "poisoner", members.toArray(SimulatedMember[]::new));
		Message.Alive alive = ScriptedPeer.alive("m3", incarnation, members.get(3).address(), new byte[] { 66 },
				ScriptedPeer.VSN);
		poisoner.tell(members.get(0), new Message.Suspect(incarnation, "m1", "poisoner"));
		poisoner.tell(members.get(0), new Message.Dead(incarnation, "m2", "poisoner"));
		poisoner.tell(members.get(0), alive);
		poisoner.tell(members.get(3), alive);
		// and the usual accusation on top of it
		for (SimulatedMember member : members) {
			for (String name : List.of("m1", "m2", "m3")) {
				long known = member.memberlist().gossipMember(name).orElseThrow().incarnation();
				poisoner.tell(member, new Message.Suspect(known, name, "poisoner"));
			}
		}
		this.cluster.advance(Duration.ofSeconds(60));
		for (SimulatedMember member : members) {
			assertThat(Memberlists.unsuspected(member)).contains("m0", "m1", "m2", "m3", "m4");
			assertThat(member.memberlist().gossipMember("m3").orElseThrow().metadata()).isEmpty();
		}
	}

	@Test
	void minutesOfPoisonedGossipHaveNoLastingEffect() {
		List<SimulatedMember> members = this.cluster.form(8);
		ScriptedPeer poisoner = ScriptedPeer.joined(this.cluster, "poisoner", members.toArray(SimulatedMember[]::new));
		Random random = new Random(3);
		for (int i = 0; i < 600; i++) {
			SimulatedMember target = members.get(random.nextInt(8));
			String name = "m" + random.nextInt(8);
			long incarnation = random.nextBoolean() ? random.nextLong(1L << 32) : 0xffff_ffffL - random.nextInt(32);
			poisoner.tell(target, switch (random.nextInt(3)) {
				case 0 -> new Message.Suspect(incarnation, name, "poisoner");
				case 1 -> new Message.Dead(incarnation, name, "poisoner");
				default -> new Message.Dead(incarnation, name, name);
			});
			this.cluster.advance(Duration.ofMillis(200));
		}
		this.cluster.await("all members are alive again",
				() -> members.stream().allMatch((member) -> member.memberlist().count(MemberStatus.ALIVE) >= 8),
				Duration.ofMinutes(3));
		assertThat(members).allSatisfy((member) -> assertThat(Memberlists.unsuspected(member)).contains("m0", "m1",
				"m2", "m3", "m4", "m5", "m6", "m7"));
	}

	@Test
	void streamsOverTheirLimitsAreRefusedAndCounted() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withTransport((transport) -> transport.withMaxInboundStreams(6)
					.withMaxInboundStreamsPerAddress(3)
					.withInboundByteBudget(1024 * 1024)));
		StreamPeer evil = StreamPeer.mute(this.cluster);
		// each says that it will be 900 KB long and never ends
		byte[] unfinished = MessageCodec.encodeStream(new Message.User(new byte[900_000]));
		byte[] begun = Arrays.copyOf(unfinished, 400_000);
		List<Throwable> failures = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			evil.open(a.address(), begun, Duration.ofSeconds(60), failing(failures));
			this.cluster.advance(Duration.ofSeconds(1));
		}
		for (int i = 0; i < 8; i++) {
			evil.open(a.address(), Arrays.copyOf(begun, 100), Duration.ofSeconds(60), failing(failures));
		}
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(TransportDrop.STREAM_LIMIT)).isEqualTo(7);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(TransportDrop.BYTE_BUDGET)).isEqualTo(1);
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(failures).hasSize(11);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(TransportDrop.STREAM_TIMEOUT)).isEqualTo(3);
		SimulatedMember b = this.cluster.start("b");
		assertThat(this.cluster.await(b.join(a)).reached()).as("there is room again").isEqualTo(1);
	}

	private static Transport.ExchangeCallback failing(List<Throwable> failures) {
		return new Transport.ExchangeCallback() {

			@Override
			public void completed(byte[] reply) {
				throw new AssertionError("answered");
			}

			@Override
			public void failed(Throwable cause) {
				failures.add(cause);
			}

		};
	}

	private static InetAddress address(int... bytes) {
		try {
			return InetAddress
				.getByAddress(new byte[] { (byte) bytes[0], (byte) bytes[1], (byte) bytes[2], (byte) bytes[3] });
		}
		catch (IOException ex) {
			throw new AssertionError(ex);
		}
	}

}
