package io.membership.channel.internal.state;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Who passes a state on to a new member, and what that costs, in virtual time. */
class CatchUpTests {

	private static final Duration SHORT = Duration.ofSeconds(2);

	private static final Duration LONG = Duration.ofMinutes(1);

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(119).start();

	private UnaryOperator<StateChannelConfig> settings = UnaryOperator.identity();

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aMemberWhoseFirstCatchUpFailedDoesNotPassOnWhatLittleItHas(boolean writes) {
		Node holder = holder();
		holder.broken = true;
		Node older = new Node("older", holder);
		if (writes) {
			older.add("announced at startup");
		}
		CompletableFuture<Boolean> first = older.channel.catchUp(SHORT);
		Node younger = new Node("younger", holder);
		CompletableFuture<Boolean> second = younger.channel.catchUp(Duration.ofSeconds(20));
		for (int i = 0; writes && i < 15; i++) {
			run(1);
			(i % 2 == 0 ? holder : older).add("recent" + i);
		}
		run(21);
		assertThat(first).isCompletedExceptionally();
		assertThat(second).isCompletedExceptionally();
	}

	@Test
	void aMemberWhoseFirstCatchUpFailedDeclinesWhenTheStateIsGoneUntilItHasANewOne() {
		Node holder = holder();
		holder.broken = true;
		Node failed = new Node("failed", holder);
		timeOut(failed);
		holder.member.stop();
		run(100);
		Node second = new Node("second", failed);
		assertThat(this.world.await(second.channel.catchUp(LONG))).isFalse();
		second.add("new");
		run(1);
		second.member.stop();
		assertThat(caughtUp("third", failed).words).containsExactly("new");
	}

	@Test
	void aMemberWhoseFirstCatchUpFailedPassesTheStateOnOnceItHasArrived() {
		Node holder = holder();
		holder.broken = true;
		Node failed = new Node("failed", holder);
		timeOut(failed);
		holder.broken = false;
		run(35);
		holder.member.stop();
		assertThat(caughtUp("joiner", failed).words).contains("old");
	}

	@Test
	void aSecondCallAfterATimeoutHasItsOwnTimeout() {
		Node holder = holder();
		holder.broken = true;
		Node failed = new Node("failed", holder);
		timeOut(failed);
		CompletableFuture<Boolean> again = failed.channel.catchUp(LONG);
		run(30);
		assertThat(again).isNotDone();
		holder.broken = false;
		assertThat(this.world.await(again)).isTrue();
	}

