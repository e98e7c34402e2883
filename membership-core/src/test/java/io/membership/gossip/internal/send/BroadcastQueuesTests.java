package io.membership.gossip.internal.send;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.gossip.Broadcast;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.SentMessages;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.QueueKind;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** How updates are disseminated, and what the queues report. */
class BroadcastQueuesTests {

	private final SimulatedCluster cluster = Memberlists.cluster(8, Memberlists::unassisted);

	@Test
	void everyMemberGossipsAnUpdateEvenIfAllHaveItsDirectCopy() {
		List<SimulatedMember> members = this.cluster.form(4);
		this.cluster.advance(Duration.ofSeconds(5));
		SentMessages sent = new SentMessages(this.cluster.simulation());
		members.get(0).memberlist().updateMetadata(new byte[] { 7 });
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(sent.ofType(Message.Alive.class)).as("three direct copies, and four transmissions by each member")
			.hasSize(3 + 4 * 4);
	}

	@Test
	void aNewMemberDoesNotGossipTheMembersThatItsSeedSentIt() {
		List<SimulatedMember> members = this.cluster.form(4);
		this.cluster.advance(Duration.ofSeconds(5));
		SentMessages sent = new SentMessages(this.cluster.simulation());
		this.cluster.start("late").join(members.get(0));
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(this.cluster.agreed()).isTrue();
		assertThat(sent.ofType(Message.Alive.class)).as("four direct copies, and four transmissions by each member")
			.extracting(Message.Alive::node)
			.containsOnly("late")
			.hasSize(4 + 5 * 4);
	}

	@Test
	void aMemberThatMissesADirectCopyLearnsOfTheUpdateByGossip() {
		List<SimulatedMember> members = this.cluster.form(2);
		this.cluster.advance(Duration.ofSeconds(5));
		this.cluster.simulation().network().loss(1);
		members.get(0).memberlist().updateMetadata(new byte[] { 7 });
		this.cluster.advance(Duration.ofMillis(2));
		this.cluster.simulation().network().loss(0);
		this.cluster.advance(Duration.ofMillis(1100));
		assertThat(members.get(1).memberlist().gossipMember("m0").orElseThrow().metadata()).containsExactly(7);
	}

