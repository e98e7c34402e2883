package io.membership.gossip;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.membership.ConfigException;
import io.membership.MemberStatus;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.Eventually;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Delegates that provide data of the application, and those that pass it on. */
class ApplicationDataTests {

	private final SimulatedCluster cluster = Memberlists.cluster(23, Memberlists::quiet);

	private final List<String> finished = new ArrayList<>();

	@Test
	void aSuspectIsNotLeftOutOfABurstOfBroadcasts() {
		SimulatedMember a = start("a", Delegates.none());
		ScriptedPeer suspect = peer("p1", a);
		peer("p2", a).tell(a, new Message.Suspect(1, "p1", "p2"));
		for (int i = 0; i < 100; i++) {
			a.memberlist().broadcast(Broadcast.unique(ByteBuffer.allocate(400).putInt(i).array()));
		}
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(a.statusOf("p1")).isEqualTo(MemberStatus.SUSPECT);
		// gossip does not promise every message to every member
		assertThat(suspect.heard(Message.User.class)
			.stream()
			.map((user) -> ByteBuffer.wrap(user.payload()))
			.distinct()
			.count()).isGreaterThan(80);
	}

	@Test
	void aMemberThatHasLeftStillGossipsTheApplicationQueueToTheOnlyOtherMember() {
		TransmitLimitedQueue queue = TransmitLimitedQueue.create(() -> 2, 4, 100);
		SimulatedMember a = start("a", Delegates.none().withBroadcasts(queue::take));
		ScriptedPeer peer = peer("p1", a);
		this.cluster.await(a.memberlist().leave(Duration.ofSeconds(1)));
		queue.queue(Broadcast.unique(utf8("last")));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(peer.heard(Message.User.class)).isNotEmpty();
	}

