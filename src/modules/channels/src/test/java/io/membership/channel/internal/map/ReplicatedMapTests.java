package io.membership.channel.internal.map;

import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.membership.Subscription;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMapEvent;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.ChannelStatus;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.properties.MapsProperties;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.PayloadCodec;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.testing.ExpectedError;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.core.ResolvableType;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The replicated map, in virtual time. */
class ReplicatedMapTests {

	private static final Duration RETENTION = Duration.ofMinutes(10);

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final PayloadConverter NUMBERS = new PayloadConverter(new PayloadCodec() {

		@Override
		public byte[] encode(Object payload) {
			return payload.toString().getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public Object decode(byte[] payload, Type type) {
			return Integer.valueOf(new String(payload, StandardCharsets.UTF_8));
		}

	});

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(3).start();

	private long memory = 128 << 20;

	private Duration tombstoneTimeout = RETENTION;

	@Test
	@Verifies("maps-converge")
	void eachChangeIsReplicatedAndReportedInOrder() {
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		a.map.put("k", "1");
		a.map.put("k", "2");
		this.world.await(a.map.flush());
		this.world.advance(SECOND);
		assertThat(b.map.asMap()).isEqualTo(Map.of("k", "2"));
		b.map.remove("k");
		this.world.advance(SECOND);
		assertThat(a.map.get("k")).isNull();
		assertThat(a.events).containsExactly("ADDED k null>1 local", "UPDATED k 1>2 local", "REMOVED k 2>null");
		assertThat(b.events).containsExactly("ADDED k null>1", "UPDATED k 1>2", "REMOVED k 2>null local");
	}

	@Test
	@Verifies("maps-converge")
	void aLaterWriteWinsAlthoughItsClockIsBehind() {
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		b.member.faults().stepWallClock(Duration.ofDays(-1));
		a.map.put("k", "first");
		this.world.advance(SECOND);
		b.map.put("k", "second");
		this.world.advance(SECOND);
		assertThat(List.of(a.map.get("k"), b.map.get("k"))).containsOnly("second");
	}

	@Test
	@Verifies("maps-removal")
	void aTimeToLiveIgnoresClockSkewAndCountsFromTheWrite() {
		Node a = new Node("a", null);
		a.member.faults().stepWallClock(Duration.ofDays(1));
		a.map.put("k", "v", MINUTE);
		this.world.advance(Duration.ofSeconds(50));
		Node b = new Node("b", a);
		assertThat(b.map.get("k")).isEqualTo("v");
		this.world.advance(Duration.ofSeconds(11));
		assertThat(a.map.asMap()).isEmpty();
		assertThat(b.events).containsExactly("ADDED k null>v", "EXPIRED k v>null");
	}

	@ParameterizedTest
	@ValueSource(strings = { "partition", "pause", "restart" })
	@Verifies("maps-removal")
	void removedAndExpiredKeysDoNotReturnAndTheirTombstonesAreCollected(String fault) throws IOException {
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		a.map.put("removed", "v");
		a.map.put("expired", "v");
		this.world.advance(SECOND);
		switch (fault) {
			case "partition" -> this.world.partition(b.member);
			case "pause" -> b.member.faults().pause(MINUTE);
			default -> b.member.stop();
		}
		a.map.remove("removed");
		a.map.put("expired", "v", SECOND);
		this.world.advance(MINUTE);
		this.world.heal();
		if (fault.equals("restart")) {
			b.member.cluster().start();
		}
		this.world.advance(MINUTE.multipliedBy(2));
		assertThat(List.of(a, b)).allSatisfy((node) -> assertThat(node.map.asMap()).isEmpty());
		assertThat(a.events).last().isEqualTo("EXPIRED expired v>null");
		assertThat(b.status().bytes()).isPositive();
		this.world.advance(RETENTION);
		assertThat(List.of(a.status().bytes(), b.status().bytes())).containsOnly(0L);
	}

	@Test
	@Tag("ci")
	void aRepairSendsOnlyWhatDiffers() {
		Node a = new Node("a", null);
		IntStream.range(0, 30_000).forEach((i) -> a.map.put("key-" + i, "x".repeat(100)));
		Node b = new Node("b", a);
		assertThat(b.map.asMap().size()).isEqualTo(30_000);
		this.world.advance(MINUTE);
		long before = a.bytesSent();
		a.map.put("key-0", "one write");
		this.world.advance(SECOND);
		assertThat(a.bytesSent() - before).isLessThan(200);
		this.world.partition(b.member);
		this.world.advance(MINUTE);
		IntStream.range(0, 70).forEach((i) -> a.map.put("key-" + i, "changed"));
		this.world.advance(MINUTE);
		before = a.bytesSent() + b.bytesSent();
		this.world.heal();
		this.world.advance(MINUTE.multipliedBy(2));
		assertThat(b.map.asMap().equals(a.map.asMap())).isTrue();
		assertThat(a.bytesSent() + b.bytesSent() - before).isBetween(1000L, 500_000L);
	}

	@Test
	@Tag("ci")
	void aHundredThousandSmallEntriesFitTheBudgetOfAHeapOf512Megabytes() {
		Node a = new Node("a", null);
		IntStream.range(0, 100_000).forEach((i) -> a.map.put("key-" + i, "x".repeat(100)));
		assertThat(new Node("b", a).map.asMap().size()).isEqualTo(100_000);
	}

	@Test
	void aHandoverEndsAlthoughThePeerIsPagesAhead() {
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		StateChannelConfig config = StateChannelConfig.of("table").withExchangeInterval(Duration.ZERO);
		MapState behind = table();
		MapState ahead = table();
		StateChannel channel = Channels.of(a.member.cluster()).open(config, behind);
		Channels.of(b.member.cluster()).open(config, ahead);
		this.world.advance(MINUTE);
		for (int i = 0; i < 60; i++) {
			behind.merge(entry("key-" + i, 1, "x".repeat(60_000)));
			ahead.merge(entry("key-" + i, 2, "x".repeat(60_000)));
		}
		IntStream.range(0, 60).forEach((i) -> ahead.merge(entry("own-" + i, 1, "old")));
		IntStream.range(0, 60).forEach((i) -> behind.merge(entry("own-" + i, 2, "new")));
		// A deferred change makes the flush hand over.
		channel.broadcast(new byte[1_100_000]);
		this.world.await(channel.flush());
		assertThat(IntStream.range(0, 60).mapToObj((i) -> ahead.table().get("own-" + i).value())).containsOnly("new");
		assertThat(channel.metrics().bytesSent()).isLessThan(3L * ReplicatedState.PAGE_BYTES);
	}

	@Test
	@Verifies("maps-undecodable")
	void aValueThatOneMemberCannotDecodeIsPresentAndStillPassedOn() {
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		ReplicatedMap<String> text = a.maps.create("typed", String.class);
		ReplicatedMap<Integer> numbers = b.maps.create("typed", Integer.class);
		text.put("good", "1");
		text.put("bad", "one");
		this.world.advance(MINUTE);
		a.member.stop();
		assertThat(numbers.get("good")).isOne();
		assertThat(numbers.asMap().keySet()).containsOnly("good", "bad");
		assertThat(b.maps.status("typed").undecodable()).isOne();
		ReplicatedMap<String> later = new Node("c", b).maps.create("typed", String.class);
		this.world.advance(MINUTE);
		assertThat(later.asMap()).isEqualTo(Map.of("good", "1", "bad", "one"));
	}

	@Test
	void aValueIsCopiedAndMustBeReadable() {
		Node a = new Node("a", null);
		ReplicatedMap<byte[]> bytes = a.maps.create("bytes", byte[].class);
		byte[] value = { 1 };
		bytes.put("k", value);
		value[0] = 2;
		assertThat(bytes.get("k")).containsExactly(1);
		ReplicatedMap<Double> doubles = a.maps.create("doubles", Double.class);
		assertThatIllegalArgumentException().isThrownBy(() -> doubles.put("k", 1.5));
		assertThat(doubles.asMap()).isEmpty();
	}

	@Test
	@Verifies("maps-full")
	void aFullMapRefusesWritesButKeepsConcurrentOnesAndAllowsRemoval() {
		this.memory = 8 << 20;
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		this.world.partition(b.member);
		for (Node node : List.of(a, b)) {
			assertThatIllegalStateException()
				.isThrownBy(() -> IntStream.range(0, 1000)
					.forEach((i) -> node.map.put(node.member.name() + i, "x".repeat(1000) + "y".repeat(500))))
				.withMessageContaining("Map 'map' is full")
				.withMessageContaining("membership.limits.memory");
		}
		int each = a.map.asMap().size();
		this.world.heal();
		this.world.advance(MINUTE);
		a.map.remove("b0");
		a.map.remove("unknown");
		this.world.advance(SECOND);
		assertThat(List.of(a.map.asMap().size(), b.map.asMap().size())).containsOnly(2 * each - 1);
	}

	@Test
	void allMapsOfAMemberShareOneLimit() {
		this.memory = 8 << 20;
		Node a = new Node("a", null);
		ReplicatedMap<String> other = a.maps.create("other", String.class);
		String value = "x".repeat(60_000);
		assertThatIllegalStateException()
			.isThrownBy(() -> IntStream.range(0, 1000).forEach((i) -> a.map.put("key-" + i, value)));
		assertThatIllegalStateException().isThrownBy(() -> other.put("k", value))
			.withMessageContaining("Map 'other' is full");
		a.map.remove("key-0");
		other.put("k", value);
	}

	@Test
	void aMemberThatCannotHoldTheWritesAfterItsCatchUpStartsButIsNotCaughtUp() {
		this.memory = 128 << 20;
		Node a = new Node("a", null);
		this.memory = 16 << 20;
		Node b = new Node("b", a);
		String value = "x".repeat(10_000);
		IntStream.range(0, 1160).forEach((i) -> a.map.put("key-" + i, value));
		this.world.advance(MINUTE);
		assertThat(a.maps.load()).isCompleted();
		assertThat(b.maps.load()).isCompleted();
		assertThat(a.status().caughtUp()).isTrue();
		assertThat(b.status().caughtUp()).isFalse();
	}

	@Test
	void aTombstoneTimeoutWithoutAUnitOrOfZeroIsRejected() {
		Map.of("24", "has no unit", "3600", "has no unit", "0s", "less than 1s").forEach((value, cause) -> {
			MockEnvironment environment = new MockEnvironment().withProperty("membership.maps.tombstone-timeout",
					value);
			assertThatThrownBy(() -> MapsProperties.of(environment)).hasStackTraceContaining("maps.tombstone-timeout")
				.hasStackTraceContaining(cause);
		});
	}

	@Test
	@Verifies("maps-removal")
	void byDefaultARemovedKeyDoesNotReturnAfterItsHolderWasReaped() {
		this.tombstoneTimeout = MapsProperties.of(new MockEnvironment()).tombstoneTimeout();
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		a.map.put("removed", "v");
		this.world.advance(SECOND);
		this.world.partition(b.member);
		this.world.advance(MINUTE);
		a.map.remove("removed");
		a.map.put("kept", "v");
		this.world.advance(RETENTION.multipliedBy(2));
		this.world.heal();
		this.world.advance(MINUTE.multipliedBy(5));
		assertThat(List.of(a, b)).allSatisfy((node) -> assertThat(node.map.asMap()).containsOnlyKeys("kept"));
	}

	@Test
	@Verifies("maps-full")
	void entriesOfOtherMembersAreRefusedAtFourTimesTheLimit() {
		MapState table = table(1000);
		IntStream.range(0, 100).forEach((i) -> table.merge(entry("key-" + i, 1, "v")));
		assertThat(table.usedBytes()).isBetween(3801L, 4000L);
		assertThat(table.refusedCount()).isEqualTo(100 - table.table().size());
	}

	@Test
	void theStatusSeparatesValuesFromTombstonesAndRefusedFromUndecodableEntries() {
		Node a = new Node("a", null);
		a.map.put("kept", "1");
		long valueBytes = a.status().bytes();
		a.map.put("removed", "2");
		a.map.remove("removed");
		SimulatedMember peer = this.world.start("peer");
		this.world.await(peer.join(a.member));
		StateChannel channel = Channels.of(peer.cluster()).open(StateChannelConfig.of(a.status().channel()), table());
		this.world.advance(MINUTE);
		byte[] entry = entry("truncated", 1, "3");
		channel.broadcast(Arrays.copyOf(entry, entry.length - 1));
		this.world.advance(SECOND);
		assertThat(a.status().bytes()).isGreaterThan(valueBytes);
		assertThat(a.status())
			.extracting(MapStatus::entries, MapStatus::valueBytes, MapStatus::maxBytes, MapStatus::undecodable,
					MapStatus::refused)
			.containsExactly(1, valueBytes, this.memory / 2L, 0L, 1L);
	}

	@ParameterizedTest
	@ValueSource(longs = { -1, Long.MAX_VALUE, 1L << 60 })
	void anAbsurdTimestampCannotBlockAKey(long timestamp) {
		MapState table = table();
		MapState peer = table();
		table.merge(entry("k", timestamp, "absurd"));
		peer.merge(entry("k", timestamp, "absurd"));
		table.table().remove("k", 0);
		peer.merge(table.snapshot());
		assertThat(peer.table().get("k")).isNull();
		assertThat(peer.digest()).isEqualTo(table.digest());
	}

	@Test
	void onlyTheFirstMemberLoadsAndAnyWriteWinsOverItsEntries() {
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		ReplicatedMap<String> first = a.maps.create("loaded", String.class,
				() -> Map.of("kept", "db", "written", "db", "removed", "db"));
		first.put("written", "new");
		first.remove("removed");
		this.world.advance(MINUTE);
		ReplicatedMap<String> second = b.maps.create("loaded", String.class, () -> Map.of("again", "db"));
		this.world.advance(MINUTE);
		assertThat(second.asMap()).isEqualTo(Map.of("kept", "db", "written", "new"));
	}

	@Test
	void aTransferStartsAgainIfItsSourceFinishesLoadingBetweenPages() {
		MapState source = table();
		MapState newcomer = table();
		IntStream.range(0, 50).forEach((i) -> source.merge(entry("key-" + i, 0, "x".repeat(60_000))));
		byte[] page = source.difference(newcomer.digest());
		newcomer.merge(page);
		IntStream.range(0, 50).forEach((i) -> source.merge(entry("late-" + i, 0, "v")));
		source.markLoaded();
		newcomer.merge(source.difference(newcomer.withCursor(newcomer.digest(), newcomer.cursorAfter(page))));
		assertThat(newcomer.digest()).isEqualTo(source.digest());
	}

	@Test
	@Verifies("maps-converge")
	void loadersThatDisagreeConverge() {
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		this.world.partition(b.member);
		this.world.advance(MINUTE);
		ReplicatedMap<String> first = a.maps.create("loaded", String.class, () -> Map.of("k", "1"));
		ReplicatedMap<String> second = b.maps.create("loaded", String.class, () -> Map.of("k", "2"));
		this.world.advance(MINUTE);
		assertThat(first.get("k")).isNotEqualTo(second.get("k"));
		this.world.heal();
		this.world.advance(MINUTE.multipliedBy(2));
		assertThat(first.get("k")).isNotNull().isEqualTo(second.get("k"));
	}

	@Test
	void aBacklogOfEventsIsCoalescedAndEndsWithTheLastState() {
		List<ReplicatedMapEvent<?>> events = new ArrayList<>();
		DefaultReplicatedMaps maps = new DefaultReplicatedMaps(this.world.start("a").cluster(), NUMBERS, "", RETENTION,
				events::add);
		Subscription paused = maps.pauseEvents();
		ReplicatedMap<Integer> map = maps.create("map", Integer.class);
		IntStream.rangeClosed(1, 10_000).forEach((i) -> map.put("k", i));
		this.world.advance(SECOND);
		assertThat(events).isEmpty();
		paused.resume();
		this.world.advance(SECOND);
		assertThat(events.size()).isLessThan(5000);
		assertThat(events.get(0).oldValue()).isNull();
		assertThat(events.get(events.size() - 1).newValue()).isEqualTo(10_000);
	}

	@Test
	void creatingAMapAgainReturnsItAndAddsAMissingLoader() {
		Node a = new Node("a", null);
		assertThat(a.maps.create("map", String.class, () -> Map.of("k", "first"))).isSameAs(a.map);
		this.world.advance(SECOND);
		a.maps.create("map", String.class, () -> Map.of("other", "second"));
		this.world.advance(SECOND);
		assertThat(a.map.asMap()).isEqualTo(Map.of("k", "first"));
		assertThat(a.events).hasSize(1);
	}

	@Test
	@ExpectedError("The loader of map loaded has failed")
	void aLoaderThatHasFailedRunsAgainOnlyAfterARestart() throws IOException {
		Node a = new Node("a", null);
		AtomicInteger calls = new AtomicInteger();
		ReplicatedMap<String> map = a.maps.create("loaded", String.class, () -> {
			if (calls.incrementAndGet() == 1) {
				throw new IllegalStateException("no database");
			}
			return Map.of("k", "v");
		});
		this.world.advance(MINUTE);
		assertThat(calls).hasValue(1);
		a.member.stop();
		a.member.cluster().start();
		this.world.advance(MINUTE);
		assertThat(map.asMap()).isEqualTo(Map.of("k", "v"));
	}

	@Test
	void aWriteWhileStoppedDoesNotHoldBackThoseAfterTheRestart() throws IOException {
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		b.member.stop();
		b.map.put("stopped", "v");
		b.member.cluster().start();
		this.world.advance(MINUTE);
		b.map.put("restarted", "v");
		this.world.advance(Duration.ofMillis(100));
		assertThat(a.map.asMap()).containsOnlyKeys("stopped", "restarted");
	}

	@Test
	void aLoaderThatFindsNothingDoesNotRunAgainElsewhere() {
		Node a = new Node("a", null);
		Node b = new Node("b", a);
		a.maps.create("loaded", String.class, Map::of);
		this.world.advance(MINUTE);
		ReplicatedMap<String> second = b.maps.create("loaded", String.class, () -> Map.of("k", "v"));
		this.world.advance(MINUTE);
		assertThat(second.asMap()).isEmpty();
	}

	@Test
	@Tag("ci")
	void aMemberHas256MapsAndNoMore() {
		Node a = new Node("a", null);
		List<String> names = IntStream.range(1, 256).mapToObj((i) -> "map-" + i).toList();
		names.forEach((name) -> a.maps.create(name, String.class).put("fetched", name));
		Node b = new Node("b", a);
		names.forEach((name) -> b.maps.create(name, String.class));
		this.world.advance(Duration.ofSeconds(10));
		names.forEach((name) -> a.maps.create(name, String.class).put("sent", name));
		a.map.put("sent", "map");
		this.world.advance(SECOND);
		assertThat(b.map.get("sent")).isEqualTo("map");
		assertThat(names).allSatisfy((name) -> assertThat(b.maps.create(name, String.class).asMap())
			.isEqualTo(Map.of("fetched", name, "sent", name)));
		assertThatIllegalStateException().isThrownBy(() -> a.maps.create("extra", String.class))
			.withMessageContainingAll("'extra'", "256");
	}

	@Test
	void badInputGetsAClearError() {
		Node a = new Node("a", null);
		assertThatIllegalStateException().isThrownBy(() -> a.maps.create("map", Integer.class))
			.withMessageContainingAll("already exists", "java.lang.String", "java.lang.Integer");
		Map<String, Runnable> calls = Map.of("'a b'", () -> a.maps.create("a b", String.class),
				"ParameterizedTypeReference", () -> a.maps.create("raw", List.class), "A key of map 'map' must not be",
				() -> a.map.put(null, "v"), "A value of map", () -> a.map.put("k", null), "must be positive",
				() -> a.map.put("k", "v", Duration.ZERO), "limit of 65536 bytes",
				() -> a.map.put("k", "x".repeat(65_536)), "surrogate", () -> a.map.put("\ud800", "v"));
		calls.forEach((message, call) -> assertThatIllegalArgumentException().isThrownBy(call::run)
			.withMessageContaining(message));
		assertThatThrownBy(() -> a.map.asMap().clear()).isInstanceOf(UnsupportedOperationException.class);
	}

	private MapState table() {
		return table(this.memory);
	}

	private MapState table(long limit) {
		MapClock clock = new MapClock();
		InternalMemberlist member = InternalMemberlist
			.of((this.world.members().isEmpty() ? this.world.start("x") : this.world.members().get(0)).memberlist());
		clock.start(member.runtime());
		Consumer<ReplicatedMapEvent<String>> ignore = (event) -> {
		};
		MapMemory memory = new MapMemory(Long.MAX_VALUE);
		memory.setLimit(limit);
		MapValues values = new MapValues("table", new ValueCodec(NUMBERS, String.class), memory, clock);
		MapTable table = new MapTable("table", clock, RETENTION.toMillis(), memory,
				new MapEvents<>("table", ResolvableType.forClass(String.class), values, member, clock, ignore));
		memory.add(table);
		return new MapState(table, values, clock);
	}

	private static byte[] entry(String key, long timestamp, String value) {
		ByteWriter out = new ByteWriter().u8(0);
		new MapEntry(key, timestamp, 0, MapEntry.NEVER, 0, null, value).write(out, 0);
		return out.toByteArray();
	}

	private final class Node {

		private final List<String> events = new ArrayList<>();

		private final SimulatedMember member;

		private final DefaultReplicatedMaps maps;

		private final ReplicatedMap<String> map;

		Node(String name, Node seed) {
			SimulatedCluster world = ReplicatedMapTests.this.world;
			List<String> seeds = (seed != null) ? List.of(seed.member.joinAddress()) : List.of();
			this.member = world.start(name,
					(config) -> config.withMembers((members) -> members.withReconnectTimeout(RETENTION))
						.withMemberlist((gossip) -> gossip.withSeeds((all) -> all.withAddresses(seeds))
							.withLimits((limits) -> limits.withMemory(ReplicatedMapTests.this.memory))));
			this.maps = new DefaultReplicatedMaps(this.member.cluster(), NUMBERS, "",
					ReplicatedMapTests.this.tombstoneTimeout,
					(event) -> this.events.add(event.kind() + " " + event.key() + " " + event.oldValue() + ">"
							+ event.newValue() + (event.isLocal() ? " local" : "")));
			this.map = this.maps.create("map", String.class);
			world.await("the map", () -> status().caughtUp(), MINUTE);
			world.advance(SECOND);
		}

		MapStatus status() {
			return this.maps.status("map");
		}

		long bytesSent() {
			return InternalChannels.of(Channels.of(this.member.cluster()))
				.statuses()
				.stream()
				.mapToLong(ChannelStatus::bytesSent)
				.sum();
		}

	}

}
