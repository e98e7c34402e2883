package io.membership.channel.internal.topic;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicMetrics.Counter;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.Capabilities;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.Transfer;
import io.membership.internal.wire.Message;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** How topics use links, without gossip, so that each member's view can be chosen. */
class TopicLinkTests {

	private static final int DATAGRAM_BYTES = 1200;

	private final InternalSimulation simulation = InternalSimulation.of(Simulation.create(1));

	private final List<Node> nodes = new ArrayList<>();

	private NodeRuntime runtime;

	/** The number of datagrams that a member can receive in a millisecond. */
	private int burstLimit = Integer.MAX_VALUE;

	private BiPredicate<Node, Node> tcpBlocked = (from, to) -> false;

	@BeforeEach
	void bind() throws IOException {
		this.runtime = this.simulation.transportFactory()
			.bind(TransportOptions.of(this.simulation.nextAddress(), Duration.ofSeconds(1)))
			.runtime();
	}

	@Test
	void segmentsFitDatagramsUntilTheLastMemberWithoutLinksHasLeft() {
		Node sender = new Node(true);
		Node current = new Node(true).meet(sender);
		Node proxied = new Node(false).meet(sender);
		sender.send(1, 100_000);
		sender.sees(proxied, MemberStatus.FAILED);
		sender.send(1, 100_000);
		sender.sees(proxied, MemberStatus.ALIVE);
		run(1);
		assertThat(List.of(current.received, proxied.received)).containsOnly(2);
		assertThat(sender.transfers).isZero();
		sender.sees(proxied, MemberStatus.LEFT);
		sender.send(1, 100_000);
		assertThat(current.received).isEqualTo(3);
		assertThat(sender.transfers).isEqualTo(2);
	}

	@Test
	void segmentsFitDatagramsWhileTheyAreRetainedForMembersThatHaveYetToBeFound() {
		Node proxied = new Node(false);
		Node sender = new Node(true);
		new Node(true).meet(sender);
		this.runtime.execute(() -> sender.topic.setRetaining(true));
		sender.send(1, 100_000);
		proxied.meet(sender);
		run(1);
		assertThat(proxied.received).isOne();
	}

	@Test
	void aMemberWithoutLinksThatIsFoundLateGetsLargeSegmentsInParts() {
		Node proxied = new Node(false);
		Node sender = new Node(true);
		sender.sees(new Node(true).meet(sender), MemberStatus.FAILED);
		sender.send(1, 300_000);
		proxied.meet(sender);
		sender.send(1, 10);
		run(10);
		assertThat(proxied.received).isEqualTo(2);
		assertThat(proxied.lost).isZero();
	}

	@Test
	void aMemberWithoutLinksLosesNoLargeSegmentWhileItAcceptsNoParts() {
		Node proxied = new Node(false);
		Node sender = new Node(true);
		sender.sees(new Node(true).meet(sender), MemberStatus.FAILED);
		sender.send(1, 300_000);
		proxied.dropsLargeDatagrams = true;
		proxied.meet(sender);
		run(10);
		proxied.dropsLargeDatagrams = false;
		run(10);
		assertThat(proxied.lost).isZero();
		assertThat(proxied.received).isOne();
	}

	@Test
	void partsArriveOnAPathThatDropsTheEndOfEachBurst() {
		Node sender = new Node(true);
		Node receiver = new Node(true).meet(sender);
		this.tcpBlocked = (from, to) -> true;
		this.burstLimit = 5;
		sender.send(3, 100_000);
		run(5);
		assertThat(receiver.received).isEqualTo(3);
	}

	@Test
	void thePartsOfManySendersStayWithinTheMemoryBudgetAndAllArrive() {
		Node receiver = new Node(true);
		this.tcpBlocked = (from, to) -> true;
		receiver.ready = false;
		for (int i = 0; i < 50; i++) {
			Node sender = new Node(true).meet(receiver);
			this.runtime.execute(() -> sender.topic.send(new byte[50_000], null));
		}
		run(3);
		MemoryBudget.Share share = receiver.memory.share(MemoryBudget.Use.TOPIC_REORDER);
		assertThat(share.used()).isBetween(share.limit(), 4 * share.limit());
		receiver.ready = true;
		run(5);
		assertThat(receiver.received).isEqualTo(50);
		assertThat(share.used()).isZero();
	}

	@Test
	void largeSegmentsGoThroughAThirdMemberIfOnlyTcpIsBlocked() {
		Node sender = new Node(true);
		Node receiver = new Node(true).meet(sender);
		new Node(true).meet(sender).meet(receiver);
		this.tcpBlocked = (from, to) -> from == sender && to == receiver;
		sender.send(3, 100_000);
		run(1);
		assertThat(receiver.received).isEqualTo(3);
	}

	@Test
	void aLargeMessageReachesTwoThousandMembersWithoutRetransmissions() {
		Node sender = new Node(true);
		for (int i = 1; i < 2000; i++) {
			new Node(true).meet(sender);
		}
		sender.send(1, 70_000);
		assertThat(this.nodes.subList(1, 2000)).allMatch((node) -> node.received == 1);
		assertThat(sender.metrics.count(Counter.RETRANSMITS)).isZero();
	}

