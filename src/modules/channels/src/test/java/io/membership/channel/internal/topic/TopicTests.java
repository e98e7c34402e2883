package io.membership.channel.internal.topic;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.channel.Channels;
import io.membership.channel.Intruder;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.TopicMetrics.Counter;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.QueueKind;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.Tags;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The properties of the broadcast layer, observed through a topic in virtual time. */
class TopicTests {

	/** Blocks TCP, and drops what needs IP fragments on Ethernet. */
	private static final LinkConditions ONLY_SMALL_DATAGRAMS = LinkConditions.GOOD.withStreamsBlocked()
		.withMaxDatagramBytes(1472);

	private SimulatedCluster cluster;

	private final List<Endpoint> endpoints = new ArrayList<>();

	@ParameterizedTest
	@ValueSource(doubles = { 0, 0.02, 0.3 })
	@Verifies("delivery-remote-event")
	void messagesOfAnySizeFromSeveralSendersArriveOnceAndInOrder(double loss) {
		start(4, 1, 0);
		this.cluster.simulation()
			.network()
			.conditions(LinkConditions.GOOD.withLoss(loss)
				.withDuplication(loss)
				.withLatency(Duration.ofMillis(1), Duration.ofMillis(4)));
		for (int size : new int[] { 0, 1, 1200, 1230, 1260, 1300, 2500, 100_000, 1, 1 << 20, 7 }) {
			this.endpoints.subList(0, 3).forEach((sender) -> sender.send(1, size));
		}
		awaitFlush(Duration.ofSeconds(30));
		assertEverythingArrived();
	}

	@Test
	void aSlowListenerSlowsDownTheSenderAndLosesNothing() {
		start(3, 1, 16 << 20);
		get(2).pace = Duration.ofMillis(5);
		get(0).send(3000, 1000);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(get(0).completed).isBetween(500, 2000);
		awaitFlush(Duration.ofSeconds(30));
		assertEverythingArrived();
		assertThat(get(0).count(Counter.BACK_PRESSURE_NANOS)).isGreaterThan(Duration.ofSeconds(5).toNanos());
	}

