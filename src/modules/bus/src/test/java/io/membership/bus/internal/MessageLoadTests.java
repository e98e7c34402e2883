package io.membership.bus.internal;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;

import io.membership.simulation.LinkConditions;
import io.membership.simulation.NodeFaults;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.SteadyLoad;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Messages under load, with a memory limit of 64 MB, in virtual time. */
@Tag("ci")
class MessageLoadTests {

	private final SimulatedCluster world = SimulatedApplications.withChannels(SimulatedCluster.of(3)
		.seed(2)
		.settings((config) -> config
			.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(64L << 20))))
		.start());

	private final List<Node> nodes = this.world.members().stream().map(Node::new).toList();

	@Test
	void steadyTrafficLosesNothing() {
		Random random = new Random(1);
		for (int i = 0; i < 6000; i++) {
			this.nodes.get(i % 3).send(500 + random.nextInt(1000));
			this.world.advance(Duration.ofMillis(10));
		}
		assertAllArrived();
	}

	@ParameterizedTest
	@CsvSource({ "1, 100000, 100, 0", "3, 1048576, 4, 0", "3, 4, 20000, 0", "2, 1000, 2000, 0.05" })
	void aBurstLosesNothingEvenIfAReceiverPauses(int senders, int size, int count, double loss) {
		// Let the channels open before a member pauses.
		this.world.advance(Duration.ZERO);
		this.world.loss(loss);
		for (int i = 0; i < count; i++) {
			if (i == count / 3) {
				this.world.member(3).pause(Duration.ofMillis(200));
			}
			this.nodes.subList(0, senders).forEach((node) -> node.send(size));
		}
		assertAllArrived();
	}

	@Tag("slow")
	@ParameterizedTest
	@CsvSource({ "1, 100000, 300, 0", "3, 100000, 300, 0.02", "3, 1048576, 50, 0", "3, 4, 200000, 0" })
	void aBurstOfTenTimesTheLimitsLosesNothing(int senders, int size, int count, double loss) {
		aBurstLosesNothingEvenIfAReceiverPauses(senders, size, count, loss);
	}

	@Test
	void aReceiverThatIsBusyForSecondsSlowsDownTheSenderAndLosesNothing() {
		this.nodes.get(2).channel.close();
		this.world.advance(Duration.ofSeconds(1));
		Node busy = this.nodes.get(2);
		busy.channel = MessageChannel.open("load", this.world.member(3).cluster(), busy);
		this.world.simulation().after(Duration.ofSeconds(4), busy.channel::resume);
		Duration start = this.world.now();
		for (int i = 0; i < 150; i++) {
			this.nodes.get(0).send(100_000);
		}
		assertThat(this.world.now().minus(start)).isGreaterThan(Duration.ofSeconds(3));
		assertAllArrived();
	}

	@ParameterizedTest
	@CsvSource({ "1, 8", "100, 0" })
	void messagesRecoverFromAStallWhileTheyKeepComing(int latencyMillis, int receiverMillisPerTask) {
		Duration latency = Duration.ofMillis(latencyMillis);
		this.world.simulation().network().conditions(LinkConditions.GOOD.withLatency(latency, latency));
		SteadyLoad load = new SteadyLoad(this.world::now, this.world::advance,
				(number) -> this.nodes.get(0).channel.offer(ByteBuffer.allocate(1000).putInt(number).array()));
		this.nodes.get(2).listener = load::arrived;
		NodeFaults receiver = this.world.member(3).faults();
		receiver.slow(Duration.ofMillis(receiverMillisPerTask));
		double capacity = load.measureCapacity(12_000);
		// Reopen the idle links. That takes three round trips, in which a publisher would
		// wait for room, whereas this load does not.
		load.offer(capacity / 2, 3);
		load.assertRecovery(capacity, receiver::pause);
		load.assertRecovery(capacity, receiver::stickBlocking);
		if (receiverMillisPerTask == 0) {
			// the detour through the third member has only half the capacity
			load.assertRecovery(capacity, (time) -> {
				this.world.simulation().network().cut(this.world.member(1).address(), this.world.member(3).address());
				this.world.simulation().after(time, this.world.simulation().network()::heal);
			});
		}
	}

	private void assertAllArrived() {
		this.world.advance(Duration.ofSeconds(5));
		for (Node receiver : this.nodes) {
			assertThat(receiver.lost).as("lost at %s", receiver.name).isZero();
			assertThat(receiver.outOfOrder).isZero();
			this.nodes.stream()
				.filter((sender) -> sender != receiver)
				.forEach((sender) -> assertThat(receiver.next.getOrDefault(sender.name, 0)).isEqualTo(sender.sent));
		}
	}

	private final class Node implements MessageChannel.Receiver {

		private final String name;

		private final Map<String, Integer> next = new HashMap<>();

		private MessageChannel channel;

		private IntConsumer listener = (number) -> {
		};

		private int sent;

		private int outOfOrder;

		private long lost;

		private Node(SimulatedMember member) {
			this.name = member.name();
			this.channel = MessageChannel.open("load", member.cluster(), this);
			this.channel.resume();
		}

		/** Waits for room in virtual time, no longer than a publisher would. */
		private void send(int size) {
			byte[] message = ByteBuffer.allocate(size).putInt(this.sent++).array();
			for (int millis = 0; !this.channel.offer(message); millis++) {
				assertThat(millis).isLessThan(10_000);
				MessageLoadTests.this.world.advance(Duration.ofMillis(1));
			}
		}

		@Override
		public void onMessage(String member, byte[] content) {
			this.listener.accept(ByteBuffer.wrap(content).getInt());
			if (this.next.merge(member, 1, Integer::sum) != ByteBuffer.wrap(content).getInt() + 1) {
				this.outOfOrder++;
			}
		}

		@Override
		public void onMessagesLost(String member, long count) {
			this.lost += count;
		}

	}

}
