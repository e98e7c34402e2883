package io.membership.channel.internal.map;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.membership.channel.ReplicatedMap;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** How values and tombstones share the limit of a member's maps. */
class MapMemoryTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	/** Long keys fill the limit with few writes. */
	private static final String PADDING = "x".repeat(1990);

	/** About the number of such keys that fit. */
	private static final int CAPACITY = (int) (MapNode.LIMIT / (160 + 3 * 2000));

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(3).start();

	private final MapNode a = new MapNode(this.world, "a", null);

	private final MapNode b = new MapNode(this.world, "b", this.a);

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("maps-full")
	void keysThatComeAndGoNeverFillAMapAndItsCopiesAgree(boolean expiring) {
		for (int i = 0; i < 3 * CAPACITY; i++) {
			MapNode writer = (i % 2 == 0) ? this.a : this.b;
			if (expiring) {
				writer.map.put(key("k", i), "v", SECOND);
			}
			else {
				writer.map.put(key("k", i), "v");
				writer.map.remove(key("k", i));
			}
			this.world.advance(Duration.ofMillis(50));
		}
		this.world.advance(MINUTE);
		MapNode newcomer = new MapNode(this.world, "c", this.a);
		assertThat(newcomer.map.asMap()).isEmpty();
		assertThat(newcomer.status().bytes()).isBetween(MapNode.LIMIT / 2, MapNode.LIMIT);
		assertQuiet(this.a, this.b, newcomer);
	}

	@Test
	void aMemberWithMoreRoomDropsTheSameTombstones() {
		MapNode large = new MapNode(this.world, "large", this.a, 4 * MapNode.LIMIT);
		for (int i = 0; i < 2 * CAPACITY; i++) {
			large.map.remove(key("k", i));
			this.world.advance(Duration.ofMillis(10));
		}
		assertThat(large.status().bytes()).isLessThan(MapNode.LIMIT + 10_000);
		assertQuiet(this.a, this.b, large);
	}

	@Test
	void roomIsMadeWithoutWaitingForATimer() {
		churn(this.a, "k", 3 * CAPACITY);
		assertThat(this.a.status().bytes()).isLessThan(MapNode.LIMIT + 10_000);
		IntStream.range(0, CAPACITY - 1).forEach((i) -> this.a.map.put(key("live", i), "v"));
		assertThat(this.a.status().bytes()).isLessThan(MapNode.LIMIT * 2 + 10_000);
		// An exchange just before the minute ends spares them for five more seconds.
		this.world.advance(MINUTE.plusSeconds(6));
		this.a.map.put(key("live", 0), "v");
		assertThat(this.a.status().bytes()).isLessThan(MapNode.LIMIT * 5 / 4 + 10_000);
		assertThatIllegalStateException().isThrownBy(() -> fill(this.a, "more", 5)).withMessageContaining("is full");
	}

	@Test
	void aMapWithRoomKeepsAllTombstones() {
		isolateWith("removed");
		this.a.map.remove("removed");
		churn(this.a, "k", CAPACITY - 5);
		heal();
		assertThat(List.of(this.a.map.asMap(), this.b.map.asMap())).containsOnly(Map.of());
	}

	@Test
	@Verifies("maps-removal")
	void aFullMapKeepsItsNewestTombstonesAndAMapWithFewKeepsAll() {
		ReplicatedMap<String> flags = this.a.maps.create("flags", String.class);
		ReplicatedMap<String> otherFlags = this.b.maps.create("flags", String.class);
		flags.put("flag", "on");
		isolateWith("early", "late");
		assertThat(otherFlags.get("flag")).isEqualTo("on");
		flags.remove("flag");
		this.a.map.remove("early");
		churn(this.a, "k", 2 * CAPACITY);
		this.a.map.remove("late");
		churn(this.a, "l", CAPACITY * 2 / 3);
		heal();
		assertThat(List.of(flags.asMap(), otherFlags.asMap())).containsOnly(Map.of());
		// That the early one returns is the stated limit.
		assertThat(List.of(this.a.map.asMap(), this.b.map.asMap())).containsOnly(Map.of("early", "v"));
		assertQuiet(this.a, this.b);
	}

	@Test
	void replacingAFullMapDuringAShortPauseBringsNoKeyBack() {
		String value = "x".repeat(100);
		int count = 4000;
		for (int i = 0; i < count; i++) {
			this.a.map.put("old-" + i, value);
		}
		this.world.advance(Duration.ofSeconds(10));
		this.b.member.pause(Duration.ofSeconds(4));
		for (int i = 0; i < count; i++) {
			this.a.map.remove("old-" + i);
			this.a.map.put("new-" + i, value);
			this.world.advance(Duration.ofNanos(800_000));
		}
		this.world.advance(Duration.ofMinutes(2));
		assertThat(this.a.map.asMap().size()).isEqualTo(count);
		assertThat(this.b.map.asMap().size()).isEqualTo(count);
	}

	@Test
	void collectedTombstonesStopCountingAgainstTheLimit() {
		churn(this.a, "old", CAPACITY - 5);
		this.world.advance(MapNode.RETENTION.plus(MINUTE));
		assertThat(this.a.status().bytes()).isZero();
		churn(this.a, "new", CAPACITY - 5);
		assertThat(this.a.status().bytes()).as("all new tombstones").isGreaterThan(MapNode.LIMIT * 9 / 10);
	}

	@Test
	@Verifies("maps-full")
	void aFullMapAcceptsAValueThatReplacesOneOfTheSameSize() {
		assertThatIllegalStateException().isThrownBy(() -> fill(this.a, "k", 2 * CAPACITY));
		this.a.map.put(key("k", 0), "w");
		assertThat(this.a.map.get(key("k", 0))).isEqualTo("w");
	}

	@Test
	void aMapWhoseCreationFailsReturnsItsMemory() {
		ReplicatedMap<String> large = this.a.maps.create("large", String.class);
		IntStream.range(0, CAPACITY - 5).forEach((i) -> large.put(key("k", i), "v"));
		this.b.maps.blockOnCreate(() -> {
			this.world.await("the entries", () -> this.b.maps.status("large").entries() == CAPACITY - 5, MINUTE);
			throw new IllegalStateException("failed");
		});
		assertThatIllegalStateException().isThrownBy(() -> this.b.maps.create("large", String.class))
			.withMessage("failed");
		fill(this.b, "k", CAPACITY - 5);
		assertThat(this.b.map.asMap()).hasSize(CAPACITY - 5);
	}

	@Test
	void valuesBehindTheHorizonAreKeptAndStillExpire() {
		this.a.map.put("lasting", "v");
		this.a.map.put("expiring", "v", MINUTE);
		churn(this.a, "k", 2 * CAPACITY);
		MapNode newcomer = new MapNode(this.world, "c", this.a);
		assertThat(newcomer.map.asMap()).containsOnlyKeys("lasting", "expiring");
		this.world.advance(MINUTE.multipliedBy(3));
		assertThat(newcomer.map.asMap()).containsOnlyKeys("lasting");
		assertQuiet(this.a, this.b, newcomer);
	}

	@Test
	void aLateCopyDoesNotBringBackAValueThatHasExpiredBehindTheHorizon() {
		this.a.map.put("expiring", "v", MINUTE);
		byte[] lateCopy = this.a.state().snapshot();
		churn(this.a, "k", 2 * CAPACITY);
		this.world.advance(MINUTE.plus(SECOND));
		this.a.state().merge(lateCopy);
		assertThat(this.a.map.asMap()).isEmpty();
	}

	@Test
	void aLoaderFillsAMapThatHasAHorizonButRemovalsStillWin() {
		ReplicatedMap<String> map = this.a.maps.create("loaded", String.class,
				() -> Map.of("kept", "db", "removed", "db"));
		IntStream.range(0, 2 * CAPACITY).forEach((i) -> map.remove(key("k", i)));
		map.remove("removed");
		this.world.advance(MINUTE);
		ReplicatedMap<String> copy = this.b.maps.create("loaded", String.class);
		this.world.advance(MINUTE);
		assertThat(List.of(map.asMap(), copy.asMap())).containsOnly(Map.of("kept", "db"));
	}

	@Test
	void noApplicationSeesOrChangesTheHorizon() {
		churn(this.a, "k", 2 * CAPACITY);
		this.world.advance(SECOND);
		byte[] digest = this.a.state().digest();
		this.a.map.remove(MapTable.HORIZON_KEY);
		assertThatIllegalArgumentException().isThrownBy(() -> this.a.map.put(MapTable.HORIZON_KEY, "v"));
		assertThat(this.a.state().digest()).isEqualTo(digest);
		assertThat(this.b.map.asMap().keySet()).isEmpty();
		assertThat(this.b.events).isEmpty();
	}

	@Test
	void aClockThatWasAheadLeavesNoHorizonInTheFuture() {
		this.a.member.faults().stepWallClock(Duration.ofDays(365));
		churn(this.a, "k", 2 * CAPACITY);
		this.world.advance(MINUTE);
		assertThat(this.b.status().bytes()).isLessThan(MapNode.LIMIT + 10_000);
		this.a.member.faults().stepWallClock(Duration.ofDays(-365));
		for (MapNode node : List.of(this.a, this.b)) {
			node.map.put(node.member.name(), "v");
			assertThat(node.state().table().get(node.member.name()).timestamp() >> 16)
				.isLessThan(node.wallClock().plus(MINUTE).toEpochMilli());
		}
	}

	@Test
	@Tag("ci")
	void copiesConvergeAfterConcurrentImportsAndANewcomerStarts() {
		// The smallest limit leaves no room to receive a full page.
		int scale = 3;
		List<MapNode> nodes = new ArrayList<>();
		List.of("x", "y", "z")
			.forEach((name) -> nodes
				.add(new MapNode(this.world, name, nodes.isEmpty() ? null : nodes.getFirst(), scale * MapNode.LIMIT)));
		nodes.forEach((node) -> fill(node, node.member.name(), scale * CAPACITY));
		this.world.advance(MINUTE.multipliedBy(2));
		nodes.add(new MapNode(this.world, "newcomer", nodes.getFirst(), scale * MapNode.LIMIT));
		assertThat(nodes).extracting((node) -> node.map.asMap().size()).containsOnly(3 * scale * CAPACITY);
		assertQuiet(nodes.toArray(MapNode[]::new));
	}

	@ParameterizedTest
	@CsvSource({ "105, 4", "7, 2" })
	void peersGetFourTimesTheLimitUnlessTinyEntriesWouldExhaustTheHeap(int size, int factor) {
		MapMemory memory = new MapMemory(128 << 20);
		memory.setLimit(16 << 20);
		MapEntry entry = new MapEntry("k", 1, 0, MapEntry.NEVER, size, null, "v");
		while (memory.fits(entry.weight(), false)) {
			memory.account(entry, 1);
		}
		assertThat(Math.round(memory.valueBytes() / (double) memory.limit())).isEqualTo(factor);
	}

	private void isolateWith(String... keys) {
		List.of(keys).forEach((key) -> this.a.map.put(key, "v"));
		this.world.advance(MINUTE);
		this.world.partition(this.b.member);
		this.world.advance(MINUTE.multipliedBy(2));
	}

	private void heal() {
		this.world.advance(MINUTE);
		this.world.heal();
		this.world.advance(MINUTE.multipliedBy(3));
	}

	private void assertQuiet(MapNode... nodes) {
		this.world.advance(MINUTE);
		assertThat(nodes).allSatisfy((node) -> assertThat(node.state().digest()).isEqualTo(nodes[0].state().digest()));
		long before = nodes[0].bytesSent();
		this.world.advance(MINUTE);
		assertThat(nodes[0].bytesSent() - before).isLessThan(1000);
	}

	private static void churn(MapNode node, String prefix, int count) {
		IntStream.range(0, count).forEach((i) -> node.map.remove(key(prefix, i)));
	}

	private static void fill(MapNode node, String prefix, int count) {
		IntStream.range(0, count).forEach((i) -> node.map.put(key(prefix, i), "v"));
	}

	private static String key(String prefix, int number) {
		return "%-5s%4d".formatted(prefix, number) + PADDING;
	}

}
