package io.membership.channel.internal.state;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import io.membership.MemberChange;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.Channels;
import io.membership.channel.Intruder;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.MessageCodec;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.RecordedLog;
import io.membership.testing.Variations;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;

/** Applications that share a set of words, in virtual time. */
class StateChannelTests {

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(18).start();

	private final List<Node> nodes = new ArrayList<>();

	private UnaryOperator<ClusterConfig> settings = (config) -> config;

	private StateChannelConfig channelConfig = StateChannelConfig.of("words");

	@ParameterizedTest
	@ValueSource(ints = { 1, 700, 1500, 100_000, 1024 * 1024 })
	void aChangeOfAnySizeReachesEveryMemberOnceWithoutAnExchange(int size) {
		form(5);
		String word = "x".repeat(size);
		this.nodes.get(3).add(word);
		this.world.await(this.nodes.get(3).channel.flush());
		this.world.advance(Duration.ofMillis(5));
		assertAllHave(word);
		assertThat(count(3, Counter.BYTES_SENT)).isGreaterThan(4L * size);
		assertThat(count(1, Counter.CHANGES_RECEIVED)).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "300000, false", "3000000, false", "300000, true", "3000000, true" })
	@Tag("ci")
	void aNewMemberFetchesALargeStateThatIsAlwaysSentWholeOnce(int size, boolean withDigest) {
		form(1);
		Node first = this.nodes.get(0);
		first.withDigest = withDigest;
		first.words.add("x".repeat(size));
		Node added = new Node("added", false);
		added.withDigest = withDigest;
		added.join(first);
		run(1);
		added.open();
		assertThat(this.world.await(added.channel.catchUp(Duration.ofSeconds(5)))).isTrue();
		assertThat(added.snapshot().length).isEqualTo(size);
		run(15);
		assertThat(count(0, Counter.BYTES_SENT)).isLessThan(2L * size);
	}

	@Test
	@Tag("ci")
	void aChangeAboveTheLimitOfATopicIsDeferredToAnExchange() {
		form(4);
		String large = "x".repeat(2_000_000);
		this.nodes.get(3).add(large);
		awaitAsserted(() -> assertAllHave(large), 2);
		assertThat(count(3, Counter.DEFERRED)).isOne();
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.nodes.get(3).channel.broadcast(new byte[20 * 1024 * 1024]))
			.withMessageContaining("over the limit of 19922944 bytes of channel 'words'");
	}

	@Test
	@Tag("ci")
	@Verifies("faults-state")
	void aChangeThatFindsTheSendQueueFullIsDeferredToAnExchange() {
		this.settings = (config) -> config
			.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(16L << 20)));
		form(3);
		Node sender = this.nodes.get(0);
		InternalCluster.of(sender.cluster).runtime().execute(() -> {
			for (int i = 0; i < 300; i++) {
				sender.channel.broadcast(bytes("x".repeat(20_000)));
			}
			sender.add("last" + "x".repeat(20_000));
		});
		awaitAsserted(() -> this.nodes.forEach((node) -> assertThat(node.words).contains("last" + "x".repeat(20_000))),
				5);
		assertThat(count(0, Counter.DEFERRED)).isPositive();
		this.world.await(sender.channel.flush());
		assertThat(count(1, Counter.CHANGES_RECEIVED) + count(0, Counter.DEFERRED)).isEqualTo(301);
	}

	/**
	 * With at most three peers, a member exchanges states with each new one: with the
	 * first within 2.2 s, and with the second 0.33 s later.
	 */
	@Test
	@Verifies("faults-state")
	void changesOnOneSideOfAPartitionReachTheOtherSoonAfterAMerge() {
		mergeSidesOf(2);
		awaitAsserted(() -> this.nodes.forEach((node) -> assertThat(node.cluster.allMembers()).hasSize(4)), 120);
		awaitAsserted(() -> List.of("here", "there").forEach(this::assertAllHave), 3);
	}

	/** The members choose their peers at random, so the time has no bound. */
	@Test
	@Verifies("faults-state")
	void aMergeOfLargerSidesNeedsNoPeriodicExchange() {
		mergeSidesOf(10);
		awaitAsserted(() -> List.of("here", "there").forEach(this::assertAllHave), 120);
	}

	/** Joins two clusters that each have one word, and no periodic exchanges. */
	private void mergeSidesOf(int size) {
		this.channelConfig = this.channelConfig.withExchangeInterval(Duration.ZERO);
		form(size);
		List<Node> others = new ArrayList<>();
		for (int i = 0; i < size; i++) {
			others.add(new Node("other" + i, true));
			if (i > 0) {
				others.get(i).join(others.get(0));
			}
		}
		run(5);
		this.nodes.getLast().add("here");
		others.getLast().add("there");
		run(20);
		others.get(0).join(this.nodes.get(0));
		this.nodes.addAll(others);
	}

	@Test
	void anExchangeRecoversMissedChanges() {
		form(5);
		this.nodes.get(0).words.add("never told");
		awaitAsserted(() -> assertAllHave("never told"), 200);
	}

	@Test
	@Tag("ci")
	void anExchangeTakesAFewBytesWhileAllStatesAreEqual() {
		form(5);
		for (int i = 0; i < 50; i++) {
			this.nodes.get(i % 5).add("a word of some length, number " + i);
		}
		awaitAsserted(() -> this.nodes.forEach((node) -> assertThat(node.words).hasSize(50)), 60);
		run(60);
		long before = this.nodes.get(0).channel.metrics().bytesSent();
		run(300);
		assertThat(this.nodes.get(0).channel.metrics().bytesSent() - before).isLessThan(2000);
	}

	@Test
	@Verifies("delivery-state")
	void aMemberThatOpensTheChannelLaterReceivesTheFullState() {
		form(4);
		this.nodes.get(0).add("old");
		// a recent change would still be replayed
		run(10);
		Node late = new Node("late", true);
		late.join(this.nodes.get(1));
		awaitAsserted(() -> assertThat(late.words).contains("old"), 3);
	}

	@Test
	void aLateMemberFindsTheOnlyOneWithItsChannelAmongManyWithAnother() {
		form(1);
		this.nodes.get(0).add("old");
		for (int i = 1; i < 30; i++) {
			Node node = new Node("n" + i, false);
			Channels.of(node.cluster).open(StateChannelConfig.of("other"), new Node.Words());
			node.join(this.nodes.get(0));
			this.nodes.add(node);
		}
		run(10);
		Node late = this.nodes.get(29);
		late.open();
		awaitAsserted(() -> assertThat(late.words).contains("old"), 1);
	}

	@Test
	void aChannelCanBeOpenedAgainImmediatelyAfterItWasClosed() {
		form(2);
		Node node = this.nodes.get(0);
		StateChannel first = node.channel;
		first.close();
		node.open();
		first.close();
		node.add("sent");
		this.nodes.get(1).add("received");
		awaitAsserted(() -> {
			assertAllHave("sent");
			assertAllHave("received");
		}, 2);
		assertThatIllegalStateException().isThrownBy(node::open).withMessageContaining("already open");
	}

	@Test
	void aMemberWithoutChannelsIsSentNoneOfTheirMessagesAndDelaysNoFlush() {
		form(2);
		SimulatedMember plain = this.world.start("plain");
		this.world.await(plain.join(this.nodes.get(0).member));
		this.nodes.get(0).add("hello");
		CompletableFuture<?> flushed = this.nodes.get(0).channel.flush();
		this.world.advance(Duration.ofMillis(50));
		assertThat(flushed).isCompleted();
		run(120);

		assertThat(InternalChannels.of(Channels.of(this.nodes.get(0).cluster))
			.metrics()
			.count(TopicMetrics.Counter.RETRANSMITS)).isZero();
	}

	@Test
	void otherMembersSeeTheRunIdOfAMemberWithAChannelAndARestartRaisesIt() {
		form(2);
		Node node = this.nodes.get(1);
		long first = node.cluster.runId();
		assertThat(MemberDetails.of(this.nodes.get(0).member.view(node.member.name()).orElseThrow()).runId())
			.isEqualTo(first);
		node.member.crash();
		node.member.restart();
		assertThat(node.member.cluster().runId()).isGreaterThan(first);
	}

	@Test
	void theStateIsNeverCalledOnTheEventLoopAndOnlyOneCallAtATime() {
		form(3);
		for (int i = 0; i < 20; i++) {
			this.nodes.get(i % 3).add("w" + i);
		}
		run(120);
		assertThat(this.nodes).allMatch((node) -> node.words.size() == 20 && !node.calledOnLoop);
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 20 })
	@Verifies("bound-state-exchanges")
	void aSlowStateSlowsDownTheSenderAndAStuckOneCatchesUpLater(int seconds) {
		form(2);
		this.nodes.get(1).member.faults().stickBlocking(Duration.ofSeconds(seconds));
		for (int i = 0; i < 12_000; i++) {
			this.nodes.get(0).add("w" + i);
		}
		CompletableFuture<?> flushed = this.nodes.get(0).channel.flush();
		run(2);
		assertThat(flushed).isNotDone();
		run(6);
		assertThat(flushed).isDone();
		assertThat(flushed.isCompletedExceptionally()).as("the only other holder has merged nothing")
			.isEqualTo(seconds > 5);
		awaitAsserted(() -> assertThat(this.nodes.get(1).words.size()).isEqualTo(12_000), 14);
		assertThat(count(1, Counter.OVERFLOWED) > 0).isEqualTo(seconds > 5);
	}

	@Test
	void anExceptionFromTheStateIsCountedAndHarmless() {
		form(3);
		this.nodes.get(1).throwing = true;
		this.nodes.get(0).add("hello");
		awaitAsserted(() -> assertThat(this.nodes.get(2).words).contains("hello"), 3);
		run(1);
		assertThat(this.nodes.get(1).words).doesNotContain("hello");
		this.nodes.get(1).throwing = false;
		awaitAsserted(() -> assertAllHave("hello"), 200);
	}

	@Test
	void changesThatTheStateRejectsAreLoggedOnceAMinute() {
		form(2);
		this.nodes.get(1).throwing = true;
		try (RecordedLog log = new RecordedLog(StateCalls.class.getName())) {
			for (int i = 0; i < 90; i++) {
				this.nodes.get(0).add("word" + i);
				run(1);
			}
			assertThat(log.messagesAt(Level.WARN)).hasSize(2);
		}
	}

	@Test
	void aFlushWaitsForAPausedMemberAndFailsAtShutdown() {
		form(3);
		Node sender = this.nodes.get(0);
		this.nodes.get(2).member.pause(Duration.ofMillis(300));
		sender.add("one");
		CompletableFuture<?> flushed = sender.channel.flush();
		this.world.advance(Duration.ofMillis(250));
		assertThat(flushed).isNotDone();
		this.world.await(flushed);
		this.nodes.get(2).member.pause(Duration.ofSeconds(2));
		sender.add("two");
		CompletableFuture<?> interrupted = sender.channel.flush();
		this.world.await(sender.cluster.shutdown());
		run(1);
		assertThat(interrupted).isCompletedExceptionally();
	}

	@Test
	void aLoneMemberWaitsForNoAcknowledgment() {
		Node alone = new Node("alone", true);
		alone.add("one");
		CompletableFuture<?> flushed = alone.channel.flush();
		this.world.advance(Duration.ofMillis(100));
		assertThat(flushed).isCompleted();
	}

	@Test
	void openingAndClosingAChannelIsNotReportedToListenersAsAnUpdate() {
		form(2);
		Node late = new Node("late", false);
		late.join(this.nodes.get(0));
		SimulatedMember observer = this.nodes.get(1).member;
		awaitAsserted(() -> assertThat(observer.changesOf("late")).containsExactly(MemberChange.JOINED), 5);
		late.open();
		awaitAsserted(
				() -> assertThat(MemberDetails.of(observer.cluster().member("late").orElseThrow()).supportsChannels())
					.as("supportsChannels")
					.isTrue(),
				5);
		late.channel.close();
		awaitAsserted(
				() -> assertThat(MemberDetails.of(observer.cluster().member("late").orElseThrow()).supportsChannels())
					.as("supportsChannels")
					.isFalse(),
				5);
		assertThat(observer.changesOf("late")).containsExactly(MemberChange.JOINED);
		assertThat(late.member.changesOf("late")).containsExactly(MemberChange.JOINED);
		late.cluster.replaceTags(Map.of("zone", "b"));
		awaitAsserted(() -> assertThat(observer.changesOf("late")).contains(MemberChange.UPDATED), 5);
	}

	@Test
	void aClosedChannelDoesNotParticipateAndClosingTheLastOneRemovesTheTag() {
		form(3);
		StateChannel closed = this.nodes.get(1).channel;
		closed.close();
		closed.close();
		awaitAsserted(() -> assertThat(
				MemberDetails.of(this.nodes.get(0).cluster.member("n1").orElseThrow()).supportsChannels())
			.as("supportsChannels")
			.isFalse(), 5);
		this.nodes.get(0).add("hello");
		run(60);
		assertThat(this.nodes.get(1).words).isEmpty();
		assertThat(this.nodes.get(2).words).containsExactly("hello");
		Node again = this.nodes.get(1);
		again.open();
		awaitAsserted(() -> assertAllHave("hello"), 5);
	}

	@Test
	void aChannelCannotBeOpenedTwiceOrFlushedBeforeStartup() {
		form(1);
		assertThatIllegalStateException().isThrownBy(() -> this.nodes.get(0).open())
			.withMessage("Channel 'words' is already open");
		InternalCluster fresh = InternalCluster.create(ClusterConfig.of(MemberlistConfig.lan("fresh")),
				InternalSimulation.of(this.world.simulation()).transportFactory());
		assertThat(Channels.of(fresh).open(StateChannelConfig.of("words"), new Node.Words()).flush())
			.isCompletedExceptionally();
		assertThatIllegalStateException()
			.isThrownBy(() -> Channels.of(fresh).open(StateChannelConfig.of("words"), new Node.Words()));
		assertThatIllegalStateException().isThrownBy(fresh::runtime);
		assertThatIllegalArgumentException().isThrownBy(() -> StateChannelConfig.of("two words"));
	}

	@Test
	void theTagMustFitIntoTheMetadata() {
		Node full = new Node("full", false);
		full.cluster.replaceTags(Map.of("t", "x".repeat(505)));
		run(1);
		assertThatIllegalArgumentException().isThrownBy(full::open).withMessageContaining("512");
		full.cluster.replaceTags(Map.of("t", "x"));
		full.open();
		assertThat(full.cluster.replaceTags(Map.of("t", "x".repeat(505)))).isCompletedExceptionally();
	}

	@Test
	@Tag("ci")
	void forgedMessagesChangeNothingAndAreNotAnswered() {
		form(3);
		Node stranger = new Node("stranger", false);
		stranger.join(this.nodes.get(0));
		awaitAsserted(() -> assertThat(this.nodes.get(0).cluster.allMembers()).hasSize(4), 20);
		SimulatedMember victim = this.nodes.get(0).member;
		byte[] hash = new byte[ChannelMessage.HASH_BYTES];
		for (ChannelMessage forged : List.of(new ChannelMessage.Summary("words", "stranger", 1, hash),
				new ChannelMessage.Summary("words", "nobody", 1, hash),
				new ChannelMessage.Digest("words", "n1", 7, new byte[0]),
				new ChannelMessage.Difference("words", "n1", 7, false, new byte[0], bytes("evil")),
				new ChannelMessage.Difference("words", "n1", 7, true, new byte[0], bytes("evil")),
				new ChannelMessage.Summary("other", "n1", 1, hash))) {
			forge(victim, ChannelMessage.encode(forged).body());
		}
		forge(victim, new byte[] { 9 });
		run(60);
		assertThat(this.nodes).allMatch((node) -> node.words.isEmpty());
		assertThat(this.nodes.get(0).channel.metrics().count(Counter.REFUSED)).isEqualTo(3);
		assertThat(InternalMemberlist.of(victim.memberlist()).metrics().drops(GossipDrop.CHANNEL_MESSAGE_INVALID))
			.isOne();
	}

	@Test
	@Tag("ci")
	void forgedMessagesDoNotKeepAChangeFromReachingAllMembers() {
		form(3);
		String channel = this.nodes.get(0).channel.name();
		List<byte[]> messages = Stream
			.of(new ChannelMessage.Summary(channel, "n1", 5, new byte[16]),
					new ChannelMessage.Digest(channel, "n1", 5, bytes("forged")),
					new ChannelMessage.Difference(channel, "n1", 5, false, bytes("forged"), bytes("forged")))
			.map((message) -> ChannelMessage.encode(message).body())
			.toList();
		Random random = new Random(1);
		for (int i = 0; i < 500; i++) {

			Node to = this.nodes.get(random.nextInt(3));
			forge(to.member, Variations.of(messages.get(random.nextInt(messages.size())), random));
			if (i % 50 == 0) {
				this.nodes.get(1).add("real" + i);
				run(1);
			}
		}
		for (int i = 0; i < 500; i += 50) {
			String word = "real" + i;
			awaitAsserted(() -> assertAllHave(word), 200);
		}
	}

	@Test
	void aMessageOfAnotherVersionIsRefused() {
		assertThatExceptionOfType(WireException.class).isThrownBy(() -> ChannelMessage.decode(new byte[] { 2 }));
	}

	private void assertAllHave(String word) {
		this.nodes.forEach((node) -> assertThat(node.words).as(node.cluster.name()).contains(word));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("ci")
	@Verifies("bound-channel-responses")
	void theResponsesToAReplayedRequestAreLimitedWhileTheyWaitToBeSent(boolean onLink) {
		this.settings = (config) -> config
			.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(4 << 20)));
		form(2);
		Node target = this.nodes.get(0);
		target.withDigest = onLink;
		target.digestPadding = " ".repeat(onLink ? 100_000 : 0);
		MemberlistMetrics metrics = InternalMemberlist.of(target.cluster.memberlist()).metrics();
		byte[] recorded = ChannelMessage
			.encode(onLink
					? new ChannelMessage.Request(target.channel.name(), "n1", 7, false,
							ChannelMessage.Request.NO_PREVIOUS)
					: new ChannelMessage.Summary(target.channel.name(), "n1", 7, new byte[0]))
			.body();
		for (int round = 0; round < 2; round++) {
			long before = metrics.drops(TransportDrop.BYTE_BUDGET);
			this.nodes.get(1).member.faults().pause();
			for (int i = 0; i < 120; i++) {
				forge(target.member, recorded);
			}
			// A fifth of the budget holds about 100 streams, or eight large responses.
			// Those first fill the link, which fails once, and then the streams.
			long accepted = 120 - (metrics.drops(TransportDrop.BYTE_BUDGET) - before);
			assertThat(accepted).isBetween(onLink ? 16L : 95L, onLink ? 32L : 105L);
			this.nodes.get(1).member.faults().resume();
			run(30);
		}
	}

	@Test
	void aLoneMemberDoesNotWaitForAMemberThatHasLeft() {
		long idle = new StateChannelTests().eventsAfterTheOtherHasLeft(false);
		assertThat(eventsAfterTheOtherHasLeft(true)).isBetween(idle - 20, idle + 20);
	}

	/** Returns how much happens within a minute. */
	private long eventsAfterTheOtherHasLeft(boolean asked) {
		form(2);
		this.nodes.get(1).cluster.leave();
		if (asked) {
			this.nodes.get(0).channel.exchangeSoon("n1");
		}
		run(10);
		long before = this.world.simulation().eventCount();
		run(60);
		return this.world.simulation().eventCount() - before;
	}

	@Test
	@Tag("ci")
	void aStateOnTheEventLoopCanCloseItsChannelWhenAMemberChanges() {
		form(1);
		Node first = this.nodes.get(0);
		ReplicatedState state = mock(ReplicatedState.class);
		StateChannel channel = Channels.of(first.cluster).open(StateChannelConfig.of("closing").withEventLoop(), state);
		run(1);
		willAnswer((call) -> {
			channel.close();
			return null;
		}).given(state).memberChanged(any(), anyBoolean());
		new Node("added", true).join(first);
		run(1);
		assertThat(first.cluster.isActive()).isTrue();
	}

	private void form(int count) {
		for (int i = 0; i < count; i++) {
			Node node = new Node("n" + i, true);
			this.nodes.add(node);
			if (i > 0) {
				node.join(this.nodes.get(0));
			}
		}
		awaitAsserted(() -> this.nodes.forEach((node) -> {
			assertThat(node.cluster.allMembers().size()).isEqualTo(count);
			node.cluster.allMembers()
				.forEach((member) -> assertThat(MemberDetails.of(member).supportsChannels()).as("supportsChannels")
					.isTrue());
		}), 30);
		run(5);
	}

	private void forge(SimulatedMember to, byte[] body) {
		byte[] frame = MessageCodec.encodeStream(new ExtensionMessage(ExtensionMessage.Kind.CHANNEL, body));
		Transport intruder = Intruder.bind(this.world);
		intruder.runtime()
			.execute(() -> intruder.exchange(to.address(), frame, Duration.ofSeconds(1),
					mock(Transport.ExchangeCallback.class, CALLS_REAL_METHODS)));
		this.world.advance(Duration.ofMillis(20));
	}

	private long count(int node, Counter counter) {
		return this.nodes.get(node).channel.metrics().count(counter);
	}

	private void run(int seconds) {
		this.world.advance(Duration.ofSeconds(seconds));
	}

	private void awaitAsserted(Runnable assertion, int seconds) {
		this.world.awaitAsserted(assertion, Duration.ofSeconds(seconds));
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	private final class Node implements ReplicatedState {

		private final SimulatedMember member;

		private final TreeSet<String> words = new TreeSet<>();

		private final InternalCluster cluster;

		private StateChannel channel;

		private boolean withDigest;

		private String digestPadding = "";

		private boolean throwing;

		private boolean calledOnLoop;

		private Node(String name, boolean open) {
			this.member = StateChannelTests.this.world.start(name, StateChannelTests.this.settings);
			this.cluster = InternalCluster.of(this.member.cluster());
			if (open) {
				open();
			}
		}

		private void open() {
			this.channel = Channels.of(this.cluster).open(StateChannelTests.this.channelConfig, this);
		}

		private void join(Node other) {
			this.member.join(other.member);
		}

		private void add(String word) {
			this.words.add(word);
			this.channel.broadcast(bytes(word));
		}

		@Override
		public void merge(byte[] change) {
			called();
			Stream.of(new String(change, StandardCharsets.UTF_8).split("\n"))
				.filter((word) -> !word.isEmpty())
				.forEach(this.words::add);
		}

		@Override
		public byte[] snapshot() {
			called();
			return bytes(String.join("\n", this.words));
		}

		@Override
		public byte[] digest() {
			return bytes(this.withDigest ? this.words.hashCode() + this.digestPadding : "");
		}

		private void called() {
			NodeRuntime runtime = this.cluster.runtime();
			this.calledOnLoop |= runtime.inEventLoop();
			if (this.throwing) {
				throw new IllegalStateException("broken");
			}
		}

		/** Words that nobody shares. */
		private static final class Words implements ReplicatedState {

			@Override
			public void merge(byte[] change) {
			}

			@Override
			public byte[] snapshot() {
				return new byte[0];
			}

		}

	}

}
