package io.membership.channel.internal.state;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

import ch.qos.logback.classic.Level;
import io.membership.channel.ChannelMetrics;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.InternalChannels;
import io.membership.internal.spi.ArrivalException;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What remains of a state when members stop and start, in virtual time. */
class HandoverTests {

	private static final StateChannelConfig CONFIG = StateChannelConfig.of("words");

	private static final StateChannelConfig SMALL = new StateChannelConfig("words", Duration.ZERO, 1000, false);

	private static final String LARGE = "x".repeat(1_100_000);

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(7).start();

	private final Node first = new Node("first", null, CONFIG);

	@Test
	void aDeferredChangeSurvivesACrashRightAfterTheFlush() {
		Node second = joined("second", CONFIG);
		this.first.add(LARGE);
		this.world.await(this.first.channel.flush().thenRun(() -> assertThat(second.words).hasSize(1)));
		this.first.member.crash();
		assertThat(second.words).hasSize(1);
	}

	@Test
	void aWriterThatOutrunsTheEventLoopDefersItsChanges() {
		Node second = joined("second", CONFIG);
		byte[] change = new byte[64 * 1024];
		Arrays.fill(change, (byte) 'x');
		// No virtual time passes, so the event loop takes none of these 16 MiB.
		for (int i = 0; i < 256; i++) {
			this.first.channel.broadcast(change);
		}
		this.first.add("last");
		this.world.await(this.first.channel.flush());
		assertThat(second.words.contains("last")).isTrue();
		assertThat(this.first.channel.metrics().count(ChannelMetrics.Counter.DEFERRED)).isGreaterThan(100);
	}

	@Test
	void aFlushHandsOverEveryPage() {
		Node second = joined("second", CONFIG);
		List.of(this.first, second).forEach((node) -> node.paged = true);
		List.of("a", "b", "c").forEach((letter) -> this.first.add(letter.repeat(ReplicatedState.PAGE_BYTES)));
		this.world.await(this.first.channel.flush().thenRun(() -> assertThat(second.words.size()).isEqualTo(3)));
	}

