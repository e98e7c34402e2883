package io.membership.gossip;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.MessageType;
import io.membership.internal.wire.WireDrop;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What a member sends and answers, packet by packet and stream by stream. */
public class TrafficTests {

	private final SimulatedCluster cluster = Memberlists.cluster(5,
			(config) -> Memberlists.quiet(config).withTransport((transport) -> transport.withCompression(false)));

	private final SimulatedMember a = this.cluster.start("a");

	private final ScriptedPeer peer = new ScriptedPeer(this.cluster, "peer");

	@ParameterizedTest
	@ValueSource(longs = { 0, 0x7fffffffL, 0x80000000L, 0xffffffffL })
	void everyRouteReturnsOneAckWithTheRequestersNumber(long number) {
		ScriptedPeer target = new ScriptedPeer(this.cluster, "target");
		assertThat(this.peer.request(this.a, ping(number, "a"))).isInstanceOfSatisfying(Message.Ack.class,
				(ack) -> assertThat(ack.seqNo()).isEqualTo(number));
		this.peer.send(this.a.address(), crc(MessageCodec.encode(ping(number, "a")), 0));
		this.peer.tell(this.a, ping(number, "a"));
		this.peer.tell(this.a, ping(61, "a"), indirect(number, target, true), ping(62, "a"));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.peer.heard(Message.Ack.class)).extracting(Message.Ack::seqNo)
			.containsExactlyInAnyOrder(number, number, number, 61L, 62L);
		assertThat(target.heard(Message.Ping.class)).extracting(Message.Ping::sourceNode).containsExactly("a");
		assertThat(this.peer.heard(Message.Nack.class)).isEmpty();
		assertThat(drops()).isEmpty();
	}

	@Test
	void misaddressedAndCorruptedPingsAreOnlyCounted() {
		this.peer.send(this.a.address(), crc(MessageCodec.encode(ping(1, "a")), 1));
		this.peer.tell(this.a, ping(2, "predecessor"));
		assertThatThrownBy(() -> this.peer.request(this.a, ping(3, "predecessor"))).hasMessage("no reply");
		assertStillServingAfter(Map.of(WireDrop.CRC_MISMATCH, 1L, GossipDrop.WRONG_NODE, 2L));
	}

	@Test
	void veryShortPacketsOfEveryTypeCauseNoInternalError() {
		for (int type = 0; type < 256; type++) {
			for (int length = 1; length <= 6; length++) {
				for (int fill : new int[] { 0, 1, 0x81, 0xff }) {
					byte[] packet = new byte[length];
					Arrays.fill(packet, (byte) fill);
					packet[0] = (byte) type;
					this.peer.send(this.a.address(), packet);
				}
			}
			this.cluster.advance(Duration.ofMillis(10));
		}
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(TransportDrop.INTERNAL_ERROR)).isZero();
		assertThat(drops()).containsKeys(WireDrop.COMPOUND_TRUNCATED, WireDrop.CRC_MISMATCH, WireDrop.LABEL_INVALID);
		assertStillServingAfter(drops());
	}

	@Test
	void aPingWithoutATargetNameIsAnswered() {
		this.peer.tell(this.a, ping(7, ""));
		assertThat(this.peer.heard(Message.Ack.class)).hasSize(1);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			packet, '', EMPTY
			packet, 07 00, EMPTY
			packet, 0c 00000000, EMPTY
			packet, 07 01 7fff, COMPOUND_TRUNCATED
			packet, f4 09 61, LABEL_INVALID
			stream, f4 00, LABEL_INVALID
			# a user message and a state whose headers declare 2^31 - 1 bytes or nodes
			stream, 08 81 aa 557365724d73674c656e ce 7fffffff, TOO_LARGE
			stream, 06 81 a5 4e6f646573 ce 7fffffff, TOO_LARGE
			stream, 06 81 ac 5573657253746174654c656e ce 7fffffff, TOO_LARGE
			""")
	void unreadableInputIsCountedOnceAndDoesNoHarm(String route, String bytes, WireDrop reason) {
		if (route.equals("packet")) {
			this.peer.send(this.a.address(), hex(bytes));
		}
		else {
			assertThatThrownBy(() -> this.peer.requestBytes(this.a, hex(bytes))).hasMessage("no reply");
		}
		assertStillServingAfter(Map.of(reason, 1L));
	}

	@ParameterizedTest
	@CsvSource({ "true, 1", "false, 0" })
	void anIndirectPingWithoutAnAckReturnsANackIfRequested(boolean wanted, int nacks) {
		ScriptedPeer target = ScriptedPeer.joined(this.cluster, "target", this.a);
		target.acks = false;
		this.peer.tell(this.a, indirect(99, target, wanted));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.peer.heard(Message.Ack.class)).isEmpty();
		assertThat(this.peer.heard(Message.Nack.class)).hasSize(nacks)
			.allSatisfy((nack) -> assertThat(nack.seqNo()).isEqualTo(99));
		assertThat(((DefaultMemberlist) this.a.memberlist()).core().parts().acks.size()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "ack, 0, ALIVE", "ack, 1, SUSPECT", "error, 0, SUSPECT", "user, 0, SUSPECT", "close, 0, SUSPECT",
			"silence, 0, SUSPECT" })
	void onlyTheMatchingAckSatisfiesATcpProbe(String answer, int offset, MemberStatus expected) {
		SimulatedMember prober = this.cluster.startMemberlist("prober",
				(config) -> config.withProbe((probe) -> probe.withInterval(Duration.ofSeconds(1))));
		StreamPeer target = new StreamPeer(this.cluster, (request, reply) -> {
			if (request instanceof Message.Ping ping && answer.equals("ack")) {
				reply.send(MessageCodec.encode(new Message.Ack(ping.seqNo() + offset, null)));
			}
			else if (answer.equals("error")) {
				reply.send(MessageCodec.encodeStream(new Message.ErrorReply("busy")));
			}
			else if (answer.equals("user")) {
				reply.send(MessageCodec.encodeStream(new Message.User(new byte[1])));
			}
			else if (answer.equals("close")) {
				reply.close();
			}
		});
		this.peer.tell(prober, ScriptedPeer.alive("target", 1, target.address, new byte[0], ScriptedPeer.VSN));
		this.cluster.advance(Duration.ofMillis(2100));
		assertThat(prober.statusOf("target")).isEqualTo(expected);
		assertThat(InternalMemberlist.of(prober.memberlist()).metrics().probes(ProbeOutcome.TCP) > 0)
			.isEqualTo(expected == MemberStatus.ALIVE);
	}

	@Test
	void whatAnExchangeBringsAppearsOnlyInTheNextReply() {
		assertThat(this.peer.exchange(this.a, false, this.peer.entry(8, MemberStatus.ALIVE)).nodes())
			.extracting(Message.NodeState::name)
			.containsExactly("a");
		assertThat(this.peer.exchange(this.a, false).nodes()).extracting(Message.NodeState::name)
			.containsExactlyInAnyOrder("a", "peer");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aPushPullReplyEchoesTheJoinFlag(boolean join) {
		assertThat(this.peer.exchange(this.a, join).join()).isEqualTo(join);
	}

	@ParameterizedTest
	@CsvSource({ "4, false", "5, true" })
	void aBacklogIsGossipedWithinThePacketSizeAndWithAChecksumIfUnderstood(byte understood, boolean checksum) {
		List<byte[]> packets = new ArrayList<>();
		SimulatedMember sender = startWithBacklog(Duration.ofMillis(200), packets);
		this.peer.vsn = new byte[] { 1, understood, 2, 0, 0, 0 };
		this.peer.tell(sender, this.peer.alive(1));
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(this.peer.heard(Message.User.class).stream().map((user) -> user.payload().length).distinct())
			.hasSize(80);
		assertThat(packets).isNotEmpty()
			.allMatch((packet) -> packet.length <= 1100)
			.extracting((packet) -> packet[0] == MessageType.HAS_CRC.code())
			.containsOnly(checksum);
	}

	@Test
	void withoutGossipRoundsABacklogFillsTheSpaceBehindAnAck() {
		List<byte[]> packets = new ArrayList<>();
		this.peer.tell(startWithBacklog(Duration.ofHours(1), packets), ping(1, "sender"));
		assertThat(packets).singleElement().satisfies((packet) -> assertThat(packet).hasSizeBetween(1000, 1100));
		assertThat(this.peer.heard(Message.Ack.class)).hasSize(1);
		assertThat(this.peer.heard(Message.User.class)).isNotEmpty();
	}

	@Test
	void withoutGossipRoundsABroadcastRidesOnAPing() {
		SimulatedMember sender = this.cluster.startMemberlist("sender",
				(config) -> config.withGossip((gossip) -> gossip.withInterval(Duration.ofHours(1)))
					.withProbe((probe) -> probe.withInterval(Duration.ofSeconds(1))));
		this.peer.tell(sender, this.peer.alive(1));
		sender.memberlist().broadcast(Broadcast.unique(new byte[] { 42 }));
		// skip the copy that a new broadcast sends immediately
		this.cluster.advance(Duration.ofMillis(100));
		this.peer.heard.clear();
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(this.peer.heard(Message.User.class)).extracting(Message.User::payload)
			.containsOnly(new byte[] { 42 });
		assertThat(this.peer.heard).filteredOn((heard) -> heard.message() instanceof Message.User)
			.allSatisfy((user) -> assertThat(this.peer.heard)
				.anyMatch((heard) -> heard.packet() == user.packet() && heard.message() instanceof Message.Ping));
	}

	@Test
	void aPlaintextJoinGetsAReplyThatEncryptionIsRequired() {
		SimulatedMember one = this.cluster.startMemberlist("one",
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(key(1))));
		assertThat(this.cluster.await(this.a.join(one)).failures().values()).singleElement()
			.asString()
			.contains("ncrypted");
		assertThat(this.cluster.await(one.join(this.a)).failures().values()).singleElement()
			.asString()
			.contains("ncrypted");
	}

	@Test
	@Verifies("security-outsiders")
	void anOutsiderWithItsOwnKeyIsCountedAndNeitherSideGainsAMember() {
		this.a.memberlist().keyring().add(new byte[32]);
		SimulatedMember outsider = this.cluster.startMemberlist("outsider",
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(key(7))));
		assertThat(this.cluster.await(outsider.join(this.a)).failures().values()).singleElement()
			.asString()
			.contains("decrypt");
		assertThat(drops()).containsOnlyKeys(WireDrop.DECRYPTION_FAILED);
		assertThat(this.a.alive()).containsExactly("a");
		assertThat(outsider.alive()).containsExactly("outsider");
	}

	private SimulatedMember startWithBacklog(Duration interval, List<byte[]> sent) {
		SimulatedMember sender = this.cluster.startMemberlist("sender",
				(config) -> config.withGossip((gossip) -> gossip.withInterval(interval).withUdpBufferSize(1100)));
		for (int size = 1; size <= 80; size++) {
			sender.memberlist().broadcast(Broadcast.unique(new byte[size]));
		}
		this.cluster.simulation().network().observe((from, to, packet, outcome) -> {
			if (from.equals(sender.address())) {
				sent.add(packet);
			}
		});
		return sender;
	}

	private void assertStillServingAfter(Map<DropReason, Long> expected) {
		this.peer.tell(this.a, ping(500, "a"));
		assertThat(this.peer.heard(Message.Ack.class)).extracting(Message.Ack::seqNo).containsExactly(500L);
		assertThat(this.peer.request(this.a, ping(501, "a"))).isInstanceOf(Message.Ack.class);
		assertThat(drops()).isEqualTo(expected);
	}

	private Map<DropReason, Long> drops() {
		Map<DropReason, Long> drops = new HashMap<>();
		for (DropReason reason : MemberlistMetrics.dropReasons()) {
			long count = InternalMemberlist.of(this.a.memberlist()).metrics().drops(reason);
			if (count > 0) {
				drops.put(reason, count);
			}
		}
		return drops;
	}

	private static Message.Ping ping(long sequence, String node) {
		return new Message.Ping(sequence, node, null, 0, "");
	}

	private static Message.IndirectPing indirect(long sequence, ScriptedPeer target, boolean nack) {
		return new Message.IndirectPing(sequence, target.address.getAddress().getAddress(), target.address.getPort(),
				target.name, nack, null, 0, "");
	}

	private static byte[] crc(byte[] message, int error) {
		CRC32 crc = new CRC32();
		crc.update(message);
		return ByteBuffer.allocate(5 + message.length)
			.put((byte) MessageType.HAS_CRC.code())
			.putInt((int) crc.getValue() + error)
			.put(message)
			.array();
	}

	public static Keyring key(int fill) {
		byte[] key = new byte[16];
		Arrays.fill(key, (byte) fill);
		return Keyring.of(List.of(key));
	}

	private static byte[] hex(String text) {
		return HexFormat.of().parseHex(text.replace(" ", ""));
	}

}