	@Test
	void manySendersToABlockedListenerFillNeitherTheHeapNorAnotherTopic() {
		Node receiver = new Node(true);
		Node other = new Node(true).meet(receiver);
		receiver.ready = false;
		for (int i = 0; i < 100; i++) {
			Node sender = new Node(true).meet(receiver);
			this.runtime.execute(() -> {
				sender.topic.send(new byte[50_000], null);
				sender.topic.send(new byte[200_000], null);
			});
		}
		run(1);
		MemoryBudget.Share share = receiver.memory.share(MemoryBudget.Use.TOPIC_REORDER);
		assertThat(share.used()).isBetween(share.limit(), 4 * share.limit());
		Node counter = new Node(true);
		this.runtime.execute(() -> {
			receiver.topics.open("other", Topic.Kind.EVENTS, counter);
			other.topics.open("other", Topic.Kind.EVENTS, other).send(new byte[50_000], null);
		});
		run(1);
		assertThat(counter.received).isOne();
		receiver.ready = true;
		run(10);
		assertThat(receiver.received).isEqualTo(200);
		assertThat(share.used()).isZero();
	}

	private void run(int seconds) {
		this.simulation.runFor(Duration.ofSeconds(seconds));
	}

	/** A member with the memory budget of a heap of 128 MB. */
	private final class Node implements TopicNetwork, Topic.Listener {

		private final int index = TopicLinkTests.this.nodes.size();

		private final MemoryBudget memory = new MemoryBudget(32 << 20);

		private final TopicMetrics metrics = new TopicMetrics();

		private final boolean links;

		private final Topics topics;

		private final Topic topic;

		private boolean ready = true;

		private boolean dropsLargeDatagrams;

		private int datagramsInFlight;

		private int received;

		private long lost;

		private int transfers;

		Node(boolean links) {
			this.links = links;
			this.topics = new Topics("n" + this.index, this.index + 1, TopicLinkTests.this.runtime, this, this.memory,
					this.metrics);
			this.topic = this.topics.open("test", Topic.Kind.EVENTS, this);
			TopicLinkTests.this.nodes.add(this);
		}

		Node meet(Node other) {
			sees(other, MemberStatus.ALIVE);
			other.sees(this, MemberStatus.ALIVE);
			return this;
		}

		void sees(Node other, MemberStatus status) {
			String name = "n" + other.index;
			Message.NodeState state = new Message.NodeState(name, null, 0, null, 1, 0, null,
					Message.Alive.CAPABILITY_CHANNELS | (other.links ? Message.Alive.CAPABILITY_LINKS : 0),
					other.index + 1, false);
			TopicLinkTests.this.runtime.execute(() -> this.topics.updatePeer(Capabilities.of(state),
					InetSocketAddress.createUnresolved(name, other.index), status));
		}

		void send(int count, int size) {
			for (int i = 0; i < count; i++) {
				TopicLinkTests.this.runtime.execute(() -> this.topic.send(new byte[size], null));
			}
			run(1);
		}

		@Override
		public void send(InetSocketAddress to, ExtensionMessage message) {
			assertThat(message.body().length).isLessThanOrEqualTo(DATAGRAM_BYTES);
			Node target = TopicLinkTests.this.nodes.get(to.getPort());
			if (target.datagramsInFlight < TopicLinkTests.this.burstLimit
					&& !(target.dropsLargeDatagrams && message.body().length > DATAGRAM_BYTES / 2)) {
				target.datagramsInFlight++;
				TopicLinkTests.this.runtime.schedule(1_000_000, () -> {
					target.datagramsInFlight--;
					deliver(to, message);
				});
			}
		}

		@Override
		public void sendOnLink(String member, InetSocketAddress to, Transfer<ExtensionMessage> transfer) {
			Node target = TopicLinkTests.this.nodes.get(to.getPort());
			assertThat(target.links).isTrue();
			this.transfers++;
			TopicLinkTests.this.runtime.schedule(3_000_000, () -> {
				if (TopicLinkTests.this.tcpBlocked.test(this, target)) {
					transfer.failed(new IOException("refused"));
				}
				else if ((Object) transfer.message() instanceof ExtensionMessage message) {
					deliver(to, message);
					transfer.acknowledged();
				}
			});
		}

		private void deliver(InetSocketAddress to, ExtensionMessage message) {
			assertThatNoException()
				.isThrownBy(() -> TopicLinkTests.this.nodes.get(to.getPort()).topics.receive(message));
		}

		@Override
		public int maxMessageBytes() {
			return DATAGRAM_BYTES;
		}

		@Override
		public void sendAliveTo(String name) {
		}

		@Override
		public boolean isLocalMemberUnreachable() {
			return false;
		}

		@Override
		public BacklogCounter backlog() {
			return new BacklogCounter();
		}

		@Override
		public void onMessage(Topic.Delivery message) {
			this.received++;
		}

		@Override
		public void onMessagesLost(String sender, long count) {
			this.lost += count;
		}

		@Override
		public boolean isReady() {
			return this.ready;
		}

	}

}
