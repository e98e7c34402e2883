package io.membership.channel.internal.map;

import java.lang.reflect.Type;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedState;
import io.membership.channel.internal.ChannelStatus;
import io.membership.channel.internal.InternalChannels;
import io.membership.internal.spi.ArrivalException;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.PayloadCodec;
import io.membership.spring.internal.spi.PayloadConverter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Transfers a map of several pages under steady writes, or to a member without room. */
class MapPagingTests {

	private static final Duration LATENCY = Duration.ofMillis(50);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final long MEMORY = 128 << 20;

	private static final int VALUE_BYTES = 60_000;

	/** The keys of three and a half pages. */
	private static final List<String> KEYS = keys(7 * ReplicatedState.PAGE_BYTES / 2 / VALUE_BYTES);

	private SimulatedCluster world = SimulatedCluster.of(0).seed(3).start();

	private final Map<String, String> database = new HashMap<>();

	@BeforeEach
	void delayMessages() {
		this.world.simulation().network().conditions(LinkConditions.GOOD.withLatency(LATENCY, LATENCY));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void aCatchUpEndsWithTheWholeMapUnderSteadyWrites(int members) {
		Node source = new Node("source", null, MEMORY).fetch();
		source.fill(KEYS, "a");
		IntStream.range(1, members).forEach((i) -> new Node("other-" + i, source, MEMORY).fetch());
		source.keepWriting();
		Node newcomer = new Node("newcomer", source, MEMORY).fetch();
		assertThat(newcomer.count("a")).isEqualTo(KEYS.size());
	}

	@Test
	@Tag("ci")
	void aRestartedMemberHasAllNewValuesWhenItsCatchUpEndsUnderSteadyWrites() throws Exception {
		Node source = new Node("source", null, MEMORY).fetch();
		source.fill(KEYS, "a");
		Node restarted = new Node("restarted", source, MEMORY).fetch();
		restarted.member.stop();
		source.fill(KEYS, "b");
		source.keepWriting();
		this.world.advance(MINUTE);
		restarted.member.cluster().start();
		assertThat(restarted.fetch().count("b")).isEqualTo(KEYS.size());
	}

	@Test
	@Tag("ci")
	void aPartitionIsRepairedUnderSteadyWrites() {
		Node oldest = new Node("oldest", null, MEMORY).fetch();
		oldest.fill(KEYS, "a");
		Node other = new Node("other", oldest, MEMORY).fetch();
		Node writer = new Node("writer", oldest, MEMORY).fetch();
		overwriteInIsolation(writer);
		writer.keepWriting();
		this.world.heal();
		this.world.await("the repair", () -> oldest.count("b") == KEYS.size() && other.count("b") == KEYS.size(),
				MINUTE.multipliedBy(2));
		assertThat(writer.count("b")).isEqualTo(KEYS.size());
	}

	@Test
	@Tag("ci")
	void aHandoverEndsUnderSteadyWrites() {
		Node leaver = new Node("leaver", null, MEMORY).fetch();
		leaver.fill(KEYS, "a");
		Node other = new Node("other", leaver, MEMORY).fetch();
		leaver.keepWriting();
		this.world.advance(Duration.ofSeconds(1));
		// The burst fills the send queue, which makes the flush hand over.
		List.of("c", "d", "b").forEach((letter) -> leaver.fill(KEYS, letter));
		this.world.await(leaver.map.flush());
		assertThat(other.count("b")).isEqualTo(KEYS.size());
	}

	@ParameterizedTest
	@ValueSource(ints = { 190, 300 })
	@Tag("ci")
	void aNewcomerWithoutRoomIsRefusedImmediatelyAndDoesNotCountAsCaughtUp(int entries) {
		Node source = new Node("source", null, MEMORY).fetch();
		source.fill(keys(entries), "a");
		Node newcomer = new Node("newcomer", source, 16 << 20);
		CompletableFuture<?> fetched = newcomer.channels().whenFetched();
		this.world.await("the refusal", fetched::isDone, Duration.ofSeconds(10));
		assertThat(fetched).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.havingRootCause()
			.isInstanceOf(ArrivalException.class)
			.withMessageContainingAll("map.map.", "larger than this member can hold", "membership.limits.memory");
		this.world.advance(MINUTE);
		assertThat(newcomer.maps.status("map").caughtUp()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(ints = { 190, 300 })
	@Tag("ci")
	void aMemberWithoutRoomDoesNotConfirmAHandover(int entries) {
		Node leaver = new Node("leaver", null, MEMORY).fetch();
		new Node("small", leaver, 16 << 20).fetch();
		List.of("a", "b").forEach((letter) -> leaver.fill(keys(entries), letter));
		CompletableFuture<?> flushed = leaver.map.flush();
		this.world.await("the flush", flushed::isDone, MINUTE);
		assertThat(flushed).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.havingRootCause()
			.withMessageContainingAll("'small' has no room", "membership.limits.memory");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theLoaderRunsIfTheOnlySourceCrashesBetweenPages(boolean steadyWrites) {
		Node source = new Node("source", null, MEMORY).fetch();
		source.fill(KEYS, "a");
		this.world.await(source.maps.load());
		this.world.advance(MINUTE);
		if (steadyWrites) {
			source.keepWriting();
		}
		KEYS.forEach((key) -> this.database.put(key, "a"));
		Node newcomer = new Node("newcomer", source, MEMORY);
		this.world.await("a page", () -> newcomer.count("a") > 0, MINUTE);
		source.member.crash();
		assertThat(newcomer.count("a")).isLessThan(KEYS.size());
		this.world.await(newcomer.fetch().maps.load());
		assertThat(newcomer.count("a")).isEqualTo(KEYS.size());
	}

	@Test
	void aFlushOutlastsItsTimeoutWhileItsPagesAreConfirmed() {
		Node writer = new Node("writer", null, MEMORY).fetch();
		Node other = new Node("other", writer, MEMORY).fetch();
		this.world.advance(MINUTE);
		// Opens the links, which would count against the timeout of the first page.
		writer.map.put("small", "v");
		this.world.await(writer.map.flush());
		// Each of the four pages takes three or four round trips.
		Duration timeout = LATENCY.multipliedBy(2 * 8);
		writer.channels().setLeaveTimeout(timeout);
		List.of("c", "d", "b").forEach((letter) -> writer.fill(KEYS, letter));
		Duration before = this.world.now();
		this.world.await(writer.map.flush());
		assertThat(other.count("b")).isEqualTo(KEYS.size());
		assertThat(this.world.now().minus(before)).isGreaterThan(timeout);
	}

	/**
	 * With the first seed, the request for the last page is lost and repeated. With the
	 * second, it is delayed and reaches the new process.
	 */
	@ParameterizedTest
	@ValueSource(longs = { 3, 0x3C6EF372FE94F82DL })
	void aHandoverStartsAgainIfItsReceiverRestartsBetweenPages(long seed) {
		this.world = SimulatedCluster.of(0).seed(seed).start();
		delayMessages();
		Node other = new Node("other", null, MEMORY).fetch();
		Node leaver = new Node("leaver", other, MEMORY).fetch();
		leaver.channels().setLeaveTimeout(MINUTE);
		this.world.advance(MINUTE);
		List.of("c", "d", "b").forEach((letter) -> leaver.fill(KEYS, letter));
		CompletableFuture<?> flushed = leaver.map.flush();
		// With more pages left, the new process would fetch the skipped ones in time.
		this.world.await("three pages", () -> other.count("b") > KEYS.size() * 3 / 4, MINUTE);
		// Lets the confirmation of the third page arrive.
		this.world.advance(Duration.ofMillis(120));
		other.member.crash();
		other.member.start();
		Node restarted = new Node(other.member);
		this.world.await(flushed);
		assertThat(restarted.count("b")).isEqualTo(KEYS.size());
	}

	@Test
	void aHandoverStartsAgainIfItsReceiverHasRestartedAndCaughtUpUnnoticed() {
		this.world = SimulatedCluster.of(0)
			.settings((config) -> config
				.withMemberlist((gossip) -> gossip.withProbe((probe) -> probe.withExitWatch(false))))
			.start();
		delayMessages();
		Node oldest = new Node("oldest", null, MEMORY).fetch();
		Node leaver = new Node("leaver", oldest, MEMORY).fetch();
		this.world.advance(Duration.ofSeconds(1));
		Node other = new Node("other", oldest, MEMORY).fetch();
		leaver.channels().setLeaveTimeout(MINUTE);
		this.world.advance(MINUTE);
		oldest.member.faults().pause();
		List.of("c", "d", "b").forEach((letter) -> leaver.fill(KEYS, letter));
		CompletableFuture<?> flushed = leaver.map.flush();
		this.world.await("three pages", () -> other.count("b") > KEYS.size() * 3 / 4, MINUTE);
		// Only the confirmation of the third page is slow, and arrives after the restart.
		Network network = this.world.simulation().network();
		InetSocketAddress address = leaver.member.address();
		Duration slow = Duration.ofSeconds(2);
		network.inbound(address, LinkConditions.GOOD.withLatency(slow, slow).withPacketsBlocked());
		this.world.advance(Duration.ofMillis(20));
		network.inbound(address, LinkConditions.GOOD.withPacketsBlocked());
		leaver.member.faults().pause();
		other.member.crash();
		oldest.member.faults().resume();
		other.member.start();
		Node restarted = new Node(other.member).fetch();
		leaver.member.faults().resume();
		int page = Math.ceilDiv(ReplicatedState.PAGE_BYTES, VALUE_BYTES);
		this.world.await("the short last page", () -> restarted.count("b") % page > 0, MINUTE);
		assertThat(restarted.count("b")).isEqualTo(KEYS.size());
		network.inbound(address, LinkConditions.GOOD);
		this.world.await(flushed);
	}

	@Test
	void aHandoverStartsAgainIfAnotherMemberTakesOverBetweenPages() {
		Node first = new Node("first", null, MEMORY).fetch();
		Node second = new Node("second", first, MEMORY).fetch();
		Node leaver = new Node("leaver", first, MEMORY).fetch();
		leaver.channels().setLeaveTimeout(MINUTE);
		this.world.advance(MINUTE);
		second.member.faults().pause();
		List.of("c", "d", "b").forEach((letter) -> leaver.fill(KEYS, letter));
		CompletableFuture<?> flushed = leaver.map.flush();
		this.world.await("two pages", () -> first.count("b") > KEYS.size() / 2, MINUTE);
		// Lets the confirmation of the second page arrive.
		this.world.advance(Duration.ofMillis(120));
		first.member.crash();
		second.member.faults().resume();
		this.world.await(flushed);
		assertThat(second.count("b")).isEqualTo(KEYS.size());
	}

	@Test
	void theLateConfirmationOfAFailedFlushDoesNotCountForTheNext() {
		Node writer = new Node("writer", null, MEMORY).fetch();
		Node other = new Node("other", writer, MEMORY).fetch();
		writer.channels().setLeaveTimeout(Duration.ofMillis(1500));
		this.world.advance(MINUTE);
		writer.map.put("small", "v");
		CompletableFuture<?> failed = writer.map.flush();
		long before = other.bytesSent();
		this.world.await("the digest", () -> other.bytesSent() > before, MINUTE);
		other.member.faults().stickBlocking(Duration.ofSeconds(2));
		this.world.await("the timeout", failed::isCompletedExceptionally, MINUTE);
		writer.channels().setLeaveTimeout(MINUTE);
		List.of("c", "d", "b").forEach((letter) -> writer.fill(KEYS, letter));
		this.world.await(writer.map.flush());
		assertThat(other.count("b")).isEqualTo(KEYS.size());
	}

	@Test
	void aFlushCoversAllPagesThatWereWrittenBeforeTheStart() throws Exception {
		Node other = new Node("other", null, MEMORY).fetch();
		Node writer = new Node("writer", other, MEMORY).fetch();
		writer.member.stop();
		writer.fill(KEYS, "b");
		this.world.advance(MINUTE);
		writer.member.cluster().start();
		this.world.await(writer.map.flush());
		assertThat(other.count("b")).isEqualTo(KEYS.size());
	}

	/** Waits until the others have given up on the member, and keep nothing for it. */
	private void overwriteInIsolation(Node node) {
		this.world.partition(node.member);
		this.world.advance(MINUTE.multipliedBy(2));
		node.fill(KEYS, "b");
		this.world.advance(MINUTE);
	}

	private SimulatedMember start(String name, Node seed, long memory) {
		List<String> seeds = (seed != null) ? List.of(seed.member.joinAddress()) : List.of();
		return this.world.start(name,
				(config) -> config.withMemberlist((gossip) -> gossip.withSeeds((all) -> all.withAddresses(seeds))
					.withLimits((limits) -> limits.withMemory(memory))));
	}

	private static List<String> keys(int count) {
		return IntStream.range(0, count).mapToObj((i) -> "key-" + i).toList();
	}

	private static int bucketOf(String key) {
		return Buckets.indexOf(MapEntry.hash(key));
	}

	private final class Node {

		private final SimulatedMember member;

		private final DefaultReplicatedMaps maps;

		private final ReplicatedMap<String> map;

		Node(String name, Node seed, long memory) {
			this(start(name, seed, memory));
		}

		Node(SimulatedMember member) {
			this.member = member;
			this.maps = new DefaultReplicatedMaps(this.member.cluster(), new PayloadConverter(new UnusedCodec()), "",
					Duration.ofHours(1), (event) -> {
					});
			this.map = this.maps.create("map", String.class, () -> MapPagingTests.this.database);
		}

		InternalChannels channels() {
			return InternalChannels.of(Channels.of(this.member.cluster()));
		}

		long bytesSent() {
			return channels().statuses().stream().mapToLong(ChannelStatus::bytesSent).sum();
		}

		Node fetch() {
			MapPagingTests.this.world.await(channels().whenFetched());
			return this;
		}

		void fill(List<String> keys, String letter) {
			String value = letter.repeat(VALUE_BYTES);
			keys.forEach((key) -> this.map.put(key, value));
		}

		int count(String letter) {
			return (int) KEYS.stream()
				.map(this.map::get)
				.filter((value) -> value != null && value.startsWith(letter))
				.count();
		}

		/** Always has a small write in transit for the bucket of each large value. */
		void keepWriting() {
			Map<Integer, String> keysByBucket = new HashMap<>();
			IntStream.range(0, 50_000)
				.mapToObj((i) -> "hot-" + i)
				.forEach((key) -> keysByBucket.put(bucketOf(key), key));
			keepWriting(KEYS.stream().map((key) -> keysByBucket.get(bucketOf(key))).toList());
		}

		private void keepWriting(List<String> keys) {
			keys.forEach((key) -> this.map.put(key, "hot"));
			InternalMemberlist.of(this.member.memberlist())
				.runtime()
				.schedule(LATENCY.toNanos(), () -> keepWriting(keys));
		}

	}

	/** Strings need no codec. */
	private static final class UnusedCodec implements PayloadCodec {

		@Override
		public byte[] encode(Object payload) {
			throw new UnsupportedOperationException();
		}

		@Override
		public Object decode(byte[] payload, Type type) {
			throw new UnsupportedOperationException();
		}

	}

}