	@Test
	void aFlushFailsAndTheStopIsLoggedIfNoMemberTakesADeferredChange() {
		joined("small", SMALL);
		this.first.add(LARGE);
		assertThatThrownBy(() -> this.world.await(this.first.channel.flush()))
			.hasCauseInstanceOf(TimeoutException.class)
			.hasMessageContaining("membership.leave.timeout");
		try (RecordedLog log = new RecordedLog(Channel.class.getName(), Level.WARN)) {
			this.first.member.stop();
			assertThat(log.messages()).singleElement().asString().contains("changes may be lost");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aFlushWaitsUntilThisMemberHasFoundItsCluster(boolean large) {
		this.world.advance(Duration.ofSeconds(1));
		this.first.member.faults().pause(Duration.ofSeconds(3));
		Node second = new Node("second", this.first, CONFIG);
		second.add(large ? LARGE : "small");
		this.world.await(second.channel.flush());
		assertThat(this.first.words.size()).isOne();
	}

	@Test
	void aStopIsLoggedIfAChangeEndsWithAMemberThatIsStillSearching() {
		this.first.member.faults().pause();
		Node second = new Node("second", this.first, CONFIG);
		second.add("small");
		try (RecordedLog log = new RecordedLog(Channel.class.getName(), Level.INFO)) {
			second.member.stop();
			assertThat(log.messages()).singleElement().asString().contains("its state ends with this one");
		}
	}

	@Test
	void aLoneMemberFlushesAndStopsWithoutAWarning() {
		try (RecordedLog log = new RecordedLog("io.membership.channel", Level.WARN)) {
			this.first.add(LARGE);
			this.world.await(this.first.channel.flush());
			this.first.add(LARGE + "y");
			this.first.member.stop();
			assertThat(log.messages()).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("delivery-state")
	void aGracefulStopHandsOverWhatOnlyThisMemberHas(boolean broadcast) {
		Node second = joined("second", CONFIG);
		this.first.words.add(LARGE);
		if (broadcast) {
			this.first.add(LARGE);
		}
		try (RecordedLog log = new RecordedLog("io.membership.channel", Level.WARN)) {
			this.first.member.stop();
			assertThat(log.messages()).isEmpty();
		}
		assertThat(second.words).hasSize(1);
	}

	@Test
	void aGracefulStopWaitsForAMemberThatIsStillFetching() {
		Node second = joined("second", StateChannelConfig.of("other"));
		this.first.words.add("old");
		second.member.faults().stickBlocking(Duration.ofSeconds(3));
		Channels.of(second.member.cluster()).open(CONFIG, second);
		this.world.advance(Duration.ofMillis(500));
		this.first.member.stop();
		assertThat(second.words).containsExactly("old");
	}

	@Test
	void aChannelSurvivesARestartAndFetchesAgain() throws Exception {
		Node second = joined("second", CONFIG);
		restart(second, () -> {
			this.first.add("missed");
			second.add("while stopped");
			assertThat(second.channel.flush()).isCompletedExceptionally();
		});
		assertThat(second.words).contains("missed");
		second.add("later");
		this.world.await(second.channel.flush());
		this.world.advance(Duration.ofMillis(10));
		assertThat(this.first.words).containsExactly("later", "missed", "while stopped");
	}

	@Test
	void aChannelOfAnEarlierRunIsReplacedOnce() throws Exception {
		Node second = joined("second", CONFIG);
		StateChannel earlier = second.channel;
		restart(second, () -> this.first.add("missed"));
		StateChannel later = Channels.of(second.member.cluster()).open(CONFIG, second);
		earlier.close();
		assertThat(this.world.await(later.catchUp(Duration.ofSeconds(5)))).isTrue();
		assertThatIllegalStateException().isThrownBy(() -> Channels.of(second.member.cluster()).open(CONFIG, second));
	}

	@Test
	void aStateThatCannotBeFetchedFailsTheWaitAndNamesTheSetting() {
		this.first.words.add("x".repeat(2000));
		CompletableFuture<?> fetched = new Node("small", this.first, SMALL).whenFetched();
		this.world.advance(Duration.ofSeconds(59));
		assertThat(fetched).isNotDone();
		assertThatThrownBy(() -> this.world.await(fetched)).hasCauseInstanceOf(ArrivalException.class)
			.hasMessageContaining("larger than 1000 bytes, raise StateChannelConfig.maxStateBytes");
	}

	private void restart(Node node, Runnable whileStopped) throws Exception {
		this.world.await(node.member.cluster().leave());
		this.world.await(node.member.cluster().shutdown());
		whileStopped.run();
		this.world.advance(Duration.ofSeconds(10));
		node.member.cluster().start();
		this.world.await(node.whenFetched());
	}

	private Node joined(String name, StateChannelConfig config) {
		Node node = new Node(name, this.first, config);
		this.world.await(node.whenFetched());
		this.world.advance(Duration.ofSeconds(10));
		return node;
	}

	private final class Node implements ReplicatedState {

		private final Set<String> words = new TreeSet<>();

		private final SimulatedMember member;

		private final StateChannel channel;

		/** Whether the digest lists first letters, and a difference is one word. */
		private boolean paged;

		Node(String name, Node seed, StateChannelConfig settings) {
			HandoverTests.this.world.advance(Duration.ofMillis(10));
			List<String> seeds = (seed != null) ? List.of(seed.member.joinAddress()) : List.of();
			this.member = HandoverTests.this.world.start(name,
					(config) -> config.withMemberlist((gossip) -> gossip.withSeeds((all) -> all.withAddresses(seeds))));
			this.channel = Channels.of(this.member.cluster()).open(settings, this);
		}

		CompletableFuture<?> whenFetched() {
			return InternalChannels.of(Channels.of(this.member.cluster())).whenFetched();
		}

		void add(String word) {
			this.words.add(word);
			this.channel.broadcast(bytes(word));
		}

		@Override
		public void merge(byte[] change) {
			new String(change, StandardCharsets.UTF_8).lines().forEach(this.words::add);
		}

		@Override
		public byte[] snapshot() {
			return bytes(String.join("\n", this.words));
		}

		@Override
		public byte[] digest() {
			return bytes(this.paged
					? this.words.stream().map((word) -> word.substring(0, 1)).collect(Collectors.joining("", "#", ""))
					: "");
		}

		@Override
		public byte[] difference(byte[] remoteDigest) {
			return !this.paged ? snapshot()
					: bytes(this.words.stream()
						.filter((word) -> Arrays.binarySearch(remoteDigest, (byte) word.charAt(0)) < 0)
						.findFirst()
						.orElse(""));
		}

		private static byte[] bytes(String text) {
			return text.getBytes(StandardCharsets.UTF_8);
		}

	}

}