	@Test
	void anApplicationQueueIsGossipedUpToItsRetransmitLimit() {
		TransmitLimitedQueue queue = TransmitLimitedQueue.create(() -> 4, 4, 100);
		SimulatedMember a = start("a", Delegates.none().withBroadcasts(queue::take));
		List<ScriptedPeer> peers = List.of(peer("p1", a), peer("p2", a), peer("p3", a));
		for (int i = 0; i < 5; i++) {
			String name = "m" + i;
			queue.queue(Broadcast.unique(utf8(name), () -> this.finished.add(name)));
		}
		this.cluster.advance(Duration.ofSeconds(5));
		List<String> heard = new ArrayList<>();
		for (ScriptedPeer peer : peers) {
			Set<String> inPackets = new HashSet<>();
			for (ScriptedPeer.Heard each : peer.heard) {
				if (each.message() instanceof Message.User user) {
					String text = new String(user.payload(), StandardCharsets.UTF_8);
					heard.add(text);
					assertThat(inPackets.add(each.packet() + text)).as("twice in one packet: " + text).isTrue();
				}
			}
		}
		assertThat(heard).hasSize(5 * 4);
		assertThat(this.finished).containsExactlyInAnyOrder("m0", "m1", "m2", "m3", "m4");
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().broadcastQueueDepth()).isZero();
	}

	@Test
	void theApplicationIsNotAskedForBroadcastsWhileThereIsNoOtherMember() {
		List<Integer> asked = new ArrayList<>();
		SimulatedMember a = start("a", Delegates.none().withBroadcasts((overhead, limit) -> {
			asked.add(limit);
			return List.of();
		}));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(asked).isEmpty();
		peer("p", a);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(asked).isNotEmpty().allMatch((limit) -> limit == a.memberlist().maxBroadcastBytes() + 3);
	}

	@Test
	void aProvidedBroadcastTooLargeForAPacketIsDroppedAndCounted() {
		List<byte[]> messages = new ArrayList<>();
		SimulatedMember a = start("a", Delegates.none().withBroadcasts((overhead, limit) -> {
			List<byte[]> answer = List.copyOf(messages);
			messages.clear();
			return answer;
		}));
		ScriptedPeer peer = peer("p", a);
		messages.addAll(List.of(new byte[a.memberlist().maxBroadcastBytes() + 1],
				new byte[a.memberlist().maxBroadcastBytes()], new byte[] { 7 }));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(peer.heard(Message.User.class)).extracting((user) -> user.payload().length)
			.containsExactlyInAnyOrder(a.memberlist().maxBroadcastBytes(), 1);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().count(Counter.BROADCASTS_DROPPED)).isEqualTo(1);
	}

	@Test
	void theMemberHonorsABroadcastThatReplacesOthers() {
		SimulatedMember a = start("a", Delegates.none());
		ScriptedPeer peer = peer("p", a);
		for (int i = 0; i < 10; i++) {
			byte[] message = { (byte) i };
			a.memberlist().broadcast(new Broadcast() {

				@Override
				public byte[] message() {
					return message;
				}

				@Override
				public boolean invalidates(Broadcast waiting) {
					return true;
				}

				@Override
				public void finished() {
					ApplicationDataTests.this.finished.add(Arrays.toString(message));
				}

			});
		}
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(peer.heard(Message.User.class)).isNotEmpty()
			.allSatisfy((user) -> assertThat(user.payload()).containsExactly(9));
		assertThat(this.finished).hasSize(10).startsWith("[0]").endsWith("[9]");
	}

	@Test
	void theApplicationProvidesTheMetadataAtStartupAndOnRequest() {
		List<String> present = new ArrayList<>(List.of("one"));
		SimulatedMember a = start("a", Delegates.none().withMetadata((limit) -> {
			assertThat(limit).isEqualTo(512);
			return utf8(present.get(0));
		}));
		SimulatedMember b = this.cluster.start("b");
		this.cluster.await(b.join(a));
		assertThat(metadata(b, "a")).isEqualTo("one");
		present.set(0, "two");
		this.cluster.await(a.memberlist().updateMetadata());
		this.cluster.await("the change is gossiped", () -> metadata(b, "a").equals("two"), Duration.ofSeconds(5));
		present.set(0, "x".repeat(513));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> this.cluster.await(a.memberlist().updateMetadata()))
			.withCauseInstanceOf(ConfigException.class)
			.withMessageContaining("513 bytes");
		assertThat(metadata(a, "a")).isEqualTo("two");
	}

	@Test
	void aStartWithOversizedMetadataFailsAndCanBeRetried() throws Exception {
		List<byte[]> present = new ArrayList<>(List.of(new byte[513]));
		InetAddress address = this.cluster.simulation().nextAddress().getAddress();
		Memberlist list = InternalMemberlist.create(
				MemberlistConfig.lan("a").withNetwork((network) -> network.withBindAddress(address)),
				Delegates.none().withMetadata((limit) -> present.get(0)),
				InternalSimulation.of(this.cluster.simulation()).transportFactory());
		assertThatExceptionOfType(ConfigException.class).isThrownBy(list::start).withMessageContaining("513 bytes");
		present.set(0, utf8("short"));
		list.start();
		assertThat(list.localMember().metadata()).isEqualTo(utf8("short"));
	}

	@Test
	void aFullEventQueueLosesNoChange() throws Exception {
		BlockingQueue<MemberlistEvent> events = new ArrayBlockingQueue<>(1);
		try (NettyTransportFactory transports = new NettyTransportFactory();
				Memberlist a = loopback("a", Delegates.none().withEvents(EventDelegate.toQueue(events)), transports)) {
			for (String name : List.of("b", "c", "d")) {
				try (Memberlist other = loopback(name, Delegates.none(), transports)) {
					Eventually.result(other.join(List.of("127.0.0.1:" + a.localMember().address().getPort())),
							"joined");
					Eventually.eventually(() -> assertThat(a.gossipMember(name)).isPresent());
					Eventually.result(other.leave(Eventually.TIMEOUT), "left");
					Eventually.eventually(
							() -> assertThat(a.gossipMember(name)).map(Member::status).contains(MemberStatus.LEFT));
				}
			}
			List<String> seen = new ArrayList<>();
			while (seen.size() < 7) {
				MemberlistEvent event = events.poll(Eventually.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
				assertThat(event).as("after " + seen).isNotNull();
				seen.add(event.type() + " " + event.member().name());
			}
			assertThat(seen).containsExactly("JOINED a", "JOINED b", "LEFT b", "JOINED c", "LEFT c", "JOINED d",
					"LEFT d");
		}
	}

	private static Memberlist loopback(String name, Delegates delegates, NettyTransportFactory transports)
			throws Exception {
		Memberlist list = InternalMemberlist.create(Memberlists.onLoopback(name), delegates, transports);
		list.start();
		return list;
	}

	private SimulatedMember start(String name, Delegates delegates) {
		return this.cluster.startMemberlist(name, this.cluster.simulation().nextAddress(), (config) -> config,
				delegates);
	}

	private ScriptedPeer peer(String name, SimulatedMember member) {
		return ScriptedPeer.joined(this.cluster, name, member);
	}

	private static String metadata(SimulatedMember reader, String name) {
		return new String(reader.memberlist().gossipMember(name).orElseThrow().metadata(), StandardCharsets.UTF_8);
	}

	private static byte[] utf8(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