	@Test
	void waitingAndDroppedBroadcastsAreReported() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withGossip((gossip) -> gossip.withMaxBroadcasts(3)));
		MemberlistMetrics metrics = InternalMemberlist.of(a.memberlist()).metrics();
		for (int i = 0; i < 5; i++) {
			a.memberlist().broadcast(Broadcast.unique(new byte[100]));
			this.cluster.advance(Duration.ofMillis(1));
		}
		assertThat(metrics.count(Counter.BROADCASTS_DROPPED)).isEqualTo(2);
		assertThat(metrics.broadcastQueueDepth()).as("with its own announcement").isEqualTo(4);
		assertThat(InternalMemberlist.of(a.memberlist()).memory().share(MemoryBudget.Use.BROADCASTS).used())
			.as("the announcement with its overhead, but not the broadcasts of the application")
			.isBetween(250L, 2 * 350L);
		this.cluster.start("b").join(a);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(InternalMemberlist.of(a.memberlist()).memory().share(MemoryBudget.Use.BROADCASTS).used()).isZero();
	}

	@Test
	void largeBroadcastsAreLimitedToAQuarterOfTheMemoryBudget() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withGossip((gossip) -> gossip.withUdpBufferSize(60_000))
					.withLimits((limits) -> limits.withMemory(8_000_000)));
		try (RecordedLog log = new RecordedLog(BroadcastQueues.class.getName())) {
			for (int i = 0; i < 50; i++) {
				a.memberlist().broadcast(Broadcast.unique(new byte[49_000]));
			}
			this.cluster.advance(Duration.ofMillis(1));
			assertThat(InternalMemberlist.of(a.memberlist()).metrics().count(Counter.BROADCASTS_DROPPED)).isEqualTo(10);
			assertThat(log.messages()).singleElement().asString().endsWith("raise membership.limits.memory");
			assertThat(InternalMemberlist.of(a.memberlist()).metrics().memoryUsage()).isBetween(0.95, 1.0);
		}
	}

	@Test
	void directCopiesThatOutlastTheirGossipCountTowardTheirOwnQueue() {
		MemberlistMetrics metrics = new MemberlistMetrics(0, new MailboxMetrics());
		BroadcastQueues queues = new BroadcastQueues(MemberlistConfig.lan("a"), () -> 3, () -> 100, metrics,
				Runnable::run, new MemoryBudget(1 << 24), () -> 0);
		BroadcastQueue events = queues.newMessageQueue(QueueKind.EVENT, true);
		BroadcastQueue queries = queues.newMessageQueue(QueueKind.QUERY, false);
		List.of(events, queries, queries).forEach((queue) -> queue.gossipAndSendDirect(new byte[10], null, null));
		assertThat(metrics.broadcastQueueDepth()).as("each message counts once").isEqualTo(3);
		while (!queues.isEmpty()) {
			queues.take(0, 1000);
		}
		assertThat(metrics.broadcastQueueDepth(QueueKind.EVENT)).isEqualTo(1);
		assertThat(metrics.broadcastQueueDepth(QueueKind.QUERY)).isEqualTo(2);
		queues.takeDirectCopies(0, 10);
		assertThat(metrics.broadcastQueueDepth(QueueKind.EVENT)).isZero();
		assertThat(metrics.broadcastQueueDepth(QueueKind.QUERY)).isEqualTo(2);
		queues.membershipUpdates().gossip(new byte[10], "b");
		assertThat(metrics.broadcastQueueDepth(QueueKind.MEMBERSHIP)).isEqualTo(1);
		assertThat(metrics.broadcastQueueDepth()).as("the larger of gossip and copies").isEqualTo(2);
	}

	@Test
	void eachQueuedMessageCountsOnceTowardTheBytesAndTheDepthOfItsQueue() {
		MemberlistMetrics metrics = new MemberlistMetrics(0, new MailboxMetrics());
		BroadcastQueues queues = new BroadcastQueues(MemberlistConfig.lan("a"), () -> 3, () -> 100, metrics,
				Runnable::run, new MemoryBudget(1 << 24), () -> 0);
		Map<BroadcastQueue, Integer> counts = Map.of(queues.membershipUpdates(), 1,
				queues.newUpdateQueue(QueueKind.INTENT), 2, queues.newMessageQueue(QueueKind.EVENT, true), 4,
				queues.newMessageQueue(QueueKind.QUERY, false), 8);
		counts.forEach((queue, count) -> IntStream.range(0, count)
			.forEach((i) -> queue.gossipAndSendDirect(new byte[10], null, null)));
		IntStream.range(0, 16).forEach((i) -> queues.userQueue().queue(new byte[10], null, null));
		queues.onBroadcastQueued();
		assertThat(List.of(QueueKind.MEMBERSHIP, QueueKind.INTENT, QueueKind.EVENT, QueueKind.QUERY,
				QueueKind.APPLICATION))
			.map(metrics::broadcastQueueDepth)
			.containsExactly(1, 2, 4, 8, 16);
		assertThat(metrics.broadcastQueueBytes()).isEqualTo(310);
		while (!queues.isEmpty()) {
			queues.take(0, 1000);
		}
		assertThat(metrics.broadcastQueueDepth()).as("the direct copies").isEqualTo(15);
		assertThat(metrics.broadcastQueueBytes()).as("the direct copies").isEqualTo(150);
	}

	@Test
	void inASmallClusterEachMemberGetsOneTransmissionBeforeAnyGetsTwo() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> Memberlists.quiet(config).withGossip((gossip) -> gossip.withNodes(2)));
		List<ScriptedPeer> peers = Stream.of("b", "c", "d", "e")
			.map((name) -> ScriptedPeer.joined(this.cluster, name, a))
			.toList();
		for (int i = 0; i < 10; i++) {
			this.cluster.advance(Duration.ofSeconds(2));
			a.memberlist().broadcast(Broadcast.unique(new byte[] { (byte) i }));
		}
		this.cluster.advance(Duration.ofMillis(210));
		assertThat(peers).allSatisfy((peer) -> assertThat(peer.heard(Message.User.class)).hasSize(10));
	}

}
