package io.membership.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.Direction;
import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.MessageType;
import io.membership.internal.wire.WireDrop;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The figures of a member agree with the events in the simulator. */
class MemberlistMetricsTests {

	private final SimulatedCluster cluster = Memberlists.cluster(4,
			(config) -> config.withProbe((probe) -> probe.withExitWatch(false)));

	private final SimulatedMember a = this.cluster.start("a");

	private final MemberlistMetrics metrics = InternalMemberlist.of(this.a.memberlist()).metrics();

	@Test
	void bothSidesCountTheTrafficThatTheNetworkCarries() {
		SimulatedMember b = this.cluster.start("b");
		b.join(this.a);
		this.cluster.advance(Duration.ofSeconds(10));
		Traffic sent = this.cluster.simulation().network().traffic(this.a.address());
		MemberlistMetrics other = InternalMemberlist.of(b.memberlist()).metrics();
		assertThat(sent.packetBytesSent() + sent.frameBytesSent()).isEqualTo(this.metrics.bytes(Direction.OUT))
			.isEqualTo(other.bytes(Direction.IN));
		assertThat(this.metrics.messagesReceived(MessageType.ACK)).isEqualTo(10)
			.isEqualTo(this.metrics.probes(ProbeOutcome.DIRECT));
	}

	@Test
	void eachDirectionIncludesRequestsRepliesAndExitWatches() {
		SimulatedCluster pair = Memberlists.cluster(4);
		List<SimulatedMember> members = pair.form(2);
		pair.await(members.getFirst().memberlist().sendReliable(members.getLast().address(), new byte[1000]));
		pair.advance(Duration.ofSeconds(10));
		assertThat(members).allSatisfy((member) -> {
			Traffic traffic = pair.simulation().network().traffic(member.address());
			MemberlistMetrics counted = InternalMemberlist.of(member.memberlist()).metrics();
			assertThat(counted.bytes(Direction.OUT)).isEqualTo(traffic.packetBytesSent() + traffic.frameBytesSent());
			assertThat(counted.bytes(Direction.IN))
				.isEqualTo(traffic.packetBytesReceived() + traffic.frameBytesReceived());
		});
	}

	@ParameterizedTest
	@EnumSource(names = { "MEMBERS", "ANSWERS", "TOPIC_REORDER", "TOPIC_REASSEMBLY", "STREAMS", "STATE_CALLS" })
	void theMemoryUsageIsThatOfTheFullestShareThatRejectsData(MemoryBudget.Use use) {
		MemoryBudget budget = new MemoryBudget(10_000);
		this.metrics.setMemoryBudget(budget);
		budget.setFullestQueueUsage(0.25);
		budget.share(MemoryBudget.Use.EVENTS).adjustUsed(budget.share(MemoryBudget.Use.EVENTS).limit());
		assertThat(this.metrics.memoryUsage()).isEqualTo(0.25);
		budget.share(use).adjustUsed(budget.share(use).limit() / 2);
		assertThat(this.metrics.memoryUsage()).isEqualTo(0.5);
	}

	@Test
	void stallsAreMeasuredAndTheStalledFlagClearsAfterThreeHeartbeats() {
		this.cluster.advance(Duration.ofSeconds(1));
		long heartbeat = this.metrics.heartbeatNanoTime();
		this.a.pause(Duration.ofSeconds(5));
		this.cluster.advance(Duration.ofSeconds(6));
		this.a.pause(Duration.ofSeconds(2));
		this.cluster.advance(Duration.ofMillis(2200));
		assertThat(this.metrics.isStalled()).isTrue();
		assertThat(this.metrics.maxStallNanos() / 1e9).isBetween(4.8, 5.0);
		assertThat(this.metrics.lastStallNanos() / 1e9).isBetween(1.8, 2.0);
		assertThat(this.metrics.totalStallNanos() / 1e9).isBetween(6.6, 7.0);
		assertThat((this.metrics.heartbeatNanoTime() - heartbeat) / 1e9).isBetween(8.1, 8.3);
		this.cluster.advance(Duration.ofMillis(200));
		assertThat(this.metrics.isStalled()).isFalse();
	}

	@Test
	void bothSidesRecordTheTimeOfAPushPull() {
		List<SimulatedMember> sides = List.of(this.cluster.startMemberlist("b", Memberlists::unassisted),
				this.cluster.startMemberlist("c", Memberlists::unassisted));
		this.cluster.advance(Duration.ofSeconds(10));
		Duration start = this.cluster.now();
		this.cluster.await(sides.getFirst().join(sides.getLast()));
		Duration exchange = this.cluster.now().minus(start);
		Duration idle = Duration.ofMillis(500);
		this.cluster.advance(idle);
		assertThat(sides).map((side) -> InternalMemberlist.of(side.memberlist()))
			.map((side) -> Duration.ofNanos(side.runtime().nanoTime() - side.metrics().lastPushPullNanoTime()))
			.allSatisfy((age) -> assertThat(age).isBetween(idle, idle.plus(exchange)));
	}

	@Test
	void anObserverReceivesAllTimingsEvenIfItThrows() {
		List<Duration> roundTrips = new ArrayList<>();
		this.cluster.simulation().network().latency(Duration.ofMillis(5), Duration.ofMillis(5));
		SimulatedMember b = this.cluster.startMemberlist("b", this.cluster.simulation().nextAddress(),
				(config) -> config, Delegates.none().withObserver(new GossipObserver() {

					@Override
					public void probeRoundTrip(Duration duration) {
						roundTrips.add(duration);
						throw new IllegalStateException("broken observer");
					}

				}));
		b.memberlist().join(List.of("10.0.0.1:7946", "10.0.0.9:7946"));
		this.cluster.advance(Duration.ofSeconds(1));
		roundTrips.clear();
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(roundTrips).hasSize(3).containsOnly(Duration.ofMillis(10));
		assertThat(InternalMemberlist.of(b.memberlist()).metrics().count(Counter.PUSH_PULLS_FAILED)).isOne();
	}

	@Test
	void messagesOnTheWrongTransportAreCountedAndTheirConnectionsClosed() {
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "peer");
		List<Message> ofPackets = List.of(peer.alive(1), peer.suspect("a", 1), peer.dead("a", 1), new Message.Nack(1),
				new Message.Ack(1, null), new Message.IndirectPing(1, new byte[4], 1, "b", true, null, 0, "peer"));
		for (Message message : ofPackets) {
			assertThatThrownBy(() -> peer.requestBytes(this.a, MessageCodec.encode(message))).hasMessage("no reply");
		}
		assertThat(this.cluster.simulation().now()).isLessThan(Duration.ofSeconds(1));
		assertThat(this.metrics.drops(WireDrop.UNKNOWN_TYPE)).isEqualTo(ofPackets.size());
		assertThat(this.metrics.count(Counter.REFUTATIONS)).isZero();
	}

}