	@Test
	void messagesThatAreSlightlyLargerThanASegmentShareSegments() {
		start(2, 1, 0);
		get(0).send(200, TopicPacket.MAX_SEGMENT_BYTES + 10);
		awaitFlush(Duration.ofSeconds(5));
		assertEverythingArrived();
		assertThat(get(0).count(Counter.SEGMENTS)).isBetween(200L, 220L);
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	@Tag("ci")
	void reorderedPacketsAreRarelyRetransmitted(long seed) {
		start(3, seed, 0);
		get(0).send(3000, 1000);
		awaitFlush(Duration.ofSeconds(5));
		assertThat(get(0).count(Counter.RETRANSMITS)).isLessThan(get(0).count(Counter.SEGMENTS) / 100);
	}

	@Test
	void aSlowListenerSlowsDownTheSenderOfFragmentedMessages() {
		start(3, 1, 16 << 20);
		get(2).pace = Duration.ofMillis(100);
		get(0).send(150, 20_000);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(get(0).completed).isBetween(25, 100);
		InternalMemberlist sender = InternalMemberlist.of(get(0).member.memberlist());
		assertThat(sender.memory().used() - sender.metrics().broadcastQueueBytes()).isLessThan(1 << 20);
		awaitFlush(Duration.ofSeconds(30));
		assertEverythingArrived();
	}

	@Test
	void theBroadcastQueueCountsMessagesThatWaitForASlowReceiver() {
		start(2, 1, 16 << 20);
		MemberlistMetrics metrics = InternalMemberlist.of(get(0).member.memberlist()).metrics();
		get(1).pace = Duration.ofMillis(5);
		get(0).send(3000, 1000);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(metrics.broadcastQueueDepth()).isPositive().isEqualTo(3000 - get(0).completed);
		assertThat(metrics.broadcastQueueDepth(QueueKind.TOPIC)).isEqualTo(metrics.broadcastQueueDepth());
		assertThat(metrics.broadcastQueueBytes()).isEqualTo(1000L * metrics.broadcastQueueDepth());
		awaitFlush(Duration.ofSeconds(30));
		assertThat(metrics.broadcastQueueDepth()).isZero();
		assertThat(metrics.broadcastQueueBytes()).isZero();
	}

	@Test
	void aStuckReceiverDelaysTheOthersBrieflyAndLearnsHowManyMessagesItLost() {
		start(3, 1, 16 << 20);
		get(2).pace = Duration.ofSeconds(10);
		get(0).send(3000, 1000);
		this.cluster.awaitAsserted(() -> assertThat(get(1).from(0).size()).isEqualTo(3000), Duration.ofSeconds(7));
		get(0).send(1500, 1000);
		this.cluster.awaitAsserted(() -> assertThat(get(1).from(0).size()).isEqualTo(4500), Duration.ofSeconds(1));
		get(2).pace = Duration.ZERO;
		awaitFlush(Duration.ofSeconds(5));
		assertThat(get(2).lost).isPositive()
			.isEqualTo(4500 - get(2).from(0).size())
			.isEqualTo(get(2).count(Counter.LOST));
		assertThat(get(2).from(0)).isSorted().doesNotHaveDuplicates();
	}

	@Test
	void aSenderThatPausesInTheMiddleOfALargeMessageDoesNotBlockThoseOfOthers() {
		start(3, 1, 16 << 20);
		get(0).send(1, 3000);
		awaitFlush(Duration.ofSeconds(1));
		// These leave too little of the window for the whole large message.
		Duration latency = Duration.ofMillis(30);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD.withLatency(latency, latency));
		for (int i = 0; i < 20; i++) {
			get(0).send(1, 10);
			this.cluster.advance(Duration.ofMillis(2));
		}
		get(0).send(1, 1 << 20);
		this.cluster.advance(Duration.ofNanos(100_000));
		get(0).member.pause(Duration.ofSeconds(3));
		this.cluster.advance(latency);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD);
		get(1).send(3, 1 << 20);
		this.cluster.awaitAsserted(() -> assertThat(get(2).from(1)).hasSize(3), Duration.ofMillis(2900));
		assertThat(get(2).from(0)).hasSize(21);
		MemoryBudget memory = InternalMemberlist.of(get(2).member.memberlist()).memory();
		assertThat(memory.share(MemoryBudget.Use.TOPIC_REASSEMBLY).used()).isEqualTo(1 << 20);
		assertThat(get(2).lost).isZero();
	}

	@Test
	void aFullQueueRefusesAndCountsMessages() {
		start(2, 1, 16 << 20);
		get(0).send(400, 100_000);
		awaitFlush(Duration.ofSeconds(5));
		assertThat(get(0).count(Counter.REFUSED)).isPositive().isEqualTo(400 - get(0).sent.size());
		assertEverythingArrived();
	}

	@ParameterizedTest
	@ValueSource(ints = { 20, 600 })
	@Verifies("delivery-reliable")
	void afterAPartitionEachMessageIsDeliveredOrReportedAsLost(int seconds) {
		start(3, 1, 0);
		this.cluster.partition(get(2).member);
		for (int second = 0; second < seconds; second += 10) {
			get(0).send(10, 100);
			this.cluster.advance(Duration.ofSeconds(10));
		}
		this.cluster.heal();
		this.cluster.awaitAgreement(Duration.ofMinutes(2));
		awaitFlush(Duration.ofSeconds(5));
		assertThat(get(2).lost + get(2).from(0).size()).isEqualTo(seconds);
		assertThat(get(2).lost == 0).isEqualTo(seconds < 300);
	}

	@ParameterizedTest
	@ValueSource(ints = { 300, 2000 })
	@Verifies({ "faults-remote-event", "faults-state" })
	void theReceiversCompleteTheLastMessagesOfASenderThatGoesSilent(int size) {
		assertThatTheReceiversCompleteTheLastMessages(3, size);
	}

	@ParameterizedTest
	@CsvSource({ "10, 300", "30, 300", "10, 2000", "30, 2000" })
	@Tag("ci")
	@Verifies({ "faults-remote-event", "faults-state" })
	void manyReceiversCompleteTheLastMessagesOfASenderThatGoesSilent(int members, int size) {
		assertThatTheReceiversCompleteTheLastMessages(members, size);
	}

	private void assertThatTheReceiversCompleteTheLastMessages(int members, int size) {
		for (long seed = 1; seed <= 5; seed++) {
			start(members, seed, 0);
			Endpoint sender = get(0);
			for (int i = 1; i < members; i += 2) {
				this.cluster.simulation().network().cut(sender.member.address(), get(i).member.address());
			}
			sender.send(3, size);
			for (int step = 0; step < 100 && get(2).from(0).isEmpty(); step++) {
				this.cluster.advance(Duration.ofNanos(100_000));
			}
			this.cluster.partition(sender.member);
			// A watcher relays within 1.1 s, and a suspicion can add 0.8 s. Of many
			// members, those with the messages may not be watchers, and wait for it.
			this.cluster.awaitAsserted(this::assertEverythingArrived, Duration.ofMillis((members > 12) ? 6000 : 2000));
		}
	}

	@ParameterizedTest
	@CsvSource({ "true, 0", "true, 2", "false, 2" })
	void aMemberThatWasCutOffWhileTheSenderWentAwayLearnsHowManyMessagesItLost(boolean crash, int before) {
		start(4, 1, 0);
		get(0).send(before, 10);
		this.cluster.advance(Duration.ofSeconds(1));
		this.cluster.partition(get(3).member);
		this.cluster.advance(Duration.ofSeconds(60));
		get(0).send(5, 10);
		this.cluster.advance(Duration.ofSeconds(1));
		if (crash) {
			get(0).member.crash();
		}
		else {
			get(0).member.stop();
		}
		this.cluster.advance(Duration.ofSeconds(60));
		this.cluster.heal();
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(get(3).from(0)).hasSize(before);
		assertThat(this.endpoints).extracting((each) -> each.lost).containsExactly(0L, 0L, 0L, 5L);
	}

	/**
	 * Any third member will do, so the second probe finds a route. A probe timeout is at
	 * most 20 ms here, which leaves three more for the connections and the transfer.
	 */
	@ParameterizedTest
	@CsvSource({ "0, 1", "1, 0" })
	void aCutLinkIsBypassedThroughAThirdMember(int from, int to) {
		start(5, 2, 0);
		this.cluster.simulation().network().cut(get(from).member.address(), get(to).member.address());
		for (int i = 0; i < 20; i++) {
			get(0).send(5, 3000);
			awaitFlush(Duration.ofMillis(100));
			this.cluster.advance(Duration.ofMillis(300));
		}
		assertEverythingArrived();
	}

	/** Each probe picks its third member at random, so the search has no time bound. */
	@Test
	void aThirdMemberThatIsAlsoCutOffIsPassedOver() {
		start(5, 2, 0);
		this.cluster.simulation().network().cut(get(0).member.address(), get(1).member.address());
		this.cluster.simulation().network().cut(get(2).member.address(), get(0).member.address());
		for (int i = 0; i < 20; i++) {
			get(0).send(5, 3000);
			awaitFlush(Duration.ofMinutes(1));
			this.cluster.advance(Duration.ofMillis(300));
		}
		assertEverythingArrived();
	}

	@Test
	@Tag("ci")
	void aLostPacketDelaysAMessageByMilliseconds() {
		start(50, 1, 0);
		this.cluster.loss(0.01);
		List<Duration> delays = new ArrayList<>();
		for (int i = 1; i <= 200; i++) {
			int count = i;
			Duration sent = this.cluster.now();
			get(0).send(1, 64);
			this.cluster
				.awaitAsserted(
						() -> this.endpoints.stream()
							.skip(1)
							.forEach((each) -> assertThat(each.from(0).size()).isEqualTo(count)),
						Duration.ofSeconds(1));
			delays.add(this.cluster.now().minus(sent));
			this.cluster.advance(Duration.ofMillis(50));
		}
		assertThat(delays.stream().sorted().toList().get(197)).isLessThan(Duration.ofMillis(50));
	}

	@Test
	@Verifies("delivery-reliable")
	void aRestartedMemberGetsNoMessageThatWasMeantForItsPreviousRun() {
		start(3, 1, 0);
		get(0).send(1, 10);
		awaitFlush(Duration.ofSeconds(1));
		SimulatedMember member = get(2).member;
		member.crash();
		get(0).send(5, 10);
		this.cluster.advance(Duration.ofMillis(10));
		member.restart();
		this.endpoints.set(2, new Endpoint(member));
		this.cluster.advance(Duration.ofSeconds(2));
		get(0).send(1, 10);
		awaitFlush(Duration.ofSeconds(1));
		assertThat(get(2).from(0)).containsExactly(6);
		assertThat(get(2).lost).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aLateAliveMessageFromAnEarlierRunOnlyDelaysTheMessagesForTheCurrentRun(boolean relayedByAgent) {
		// Only Serf's protocol has the tag that carries a run ID through an agent.
		this.cluster = SimulatedCluster.of(2).start();
		this.cluster.members().forEach((member) -> this.endpoints.add(new Endpoint(member)));
		this.cluster.advance(Duration.ofSeconds(3));
		Message.NodeState current = stateOfReceiver();
		long earlierRun = current.run() - 1;
		Message.Alive late = new Message.Alive(current.incarnation() + 5, current.name(), current.addr(),
				current.port(), Tags.encode(Map.of("_ms", Long.toString(earlierRun, 36)), 5), current.vsn(),
				relayedByAgent ? 0 : current.extensions(), relayedByAgent ? 0 : earlierRun);
		this.cluster.simulation().network().cut(get(1).member.address(), get(0).member.address());
		Transport relay = Intruder.bind(this.cluster);
		relay.runtime().execute(() -> relay.sendPacket(get(0).member.address(), MessageCodec.encode(late), null));
		this.cluster.advance(Duration.ofMillis(10));
		assertThat(stateOfReceiver().run()).isEqualTo(earlierRun);
		get(0).send(3, 10);
		this.cluster.advance(Duration.ofMillis(10));
		this.cluster.heal();
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(stateOfReceiver().run()).isEqualTo(current.run());
		assertEverythingArrived();
	}

	private Message.NodeState stateOfReceiver() {
		return ((DefaultMember) get(0).member.memberlist().gossipMember(get(1).member.name()).orElseThrow()).state();
	}

	/** A burst goes on links, where each lost SYN costs a second or more. */
	@ParameterizedTest
	@CsvSource({ "1, 2", "40, 30" })
	void membersBehindNatRepairTheirLosses(int burst, int seconds) {
		start(6, 1, 0);
		for (int i = 0; i < 6; i++) {
			this.cluster.simulation()
				.network()
				.middleboxes()
				.translate(get(i).member.address(), new InetSocketAddress("192.0.2." + (i + 1), 40_000));
		}
		this.cluster.loss(0.1);
		for (int sent = 0; sent < 40; sent += burst) {
			this.endpoints.forEach((sender) -> sender.send(burst, 700));
			this.cluster.advance(Duration.ofMillis(10));
		}
		awaitFlush(Duration.ofSeconds(seconds));
		assertEverythingArrived();
	}

	@Test
	@Tag("ci")
	@Verifies("security-replays")
	void replayedPacketsCauseNoDeliveryAndAtMostOnePacketEach() {
		start(3, 1, 0);
		Map<byte[], InetSocketAddress> recorded = new LinkedHashMap<>();
		this.cluster.simulation().network().observe((from, to, packet, outcome) -> recorded.put(packet, to));
		this.cluster.loss(0.2);
		for (int i = 0; i < 40; i++) {
			get(0).send(1, 1000);
			this.cluster.advance(Duration.ofMillis(1));
		}
		get(0).send(2, 20_000);
		awaitFlush(Duration.ofSeconds(5));
		this.cluster.loss(0);
		this.cluster.simulation().network().observe(null);
		// A link that still waits for TCP's backoff would cause genuine retransmissions.
		// The backoff is at most as long as the loss has lasted, plus its first step.
		this.cluster.advance(Duration.ofSeconds(7));
		// unacknowledged segments, which an old status could request again
		get(2).pace = Duration.ofHours(1);
		get(0).send(200, 1000);
		this.cluster.advance(Duration.ofSeconds(1));
		long retransmits = get(0).count(Counter.RETRANSMITS);
		long before = this.cluster.simulation().network().traffic().packetsSent();
		Transport attacker = Intruder.bind(this.cluster);
		for (int i = 0; i < 20; i++) {
			recorded.forEach((packet, to) -> attacker.runtime().execute(() -> attacker.sendPacket(to, packet, null)));
			this.cluster.advance(Duration.ofMillis(20));
		}
		assertThat(this.cluster.simulation().network().traffic().packetsSent() - before)
			.isLessThan(2L * 20 * recorded.size());
		assertThat(get(0).count(Counter.RETRANSMITS)).isEqualTo(retransmits);
		get(2).pace = Duration.ZERO;
		awaitFlush(Duration.ofSeconds(5));
		assertEverythingArrived();
	}

	@Test
	void anIdleTopicSendsNothingAndReleasesItsMemory() {
		start(20, 1, 0);
		long memory = InternalMemberlist.of(get(1).member.memberlist()).memory().used();
		get(0).send(10, 10_000);
		this.cluster.advance(Duration.ofSeconds(40));
		long before = this.cluster.simulation().network().traffic().packetsSent();
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.cluster.simulation().network().traffic().packetsSent() - before).isLessThanOrEqualTo(20 * 21);
		assertThat(this.endpoints)
			.allSatisfy((each) -> assertThat(InternalMemberlist.of(each.member.memberlist()).memory().used())
				.isLessThanOrEqualTo(memory));
	}

	@Test
	void noPacketExceedsTheSmallestMtuOfIpv6() {
		start(3, 1, 0);
		List<Integer> sizes = new ArrayList<>();
		this.cluster.simulation().network().observe((from, to, packet, outcome) -> sizes.add(packet.length));
		for (int size = 990; size < 1300; size += 5) {
			get(0).send(1, size);
			this.cluster.advance(Duration.ofMillis(10));
		}
		get(0).send(1, 3000);
		get(0).send(100, 40);
		awaitFlush(Duration.ofSeconds(1));
		assertEverythingArrived();
		int ipAndUdpHeaders = 48;
		assertThat(Collections.max(sizes)).isBetween(1000, 1280 - ipAndUdpHeaders);
	}

	@Test
	void aDistantReceiverCostsOnePacketAndOneStatusPerMessage() {
		start(2, 1, 0);
		this.cluster.simulation()
			.network()
			.conditions(LinkConditions.GOOD.withLatency(Duration.ofMillis(125), Duration.ofMillis(130)));
		get(0).send(1, 10);
		this.cluster.advance(Duration.ofSeconds(1));
		long before = this.cluster.simulation().network().traffic().packetsSent();
		for (int i = 0; i < 20; i++) {
			get(0).send(1, 10);
			this.cluster.advance(Duration.ofMillis(300));
		}
		int probesAndHeartbeats = 6 * 4 + 20;
		assertThat(this.cluster.simulation().network().traffic().packetsSent() - before)
			.isLessThanOrEqualTo(2 * 20 + probesAndHeartbeats + 4);
		assertThat(get(0).count(Counter.RETRANSMITS)).isZero();
		assertEverythingArrived();
	}

	@Test
	void aNetworkThatDropsLargeDatagramsDoesNotBlockTheSender() {
		start(3, 1, 0);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD.withMaxDatagramBytes(1050));
		for (int size : new int[] { 10, 1030, 10, 5000, 10 }) {
			get(0).send(1, size);
			this.cluster.advance(Duration.ofMillis(1));
		}
		awaitFlush(Duration.ofSeconds(1));
		assertEverythingArrived();
		assertThat(get(0).count(Counter.RETRANSMITS)).isPositive();
	}

	@ParameterizedTest
	@CsvSource({ "true, false, 0", "true, false, 0.05", "false, true, 0", "true, true, 0" })
	void aBacklogArrivesWithoutTcpOrWithoutADirectPath(boolean tcpBlocked, boolean cut, double loss) {
		start(3, 1, 4 << 20);
		LinkConditions conditions = LinkConditions.GOOD.withLoss(loss);
		this.cluster.simulation().network().conditions(tcpBlocked ? conditions.withStreamsBlocked() : conditions);
		if (cut) {
			this.cluster.simulation().network().cut(get(0).member.address(), get(2).member.address());
		}
		get(0).send(800, 1000);
		awaitFlush(Duration.ofSeconds(20));
		assertEverythingArrived();
	}

	@ParameterizedTest
	@CsvSource({ "all, false, 0, 0", "all, false, 0.1, 0", "all, true, 0, 0", "one, false, 0, 0", "one, true, 0.05, 0",
			"all, false, 0, 200", "one, false, 0, 200" })
	@Verifies("delivery-reliable")
	void aBacklogArrivesWithoutTcpAndIpFragments(String receivers, boolean cut, double loss, int deliveredBefore) {
		start(3, 1, 16 << 20);
		Network network = this.cluster.simulation().network();
		List<Integer> sizes = new ArrayList<>();
		network.observe((from, to, packet, outcome) -> sizes.add(packet.length));
		get(2).pace = Duration.ofMillis((deliveredBefore > 0) ? 1 : 0);
		get(0).send(1500, 1000);
		while (get(2).from(0).size() < deliveredBefore) {
			this.cluster.advance(Duration.ofMillis(1));
		}
		LinkConditions conditions = ONLY_SMALL_DATAGRAMS.withLoss(loss).withDuplication(loss);
		if (receivers.equals("all")) {
			network.conditions(conditions);
		}
		else {
			network.inbound(get(2).member.address(), conditions);
		}
		if (cut) {
			network.cut(get(0).member.address(), get(2).member.address());
		}
		awaitFlush(Duration.ofSeconds(20));
		assertEverythingArrived();
		assertThat(Collections.max(sizes)).isLessThanOrEqualTo(1200);
	}

	@Test
	void aCrashedSendersLargeSegmentsAreRelayedWithoutTcpAndIpFragments() {
		start(3, 1, 0);
		this.cluster.simulation().network().inbound(get(2).member.address(), ONLY_SMALL_DATAGRAMS);
		get(0).send(3, 100_000);
		this.cluster.awaitAsserted(() -> assertThat(get(1).from(0)).hasSize(3), Duration.ofMillis(500));
		get(0).member.crash();
		assertThat(get(2).from(0)).isEmpty();
		this.cluster.advance(Duration.ofSeconds(10));
		assertEverythingArrived();
	}

	@Test
	void segmentsFitIntoDatagramsOnlyWhileTcpIsBlocked() {
		start(2, 1, 0);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD.withStreamsBlocked());
		assertThat(segmentsOfALargeMessage()).isOne();
		assertThat(segmentsOfALargeMessage()).isGreaterThan(40);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(segmentsOfALargeMessage()).isOne();
		assertEverythingArrived();
	}

	private long segmentsOfALargeMessage() {
		long before = get(0).count(Counter.SEGMENTS);
		get(0).send(1, 50_000);
		awaitFlush(Duration.ofSeconds(3));
		return get(0).count(Counter.SEGMENTS) - before;
	}

	@Test
	void theWarningNamesTcpIfLinksAndFullDatagramsAreBlocked() {
		start(2, 1, 0);
		this.cluster.simulation()
			.network()
			.conditions(LinkConditions.GOOD.withStreamsBlocked().withMaxDatagramBytes(600));
		try (RecordedLog log = new RecordedLog(SendWindow.class.getName())) {
			get(0).send(1, 3000);
			this.cluster.advance(Duration.ofMinutes(1));
			assertThat(log.messagesAt(Level.WARN)).singleElement().asString().contains("TCP").doesNotContain("UDP");
		}
		this.cluster.simulation().network().conditions(LinkConditions.GOOD);
		awaitFlush(Duration.ofSeconds(15));
		assertEverythingArrived();
	}

	@Test
	void aLiveReceiverThatMakesNoProgressCausesOneWarning() {
		start(2, 1, 0);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD.withPacketsBlocked());
		try (RecordedLog log = new RecordedLog(SendWindow.class.getName())) {
			get(0).send(1, 3000);
			this.cluster.advance(Duration.ofSeconds(25));
			assertThat(log.messagesAt(Level.WARN)).isEmpty();
			this.cluster.advance(Duration.ofMinutes(2));
			assertThat(log.messagesAt(Level.WARN)).singleElement()
				.asString()
				.contains("member-2 is alive", "topic test", "Allow UDP");
		}
	}

	private void start(int members, long seed, long memory) {
		this.cluster = SimulatedCluster.of(members)
			.seed(seed)
			.memberlist()
			.settings((config) -> config
				.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(memory))))
			.start();
		this.endpoints.clear();
		this.cluster.members().forEach((member) -> this.endpoints.add(new Endpoint(member)));
		this.cluster.advance(Duration.ofSeconds(3));
	}

	private Endpoint get(int index) {
		return this.endpoints.get(index);
	}

	private void awaitFlush(Duration limit) {
		this.cluster.advance(Duration.ZERO);
		List<CompletableFuture<Void>> flushes = this.endpoints.stream().map(Endpoint::flush).toList();
		this.cluster.await("all acknowledgments", () -> flushes.stream().allMatch(CompletableFuture::isDone), limit);
	}

	private void assertEverythingArrived() {
		for (Endpoint receiver : this.endpoints) {
			assertThat(receiver.lost).isZero();
			for (int sender = 0; sender < this.endpoints.size(); sender++) {
				assertThat(receiver.from(sender)).as("from %d at %s", sender, receiver.member.name())
					.isEqualTo((get(sender) == receiver) ? List.of()
							: IntStream.range(0, get(sender).sent.size()).boxed().toList());
			}
		}
	}

	/**
	 * One member's side of the topic. It records each message as its index at the sender.
	 */
	private final class Endpoint implements Topic.Listener {

		private final SimulatedMember member;

		private final List<byte[]> sent = new ArrayList<>();

		private final Map<String, List<Integer>> received = new HashMap<>();

		private Topic topic;

		private int completed;

		private long lost;

		/** The time that the listener needs for each message. */
		private Duration pace = Duration.ZERO;

		private Duration latest = Duration.ZERO;

		Endpoint(SimulatedMember member) {
			this.member = member;
			InternalMemberlist.of(member.memberlist())
				.runtime()
				.execute(() -> this.topic = InternalChannels.of(Channels.of(member.memberlist()))
					.topics()
					.open("test", Topic.Kind.EVENTS, this));
		}

		void send(int count, int size) {
			InternalMemberlist.of(this.member.memberlist()).runtime().execute(() -> {
				for (int i = 0; i < count; i++) {
					byte[] message = new byte[size];
					new Random(this.sent.size()).nextBytes(message);
					if (this.topic.send(message, () -> this.completed++)) {
						this.sent.add(message);
					}
				}
			});
		}

		CompletableFuture<Void> flush() {
			CompletableFuture<Void> flushed = new CompletableFuture<>();
			InternalMemberlist.of(this.member.memberlist())
				.runtime()
				.execute(() -> this.topic.flush(() -> flushed.complete(null)));
			return flushed;
		}

		List<Integer> from(int sender) {
			return this.received.computeIfAbsent(get(sender).member.name(), (name) -> new ArrayList<>());
		}

		long count(Counter counter) {
			return InternalChannels.of(Channels.of(this.member.memberlist())).metrics().count(counter);
		}

		@Override
		public void onMessage(Topic.Delivery message) {
			int sender = TopicTests.this.cluster.members().indexOf(TopicTests.this.cluster.member(message.sender()));
			List<byte[]> candidates = get(sender).sent;
			int expected = (int) (from(sender).size() + this.lost);
			from(sender).add(IntStream.range(expected, candidates.size())
				.filter((index) -> Arrays.equals(candidates.get(index), message.payload()))
				.findFirst()
				.orElse(-1));
			this.latest = TopicTests.this.cluster.now();
		}

		@Override
		public void onMessagesLost(String sender, long count) {
			this.lost += count;
		}

		@Override
		public boolean isReady() {
			return TopicTests.this.cluster.now().minus(this.latest).compareTo(this.pace) >= 0;
		}

	}

}
