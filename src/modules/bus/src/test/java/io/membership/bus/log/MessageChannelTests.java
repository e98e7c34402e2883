package io.membership.bus.log;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.membership.channel.ChannelPayloads;
import io.membership.channel.ReplicatedState;
import io.membership.cluster.ClusterConfig;
import io.membership.simulation.Network;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.wire.WireException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Messages to all members, in virtual time. */
class MessageChannelTests {

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(31).start();

	private final List<Node> nodes = new ArrayList<>();

	@Test
	void messagesOfAnySizeReachAllOthersOnceWithinASecond() {
		form(8);
		this.nodes.get(3).send("small");
		this.nodes.get(4).send("x".repeat(MessageLog.MAX_MESSAGE_BYTES));
		run(1);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.received)
			.hasSize((node == this.nodes.get(3) || node == this.nodes.get(4)) ? 1 : 2));
		run(300);
		assertThat(this.nodes.get(0).received).hasSize(2);
		assertThat(this.nodes).allMatch((node) -> node.lost == 0);
	}

	@Test
	void nothingIsLostOrRepeatedAlthoughPacketsAre() {
		form(5);
		network().loss(0.3);
		List<String> sent = IntStream.range(0, 200).mapToObj((i) -> i + "x".repeat((i % 10 == 0) ? 5000 : 20)).toList();
		for (int i = 0; i < sent.size(); i++) {
			this.nodes.get(i % 2).send(sent.get(i));
			if (i % 20 == 0) {
				run(1);
			}
		}
		this.world.await(() -> this.nodes.get(4).received.size() == sent.size(), Duration.ofSeconds(250));
		run(300);
		assertThat(this.nodes.subList(2, 5))
			.allSatisfy((node) -> assertThat(node.received).containsExactlyInAnyOrderElementsOf(sent));
	}

	@Test
	void aMemberThatWasCutOffForAMinuteGetsWhatItHasMissed() {
		form(4);
		cutOffLast(true);
		run(20);
		this.nodes.get(0).send("missed");
		run(40);
		cutOffLast(false);
		this.world.await(() -> this.nodes.get(3).received.contains("missed"), Duration.ofSeconds(120));
	}

	@Test
	void aMemberThatWasCutOffForLongLearnsThatItHasMissedMessages() {
		form(4);
		this.nodes.get(0).send("first");
		run(10);
		cutOffLast(true);
		run(20);
		this.nodes.get(0).send("missed");
		this.nodes.get(0).send("missed");
		run(600);
		cutOffLast(false);
		this.world.await(() -> this.nodes.get(3).lost > 0, Duration.ofSeconds(600));
		assertThat(this.nodes.get(3).lost).isEqualTo(2);
		assertThat(this.nodes.get(3).received).containsExactly("first");
		this.nodes.get(0).send("later");
		run(5);
		assertThat(this.nodes.get(3).received).containsExactly("first", "later");
	}

	@Test
	void messagesOfAMemberThatWasForgottenMeanwhileAreReportedAsLost() {
		form(4, (config) -> config.withMembers((members) -> members.withReconnectTimeout(Duration.ofMinutes(2))));
		this.nodes.get(0).send("first");
		run(10);
		cutOffLast(true);
		run(300);
		assertThat(this.nodes.get(3).member.cluster().members()).hasSize(1);
		this.nodes.get(0).send("missed");
		run(600);
		cutOffLast(false);
		this.nodes.get(3).member.join(this.nodes.get(1).member);
		this.world.await(() -> this.nodes.get(3).lost > 0, Duration.ofSeconds(600));
		assertThat(this.nodes.get(3).lost).isEqualTo(1);
		assertThat(this.nodes.get(3).received).containsExactly("first");
	}

	@Test
	void messagesOfAMemberThatRestartedMeanwhileAreReportedAsLost() {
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
		this.world.await(() -> this.nodes.get(3).lost > 0, Duration.ofSeconds(600));
		assertThat(this.nodes.get(3).lost).isEqualTo(1);
	}

	@Test
	void messagesThatFindNoRoomAreReportedAsLost() {
		Node slow = formWithOneThatDoesNotReceive();
		int sent = MessageChannel.WAITING_MESSAGES + 500;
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
		assertThat(slow.received).hasSize(MessageChannel.WAITING_MESSAGES);
		assertThat(slow.lost).isEqualTo(sent - MessageChannel.WAITING_MESSAGES);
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
	void aMemberThatRestartsIsHeard() {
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
	void aForgedMessageDoesNotSilenceItsSupposedSender() {
		form(3);
		this.nodes.get(0).send("real");
		run(1);
		Node forger = this.nodes.get(2);
		MessageLogFormat.Source source = this.nodes.get(1).sourceOf("n0");
		byte[] forged = MessageLogFormat.encode(List.of(),
				List.of(new MessageLogFormat.Message(source, 1L << 60, 0, bytes("forged"))));
		forger.member.cluster()
			.memberlist()
			.sendReliable(this.nodes.get(1).member.address(), ChannelPayloads.change("messages", forged));
		run(200);
		this.nodes.get(0).send("real, too");
		run(5);
		assertThat(this.nodes.get(1).received).containsExactly("real", "forged", "real, too");
		assertThat(this.nodes.get(0).received).isEmpty();
	}

	/** Others refuse such a run, so the victim must not take its number. */
	@Test
	void aForgedRunOfTheFarFutureDoesNotSilenceAMember() {
		form(3);
		Node victim = this.nodes.get(0);
		byte[] forged = MessageLogFormat.encode(List.of(),
				List.of(new MessageLogFormat.Message(new MessageLogFormat.Source("n0", 1L << 61), 1, 0, bytes("x"))));
		this.nodes.get(2).member.cluster()
			.memberlist()
			.sendReliable(victim.member.address(), ChannelPayloads.change("messages", forged));
		run(5);
		victim.send("real");
		run(5);
		assertThat(this.nodes.get(1).received).containsExactly("real");
	}

	@Test
	void aMessageOverTheLimitIsRefused() {
		form(2);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.nodes.get(0).send("x".repeat(MessageLog.MAX_MESSAGE_BYTES + 1)))
			.withMessage("A message of 1048577 bytes is over the limit of 1048576 bytes");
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
		this.world.await(
				() -> this.nodes.stream()
					.allMatch((node) -> node.member.cluster().members().size() == count
							&& node.member.cluster().members().stream().allMatch((member) -> member.channels())),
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

		private ReplicatedState log;

		private long lost;

		private Node(String name) {
			this(name, (config) -> config);
			this.channel.resume();
		}

		private Node(String name, UnaryOperator<ClusterConfig> settings) {
			this.member = MessageChannelTests.this.world.start(name, settings);
			this.channel = MessageChannel.open("messages", name, this.member.cluster().runtime(),
					this.member.cluster().memory(), this.member.cluster().metrics().listeners(), (config, state) -> {
						this.log = state;
						return this.member.cluster().channel(config, state);
					}, this);
		}

		private void send(String text) {
			this.channel.send(bytes(text));
		}

		private MessageLogFormat.Source sourceOf(String name) {
			try {
				return MessageLogFormat.decodeStates(this.log.digest())
					.keySet()
					.stream()
					.filter((source) -> source.member().equals(name))
					.findFirst()
					.orElseThrow();
			}
			catch (WireException ex) {
				throw new IllegalStateException(ex);
			}
		}

		@Override
		public void received(String from, byte[] content) {
			this.received.add(new String(content, StandardCharsets.UTF_8));
		}

		@Override
		public void lost(String from, long count) {
			this.lost += count;
		}

	}

}
