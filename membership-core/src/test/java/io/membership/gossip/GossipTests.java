package io.membership.gossip;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.membership.MemberStatus;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.send.BroadcastQueues;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How broadcasts and states spread. */
class GossipTests {

	private final SimulatedCluster cluster = Memberlists.cluster(8, Memberlists::quiet);

	@Test
	void aBroadcastReachesThePeersInTheNextGossipTick() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withGossip((gossip) -> gossip.withImmediate(false)));
		List<ScriptedPeer> peers = List.of(peer("p1", a), peer("p2", a), peer("p3", a));
		drain(a);
		a.memberlist().broadcast(Broadcast.unique(new byte[] { 42 }));
		this.cluster.advance(Duration.ofMillis(202));
		assertThat(peers).allSatisfy((peer) -> assertThat(peer.heard(Message.User.class)).singleElement()
			.satisfies((user) -> assertThat(user.payload()).containsExactly(42)));
	}

	@Test
	void aBroadcastIsTransmittedAsOftenAsItShouldAndNoMore() {
		SimulatedMember a = this.cluster.start("a");
		List<ScriptedPeer> peers = List.of(peer("p1", a), peer("p2", a), peer("p3", a));
		drain(a);
		List<String> finished = new ArrayList<>();
		a.memberlist().broadcast(Broadcast.unique(new byte[] { 42 }, () -> finished.add("done")));
		this.cluster.advance(Duration.ofSeconds(5));
		// multiplier 4, four nodes
		assertThat(peers.stream().mapToInt((peer) -> peer.heard(Message.User.class).size()).sum()).isEqualTo(4);
		assertThat(finished).containsExactly("done");
	}

	@ParameterizedTest
	@CsvSource({ "0, 18000", "100000, 100000", "400000, 400000" })
	void aDeepQueueDrainsAtTheBandwidthLimitAndThenTheMemberIsIdle(long bandwidth, long bytesPerSecond) {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withGossip((gossip) -> gossip.withBandwidth(bandwidth))
					.withTransport((transport) -> transport.withCompression(false)));
		List.of("p1", "p2", "p3").forEach((name) -> peer(name, a));
		drain(a);
		for (int i = 0; i < 3000; i++) {
			a.memberlist().broadcast(Broadcast.unique(new byte[64]));
		}
		this.cluster.advance(Duration.ofMillis(400));
		assertThat(bytesInASecond(a)).isBetween(bytesPerSecond * 9 / 10, bytesPerSecond);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(bytesInASecond(a)).isZero();
	}

	@Test
	void theRecentlyDeadStillGetGossipAndTheLongDeadDoNot() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withGossip((gossip) -> gossip.withToTheDeadTime(Duration.ofSeconds(30))));
		ScriptedPeer dead = peer("dead", a);
		ScriptedPeer other = peer("other", a);
		other.tell(a, other.exited("dead", 1));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(dead.heard(Message.Dead.class)).isNotEmpty();
		dead.heard.clear();
		this.cluster.advance(Duration.ofSeconds(20));
		a.memberlist().broadcast(Broadcast.unique(new byte[] { 1 }));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(dead.heard(Message.User.class)).isNotEmpty();
		dead.heard.clear();
		this.cluster.advance(Duration.ofSeconds(5));
		a.memberlist().broadcast(Broadcast.unique(new byte[] { 2 }));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(dead.heard).isEmpty();
		assertThat(other.heard(Message.User.class)).hasSizeGreaterThan(4);
	}

	@Test
	void aMemberThatHasLeftGetsNoGossip() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer left = peer("left", a);
		ScriptedPeer other = peer("other", a);
		drain(a);
		left.tell(a, left.dead("left", 1));
		left.heard.clear();
		drain(a);
		assertThat(left.heard).isEmpty();
		assertThat(other.heard(Message.Dead.class)).isNotEmpty();
	}

	@Test
	void aPeriodicExchangeFillsInMissingNodes() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withPushPull((pushPull) -> pushPull.withInterval(Duration.ofSeconds(30))));
		ScriptedPeer b = peer("b", a);
		ScriptedPeer unknown = new ScriptedPeer(this.cluster, "unknown");
		b.state = List.of(b.entry(1, MemberStatus.ALIVE), unknown.entry(4, MemberStatus.ALIVE));
		this.cluster.await("the exchange tells of it", () -> a.statusOf("unknown") == MemberStatus.ALIVE,
				Duration.ofSeconds(60));
		assertThat(b.heard(Message.PushPull.class)).isNotEmpty().allSatisfy((state) -> {
			assertThat(state.join()).isFalse();
			assertThat(state.nodes()).extracting(Message.NodeState::name).contains("a", "b");
		});
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().count(Counter.PUSH_PULLS)).isPositive();
	}

	@Test
	void anUnansweredExchangeIsHarmless() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withPushPull((pushPull) -> pushPull.withInterval(Duration.ofSeconds(5))));
		ScriptedPeer b = peer("b", a);
		this.cluster.simulation().network().cut(a.address(), b.address);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().count(Counter.PUSH_PULLS_FAILED)).isPositive();
		this.cluster.heal();
		this.cluster.await("exchanges work again",
				() -> InternalMemberlist.of(a.memberlist()).metrics().count(Counter.PUSH_PULLS) > 0,
				Duration.ofSeconds(20));
	}

	@Test
	void aNewUpdateIsGossipedImmediately() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withGossip((gossip) -> gossip.withInterval(Duration.ofSeconds(10))));
		ScriptedPeer b = peer("b", a);
		this.cluster.advance(Duration.ofSeconds(40));
		a.memberlist().broadcast(Broadcast.unique(new byte[] { 42 }));
		this.cluster.advance(Duration.ofMillis(2));
		assertThat(b.heard(Message.User.class)).hasSize(1);
	}

	@Test
	void immediateGossipStaysWithinABudget() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withGossip((gossip) -> gossip.withInterval(Duration.ofSeconds(10))));
		List<ScriptedPeer> peers = List.of(peer("p1", a), peer("p2", a), peer("p3", a));
		this.cluster.advance(Duration.ofSeconds(60));
		peers.forEach((peer) -> peer.heard.clear());
		for (int i = 0; i < 1000; i++) {
			a.memberlist().broadcast(Broadcast.unique(new byte[] { 42 }));
			this.cluster.advance(Duration.ofMillis(1));
		}
		// Two early rounds send one packet each. A tick may follow, and earns another
		// early round; their backlog takes two packets each.
		assertThat(peers).allSatisfy((peer) -> assertThat(packets(peer)).isLessThanOrEqualTo(6));
	}

	@Test
	void broadcastsQueuedInOneLoopIterationAreSentTogether() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withGossip((gossip) -> gossip.withInterval(Duration.ofSeconds(10))));
		ScriptedPeer b = peer("b", a);
		this.cluster.advance(Duration.ofSeconds(40));
		b.heard.clear();
		List<Message> news = new ArrayList<>();
		for (int i = 0; i < 8; i++) {
			news.add(ScriptedPeer.alive("n" + i, 1, this.cluster.simulation().nextAddress(), new byte[0],
					ScriptedPeer.VSN));
		}
		b.tell(a, news.toArray(Message[]::new));
		this.cluster.advance(Duration.ofMillis(5));
		Set<Integer> packets = new HashSet<>();
		b.heard.forEach((heard) -> packets.add(heard.packet()));
		assertThat(packets.size()).isLessThanOrEqualTo(1);
	}

	/** memberlist issue 299. */
	@Test
	void membershipTrafficThatFillsEveryPacketDoesNotStarveTheApplication() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withGossip((gossip) -> gossip.withBandwidth(128 * 1024L)));
		ScriptedPeer b = peer("b", a);
		drain(a);
		b.heard.clear();
		byte[] meta = new byte[400];
		a.memberlist().broadcast(Broadcast.unique(new byte[500]));
		for (int round = 1; round < 100; round++) {
			for (int i = 0; i < 20; i++) {
				b.tell(a, ScriptedPeer.alive("n" + i, round, addressOf(i), meta, ScriptedPeer.VSN));
			}
		}
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().broadcastQueueDepth()).isGreaterThan(10);
		assertThat(b.heard(Message.User.class)).isNotEmpty();
		assertThat(b.heard(Message.Alive.class)).hasSizeGreaterThan(20);
	}

	/** memberlist issue 299, measured on the queues themselves. */
	@Test
	void theApplicationGetsItsShareOfFullPacketsAndNoMore() {
		BroadcastQueues queues = queuesWithMembershipBacklog(25);
		for (int i = 0; i < 5000; i++) {
			queues.userQueue().queue(user(150), null, null);
		}
		long users = 0;
		long all = 0;
		for (int packet = 0; packet < 400; packet++) {
			List<byte[]> parts = queues.take(2, 1398);
			assertThat(parts.stream().mapToInt((part) -> part.length + 2).sum()).isLessThanOrEqualTo(1398);
			users += parts.stream().filter((part) -> part[0] == 8).mapToInt((part) -> part.length + 2).sum();
			all += parts.stream().mapToInt((part) -> part.length + 2).sum();
		}
		assertThat((double) users / all).isBetween(0.20, 0.32);
	}

	/** Leave intents arrive like this during a rolling update of a large cluster. */
	@Test
	void aTrickleOfSmallBroadcastsLeavesTheRestOfEachPacketToMembershipUpdates() {
		BroadcastQueues queues = queuesWithMembershipBacklog(25);
		for (int packet = 0; packet < 100; packet++) {
			if (packet % 10 == 0) {
				queues.userQueue().queue(user(30), null, null);
			}
			assertThat(queues.take(2, 1398).stream().mapToInt((part) -> part.length + 2).sum()).as("packet %d", packet)
				.isGreaterThan(1200);
		}
	}

	@Test
	void aBroadcastThatNeedsMoreThanTheShareOfOnePacketIsNotStarvedEither() {
		BroadcastQueues queues = queuesWithMembershipBacklog(10);
		queues.userQueue().queue(user(1300), null, null);
		boolean sent = false;
		for (int packet = 0; packet < 20; packet++) {
			// every second packet is an ack, with less room than the message needs
			sent |= queues.take(2, (packet % 2 == 0) ? 1398 : 1250).stream().anyMatch((part) -> part[0] == 8);
		}
		assertThat(sent).isTrue();
	}

	private static BroadcastQueues queuesWithMembershipBacklog(int userShare) {
		MemberlistConfig config = MemberlistConfig.lan("a")
			.withGossip((gossip) -> gossip.withUserBroadcastShare(userShare));
		BroadcastQueues queues = new BroadcastQueues(config, () -> 1000, () -> 100_000,
				new MemberlistMetrics(0, new MailboxMetrics()), Runnable::run, new MemoryBudget(1L << 30), () -> 0);
		for (int i = 0; i < 5000; i++) {
			queues.membershipUpdates()
				.gossip(MessageCodec
					.encode(new Message.Alive(1, "n" + i, new byte[4], 7946, new byte[100], new byte[6])), "n" + i);
		}
		return queues;
	}

	private static byte[] user(int length) {
		byte[] message = new byte[length];
		Arrays.fill(message, (byte) 1);
		message[0] = 8;
		return message;
	}

	private InetSocketAddress addressOf(int i) {
		return new InetSocketAddress("10.7.7." + (i + 1), 7946);
	}

	private ScriptedPeer peer(String name, SimulatedMember... members) {
		return ScriptedPeer.joined(this.cluster, name, members);
	}

	private static long packets(ScriptedPeer peer) {
		return peer.heard.stream().mapToInt(ScriptedPeer.Heard::packet).distinct().count();
	}

	private void drain(SimulatedMember a) {
		this.cluster.await("drained", () -> InternalMemberlist.of(a.memberlist()).metrics().broadcastQueueDepth() == 0,
				Duration.ofMinutes(5));
		this.cluster.advance(Duration.ofMillis(5));
	}

	private long bytesInASecond(SimulatedMember member) {
		Traffic before = this.cluster.simulation().network().traffic(member.address());
		this.cluster.advance(Duration.ofSeconds(1));
		return this.cluster.simulation().network().traffic(member.address()).since(before).packetBytesSent();
	}

}
