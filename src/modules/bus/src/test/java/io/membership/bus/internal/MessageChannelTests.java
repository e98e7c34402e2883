package io.membership.bus.internal;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.membership.channel.internal.topic.Topic;
import io.membership.cluster.ClusterConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.Network;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Messages to all members, in virtual time. */
class MessageChannelTests {

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(31).start();

	private final List<Node> nodes = new ArrayList<>();

	@Test
	void messagesOfAnySizeReachAllOthersOnceWithinASecond() {
		form(8);
		this.nodes.get(3).send("small");
		this.nodes.get(4).send("x".repeat(Topic.MAX_MESSAGE_BYTES));
		run(1);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.received)
			.hasSize((node == this.nodes.get(3) || node == this.nodes.get(4)) ? 1 : 2));
		run(300);
		assertThat(this.nodes.get(0).received).hasSize(2);
		assertThat(this.nodes).allMatch((node) -> node.lost == 0);
	}

	@Test
	void nothingIsLostOrDuplicatedDespitePacketLoss() {
		form(5);
		network().loss(0.3);
		List<String> sent = IntStream.range(0, 200).mapToObj((i) -> i + "x".repeat((i % 10 == 0) ? 5000 : 20)).toList();
		for (int i = 0; i < sent.size(); i++) {
			this.nodes.get(i % 2).send(sent.get(i));
			if (i % 20 == 0) {
				run(1);
			}
		}
		this.world.awaitAsserted(() -> assertThat(this.nodes.get(4).received).hasSize(sent.size()),
				Duration.ofSeconds(250));
		run(300);
		assertThat(this.nodes.subList(2, 5))
			.allSatisfy((node) -> assertThat(node.received).containsExactlyInAnyOrderElementsOf(sent));
	}

	@Test
	@Verifies("faults-remote-event")
	void aMemberThatWasCutOffForAlmostFiveMinutesGetsTheMessagesThatItMissed() {
		form(4);
		cutOffLast(true);
		run(20);
		this.nodes.get(0).send("missed");
		run(250);
		cutOffLast(false);
		this.world.awaitAsserted(() -> assertThat(this.nodes.get(3).received).contains("missed"),
				Duration.ofSeconds(120));
	}

	@Test
	@Verifies("delivery-reliable")
	void aMemberThatWasCutOffForALongTimeLearnsThatItMissedMessages() {
		form(4);
		this.nodes.get(0).send("first");
		run(10);
		cutOffLast(true);
		run(20);
		this.nodes.get(0).send("missed");
		this.nodes.get(0).send("missed");
		run(600);
		cutOffLast(false);
		this.world.awaitAsserted(() -> assertThat(this.nodes.get(3).lost).isPositive(), Duration.ofSeconds(600));
		assertThat(this.nodes.get(3).lost).isEqualTo(2);
		assertThat(this.nodes.get(3).received).containsExactly("first");
		this.nodes.get(0).send("later");
		run(5);
		assertThat(this.nodes.get(3).received).containsExactly("first", "later");
	}

	@Test
	void messagesFromAMemberThatHasSinceBeenForgottenAreReportedAsLost() {
		form(4, (config) -> config.withMembers((members) -> members.withReconnectTimeout(Duration.ofMinutes(2))));
		this.nodes.get(0).send("first");
		run(10);
		cutOffLast(true);
		run(300);
		assertThat(this.nodes.get(3).member.cluster().allMembers()).hasSize(1);
		this.nodes.get(0).send("missed");
		run(600);
		cutOffLast(false);
		this.nodes.get(3).member.join(this.nodes.get(1).member);
		this.world.awaitAsserted(() -> assertThat(this.nodes.get(3).lost).isPositive(), Duration.ofSeconds(600));
		assertThat(this.nodes.get(3).lost).isEqualTo(1);
		assertThat(this.nodes.get(3).received).containsExactly("first");
	}

	@Test
	void messagesFromAMemberThatHasSinceRestartedAreReportedAsLost() {
		form(4);
		cutOffLast(true);
		run(60);
		this.nodes.get(0).member.crash();
		run(60);
		Node again = new Node("n0");
		again.member.join(this.nodes.get(1).member);
		run(10);
		again.send("missed");
		run(600);
		cutOffLast(false);
		this.world.awaitAsserted(() -> assertThat(this.nodes.get(3).lost).isPositive(), Duration.ofSeconds(600));
		assertThat(this.nodes.get(3).lost).isEqualTo(1);
	}

	@Test
	void messagesThatDoNotFitAreReportedAsLost() {
		Node slow = formWithOneThatDoesNotReceive();
		int sent = MessageChannel.MAX_PENDING_MESSAGES + 500;
		for (int i = 0; i < sent; i++) {
			this.nodes.get(0).send("x");
			if (i % 100 == 0) {
				run(1);
			}
		}
		run(200);
		assertThat(slow.received).isEmpty();
		slow.channel.resume();
		run(1);
		assertThat(slow.received).hasSize(MessageChannel.MAX_PENDING_MESSAGES);
		assertThat(slow.lost).isEqualTo(sent - MessageChannel.MAX_PENDING_MESSAGES);
	}

	@Test
	void aClosedChannelDeliversNothingMore() {
		Node closed = formWithOneThatDoesNotReceive();
		this.nodes.get(0).send("late");
		run(5);
		closed.channel.close();
		closed.channel.resume();
		run(5);
		assertThat(closed.received).isEmpty();
	}

	@Test
	void aMemberThatJoinsDoesNotGetEarlierMessages() {
		form(3);
		this.nodes.get(0).send("old");
		run(10);
		Node late = new Node("late");
		late.member.join(this.nodes.get(1).member);
		run(300);
		this.nodes.get(0).send("new");
		run(5);
		assertThat(late.received).containsExactly("new");
		assertThat(late.lost).isZero();
	}

	@Test
	void messagesFromARestartedMemberAreDelivered() {
		form(3);
		this.nodes.get(0).send("before");
		run(5);
		this.nodes.get(0).member.crash();
		run(60);
		Node again = new Node("n0");
		again.member.join(this.nodes.get(1).member);
		run(10);
		again.send("after");
		run(5);
		assertThat(this.nodes.get(2).received).containsExactly("before", "after");
	}

	@Test
	@Verifies("remote-events-shutdown")
	void messagesThatAreQueuedAtCloseAreStillSent() {
		form(3);
		Node sender = this.nodes.get(0);
		network().loss(0.1);
		for (int i = 0; i < 400; i++) {
			sender.send("x".repeat(1000));
		}
		this.world.await(sender.channel.close());
		sender.member.crash();
		this.world.advance(Duration.ofMillis(10));
		assertThat(this.nodes.subList(1, 3)).allMatch((node) -> node.received.size() == 400);
		assertThatIllegalStateException().isThrownBy(() -> sender.send("late")).withMessageContaining("shutting down");
	}

	@Test
	void aMemberThatHasLeftStillSendsTheMessagesOfItsLastRequests() {
		form(3);
		this.world.await(this.nodes.get(0).member.cluster().leave());
		run(5);
		this.nodes.get(0).send("evicted");
		this.world.await(this.nodes.get(0).channel.close());
		run(1);
		assertThat(this.nodes.get(1).received).containsExactly("evicted");
	}

	@Test
	@Verifies("faults-remote-event")
	void aFullQueueIsAnErrorForThePublisherAndNeverBlocksTheEventLoop() {
		form(2);
		Node sender = this.nodes.get(0);
		List<Throwable> thrown = new ArrayList<>();
		InternalCluster.of(sender.member.cluster()).runtime().execute(() -> {
			sender.channel.send(new byte[1024 * 1024]);
			thrown.add(catchThrowable(() -> sender.send("x")));
		});
		run(1);
		assertThat(thrown).singleElement().asString().contains("the send queue was still full after PT0S");
		sender.channel.send(new byte[1024 * 1024]);
		assertThatIllegalStateException().isThrownBy(() -> sender.channel.send(new byte[1], Duration.ofMillis(1)))
			.withMessageContaining("do not keep up");
		run(1);
		assertThat(this.nodes.get(1).received).hasSize(2);
	}

	@Test
	void aMessageOverTheLimitIsRefused() {
		form(2);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.nodes.get(0).send("x".repeat(Topic.MAX_MESSAGE_BYTES + 1)))
			.withMessage("A message of 1052673 bytes is over the limit of 1052672 bytes");
	}

	private void cutOffLast(boolean cut) {
		Node last = this.nodes.get(this.nodes.size() - 1);
		if (cut) {
			network().partition(Set.of(last.member.address()));
		}
		else {
			network().heal();
		}
	}

	private Network network() {
		return this.world.simulation().network();
	}

	private void run(int seconds) {
		this.world.advance(Duration.ofSeconds(seconds));
	}

	private void form(int count) {
		form(count, (config) -> config);
	}

	private void form(int count, UnaryOperator<ClusterConfig> settings) {
		for (int i = 0; i < count; i++) {
			Node node = new Node("n" + i, settings);
			node.channel.resume();
			this.nodes.add(node);
			if (i > 0) {
				node.member.join(this.nodes.get(0).member);
			}
		}
		this.world.awaitAsserted(
				() -> this.nodes
					.forEach((node) -> assertThat(node.member.cluster().allMembers().size()).isEqualTo(count)),
				Duration.ofSeconds(30));
		run(40);
	}

	private Node formWithOneThatDoesNotReceive() {
		form(1);
		Node paused = new Node("paused", (config) -> config);
		paused.member.join(this.nodes.get(0).member);
		run(40);
		return paused;
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	private final class Node implements MessageChannel.Receiver {

		private final SimulatedMember member;

		private final MessageChannel channel;

		private final List<String> received = new ArrayList<>();

		private long lost;

		private Node(String name) {
			this(name, (config) -> config);
			this.channel.resume();
		}

		private Node(String name, UnaryOperator<ClusterConfig> settings) {
			this.member = MessageChannelTests.this.world.start(name, settings);
			this.channel = MessageChannel.open("messages", this.member.cluster(), this);
		}

		private void send(String text) {
			this.channel.send(bytes(text));
		}

		@Override
		public void onMessage(String from, byte[] content) {
			this.received.add(new String(content, StandardCharsets.UTF_8));
		}

		@Override
		public void onMessagesLost(String from, long count) {
			this.lost += count;
		}

	}

}