	@Test
	void aSecondCallAsksTheMembersAgainThatDeclinedTheFirst() {
		this.settings = (config) -> config.withExchangeInterval(Duration.ZERO);
		Node holder = holder();
		holder.broken = true;
		Node older = new Node("older", holder);
		CompletableFuture<Boolean> first = older.channel.catchUp(Duration.ofSeconds(5));
		Node younger = new Node("younger", holder);
		Channels.of(younger.member.cluster()).open(StateChannelConfig.of("other"), younger);
		younger.channel.close();
		run(10);
		assertThat(first).isCompletedExceptionally();
		fetchUnnoticed(younger, holder, older);
		assertThat(this.world.await(older.channel.catchUp(Duration.ofSeconds(5)))).isTrue();
		assertThat(older.words).contains("old");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void membersThatHaveOnlyOpenedTheChannelDoNotPassOnAnEmptyCopy(boolean onEventLoop) {
		this.settings = (config) -> onEventLoop ? config.withEventLoop() : config;
		Node holder = holder();
		holder.broken = true;
		Node first = new Node("first", holder);
		new Node("second", holder);
		Node third = new Node("third", first);
		CompletableFuture<Boolean> result = third.channel.catchUp(LONG);
		run(10);
		assertThat(result).isNotDone();
		holder.broken = false;
		assertThat(this.world.await(result)).isTrue();
		assertThat(third.words).contains("old");
	}

	@Test
	void aPreloadedStateIsPassedOnWithoutAnyCallOrChange() {
		Node founder = new Node("founder", null);
		founder.words.add("loaded");
		assertThat(caughtUp("joiner", founder).words).containsExactly("loaded");
	}

	@Test
	void aLateFirstCallStillLearnsWhetherTheClusterHadAState() {
		Node founder = new Node("founder", null);
		Node joiner = new Node("joiner", founder);
		run(5);
		assertThat(this.world.await(founder.channel.catchUp(LONG))).isFalse();
		assertThat(this.world.await(founder.channel.catchUp(LONG))).isTrue();
		founder.member.stop();
		assertThat(this.world.await(joiner.channel.catchUp(LONG))).isTrue();
		assertThat(this.world.await(joiner.channel.catchUp(LONG))).isFalse();
	}

	@Test
	void anOlderMemberWithoutTheStateWaitsForOneThatRefreshesItsCopy() {
		Node older = new Node("older", null);
		Channels.of(older.member.cluster()).open(StateChannelConfig.of("other"), older);
		older.channel.close();
		Node holder = new Node("holder", older);
		run(1);
		holder.words.add("old");
		older.member.pause(Duration.ofMillis(200));
		holder.channel.catchUp(LONG);
		older.open();
		assertThat(this.world.await(older.channel.catchUp(LONG))).isTrue();
		assertThat(older.words).contains("old");
	}

	@Test
	void aCallDoesNotTimeOutWhileTheMemberSearchesForItsCluster() {
		Node seed = holder();
		seed.member.pause(Duration.ofSeconds(4));
		Node joiner = new Node(this.world.start("joiner", (config) -> config.withMemberlist(
				(gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(List.of(seed.member.joinAddress()))))));
		assertThat(this.world.await(joiner.channel.catchUp(SHORT))).isTrue();
		assertThat(joiner.words).contains("old");
	}

	/** A lone member with jobs only writes, and first catches up when a peer appears. */
	@ParameterizedTest
	@ValueSource(strings = { "caught up", "wrote alone", "exchanged" })
	void aMemberThatHasTheStatePassesItOnAfterItsOwnCatchUpTimedOut(String history) {
		Node founder = holder();
		Node other = history.equals("exchanged") ? new Node("other", founder) : caughtUp("other", founder);
		run(5);
		Node tested = history.equals("wrote alone") ? founder : other;
		Node broken = caughtUp("broken", tested);
		broken.broken = true;
		run(1);
		((tested == founder) ? other : founder).member.stop();
		timeOut(tested);
		assertThat(caughtUp("joiner", tested).words).contains("old");
	}

	@Test
	void aMemberThatHasTheStateDoesNotDeclineWhileItFetchesFurtherPages() {
		Node older = new Node("older", null);
		Channels.of(older.member.cluster()).open(StateChannelConfig.of("other"), older);
		older.channel.close();
		Node holder = new Node("holder", older);
		assertThat(this.world.await(holder.channel.catchUp(LONG))).isFalse();
		holder.add("old");
		Node source = caughtUp("source", holder);
		run(10);
		List.of(older, holder, source).forEach((node) -> node.withDigest = true);
		source.words.add("x".repeat(ReplicatedState.PAGE_BYTES));
		holder.onMerge = () -> source.member.pause(Duration.ofSeconds(4));
		holder.channel.exchangeSoon("source");
		this.world.awaitAsserted(() -> assertThat(holder.words.size()).isEqualTo(2), LONG);
		older.open();
		assertThat(this.world.await(older.channel.catchUp(SHORT))).isTrue();
	}

	/** Members with jobs that were cut off together would otherwise repeat runs. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void membersThatAreBothWaitingForTheStateDoNotAnswerEachOther(boolean caughtUpBefore) {
		Node holder = holder();
		List<Node> waiting = Stream.of("a", "b").map((name) -> {
			Node node = caughtUpBefore ? caughtUp(name, holder) : new Node(name, null);
			node.add("own");
			return node;
		}).toList();
		run(10);
		waiting.forEach((node) -> this.world.await(node.member.join(holder.member)));
		holder.member.faults().stickBlocking(Duration.ofSeconds(2));
		holder.words.add("missed");
		List<CompletableFuture<Boolean>> complete = waiting.stream()
			.map((node) -> node.channel.catchUp(LONG).thenApply((merged) -> node.words.contains("missed")))
			.toList();
		complete.forEach((result) -> assertThat(this.world.await(result)).isTrue());
	}

	@Test
	void aTransferThatKeepsFailingInTheBackgroundIsRepeatedTwiceAMinute() {
		this.settings = (config) -> config.withExchangeInterval(Duration.ZERO);
		Node holder = holder();
		holder.words.add("x".repeat(2000));
		this.settings = (config) -> new StateChannelConfig(config.name(), Duration.ZERO, 1000, false);
		timeOut(new Node("small", holder));
		holder.snapshots = 0;
		run(120);
		assertThat(holder.snapshots).isBetween(3, 5);
	}

	@Test
	void membersThatHaveFailedToCatchUpDoNotDelayANewOneWhenTheStateIsGone() {
		Node holder = holder();
		holder.broken = true;
		holder.withDigest = true;
		for (int i = 0; i < 10; i++) {
			new Node("failed" + i, holder).channel.catchUp(SHORT);
		}
		run(10);
		holder.channel.close();
		assertThat(this.world.await(new Node("new", holder).channel.catchUp(Duration.ofSeconds(10)))).isFalse();
	}

	@Test
	void aMemberThatWaitsForItsStateTakesNoSnapshotForAnotherExchange() {
		Node holder = holder();
		Node joiner = new Node("joiner", holder);
		holder.member.pause(Duration.ofSeconds(3));
		joiner.channel.catchUp(LONG);
		run(1);
		joiner.snapshots = 0;
		ChannelMessage summary = new ChannelMessage.Summary("words", "holder", 1, new byte[ChannelMessage.HASH_BYTES]);
		Channel channel = ((DefaultStateChannel) joiner.channel).current();
		channel.runOnEventLoop(() -> channel.receive(summary, 0));
		run(1);
		assertThat(joiner.snapshots).isZero();
	}

	@Test
	void changesThatAreMerelyInTransitCauseNoExchange() {
		this.settings = (config) -> config.withExchangeInterval(Duration.ZERO);
		Node holder = holder();
		List<Node> nodes = List.of(holder, caughtUp("second", holder));
		run(10);
		this.world.simulation().network().latency(Duration.ofMillis(20), Duration.ofMillis(20));
		long before = exchanges(nodes);
		for (int i = 0; i < 2000; i++) {
			holder.add("word");
			this.world.advance(Duration.ofMillis(10));
		}
		assertThat(exchanges(nodes)).isEqualTo(before);
	}

	@Test
	void aMemberThatHasDeclinedIsAskedAgainWhenTheOneWithTheStateLeaves() {
		Node holder = holder();
		holder.broken = true;
		Node older = new Node("older", holder);
		CompletableFuture<Boolean> result = older.channel.catchUp(LONG);
		Node younger = new Node("younger", holder);
		Channels.of(younger.member.cluster()).open(StateChannelConfig.of("other"), younger);
		younger.channel.close();
		run(5);
		fetchUnnoticed(younger, holder, older);
		holder.member.stop();
		assertThat(this.world.await(result)).isTrue();
		assertThat(older.words).contains("old");
	}

	@Test
	void aCatchUpTakesOneSnapshotOnEachSideHoweverOftenItAsks() {
		this.settings = (config) -> config.withExchangeInterval(Duration.ZERO);
		Node holder = holder();
		Node joiner = new Node("joiner", holder);
		run(40);
		joiner.words.add("own");
		holder.words.add("new");
		holder.snapshots = 0;
		joiner.snapshots = 0;
		holder.member.pause(Duration.ofMillis(400));
		assertThat(this.world.await(joiner.channel.catchUp(LONG))).isTrue();
		assertThat(List.of(holder.snapshots, joiner.snapshots)).containsExactly(1, 1);
	}

	@Test
	void aMemberDoesNotAskAgainWhileItsOwnStateIsMerging() {
		Node holder = holder();
		Node joiner = new Node("joiner", holder);
		joiner.onMerge = () -> {
			joiner.onMerge = () -> {
			};
			joiner.member.faults().stickBlocking(Duration.ofSeconds(10));
		};
		CompletableFuture<Boolean> result = joiner.channel.catchUp(LONG);
		run(1);
		long sent = joiner.channel.metrics().bytesSent();
		run(8);
		assertThat(result).isNotDone();
		assertThat(joiner.channel.metrics().bytesSent()).isEqualTo(sent);
		assertThat(this.world.await(result)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void writesDuringMergesCauseNoFollowUpExchanges(boolean withDigest) {
		Node holder = holder();
		List<Node> nodes = List.of(holder, caughtUp("second", holder), caughtUp("third", holder));
		run(10);
		for (Node node : nodes) {
			node.withDigest = withDigest;
			node.onRead = () -> node.add(node.member.name() + node.words.size());
		}
		long before = exchanges(nodes);
		run(60);
		assertThat(exchanges(nodes) - before).as("at most four periodic ones for each member").isBetween(3L, 12L);
	}

	@Test
	void aStateAboveTheLimitOfTheReceiverIsLoggedThere() {
		Node holder = holder();
		holder.words.add("x".repeat(2000));
		this.settings = (config) -> new StateChannelConfig(config.name(), config.exchangeInterval(), 1000, false);
		try (RecordedLog log = new RecordedLog("io.membership.channel", Level.WARN)) {
			timeOut(new Node("small", holder));
			run(20);
			assertThat(log.messages()).singleElement().asString().contains("StateChannelConfig.maxStateBytes");
		}
		this.settings = UnaryOperator.identity();
		caughtUp("raised", holder);
	}

	/** Lets a member fetch the state from a broken holder while another is paused. */
	private void fetchUnnoticed(Node node, Node holder, Node paused) {
		paused.member.pause(Duration.ofMillis(100));
		holder.broken = false;
		node.open();
		this.world.advance(Duration.ofMillis(90));
		assertThat(node.words).contains("old");
		holder.broken = true;
	}

	private static long exchanges(List<Node> nodes) {
		return nodes.stream().mapToLong((node) -> node.channel.metrics().count(Counter.EXCHANGES)).sum();
	}

	private Node holder() {
		Node holder = new Node("holder", null);
		holder.add("old");
		// A recent change would still be replayed to a new member.
		run(10);
		return holder;
	}

	private Node caughtUp(String name, Node seed) {
		Node node = new Node(name, seed);
		assertThat(this.world.await(node.channel.catchUp(LONG))).as("%s has caught up", name).isTrue();
		return node;
	}

	private void timeOut(Node node) {
		CompletableFuture<Boolean> result = node.channel.catchUp(SHORT);
		run(3);
		assertThat(result).isCompletedExceptionally();
	}

	private void run(int seconds) {
		this.world.advance(Duration.ofSeconds(seconds));
	}

	/** Like an application, joins first and then opens its channel. */
	private final class Node implements ReplicatedState {

		private final Set<String> words = new TreeSet<>();

		private final SimulatedMember member;

		private StateChannel channel;

		private boolean broken;

		private boolean withDigest;

		private int snapshots;

		private Runnable onRead = () -> {
		};

		private Runnable onMerge = () -> {
		};

		Node(String name, Node seed) {
			SimulatedCluster world = CatchUpTests.this.world;
			world.advance(Duration.ofMillis(10));
			this.member = world.start(name);
			if (seed != null) {
				world.await(this.member.join(seed.member));
			}
			open();
		}

		Node(SimulatedMember member) {
			this.member = member;
			open();
		}

		void open() {
			this.channel = Channels.of(this.member.cluster())
				.open(CatchUpTests.this.settings.apply(StateChannelConfig.of("words")), this);
		}

		void add(String word) {
			this.words.add(word);
			this.channel.broadcast(word.getBytes(StandardCharsets.UTF_8));
		}

		@Override
		public List<byte[]> split(byte[] difference) {
			return List.of(new byte[0], difference);
		}

		@Override
		public void merge(byte[] change) {
			this.onMerge.run();
			new String(change, StandardCharsets.UTF_8).lines().forEach(this.words::add);
		}

		@Override
		public byte[] snapshot() {
			byte[] snapshot = String.join("\n", readWords()).getBytes(StandardCharsets.UTF_8);
			this.snapshots++;
			return snapshot;
		}

		@Override
		public byte[] digest() {
			return (this.withDigest ? String.valueOf(readWords().hashCode()) : "").getBytes(StandardCharsets.UTF_8);
		}

		private Set<String> readWords() {
			if (this.broken) {
				throw new IllegalStateException("broken");
			}
			this.onRead.run();
			return this.words;
		}

	}

}
