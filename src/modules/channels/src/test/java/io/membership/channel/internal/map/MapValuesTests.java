package io.membership.channel.internal.map;

import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.internal.map.MapNode.Count;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.testing.Verifies;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Values that a member cannot decode, or that its garbage collector has taken. */
class MapValuesTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(3).start();

	private final MapNode writer = new MapNode(this.world, "writer", null);

	private final MapNode reader = new MapNode(this.world, "reader", this.writer);

	private final ReplicatedMap<String> text = this.writer.maps.create("typed", String.class);

	private final ReplicatedMap<Count> counts = this.reader.maps.create("typed", Count.class);

	@BeforeEach
	void fetch() {
		this.world.advance(Duration.ofMinutes(1));
	}

	@Test
	@Verifies("maps-undecodable")
	void onlyAskingForAnUndecodableValueThrows() {
		write("bad", "one");
		Map<String, Count> view = this.counts.asMap();
		Iterator<Count> values = view.values().iterator();
		assertThat(values.hasNext()).isTrue();
		Map.Entry<String, Count> entry = view.entrySet().iterator().next();
		assertThat(entry.getKey()).isEqualTo("bad");
		write("good", "1");
		List<ThrowingCallable> reads = List.of(() -> this.counts.get("bad"), () -> view.getOrDefault("bad", null),
				entry::getValue, values::next);
		reads.forEach((read) -> assertThatIllegalStateException().isThrownBy(read)
			.withMessageContainingAll("key 'bad'", "map 'typed'"));
		assertThat(this.counts.get("good")).isEqualTo(new Count(1));
		assertThat(view.keySet()).containsOnly("good", "bad").hasSize(2);
		assertThat(view.containsKey("bad") && view.containsValue(new Count(1))).isTrue();
		assertThat(view.containsValue(new Count(2))).isFalse();
		assertThat(view.equals(Map.of("good", new Count(1), "bad", new Count(1)))).isFalse();
		assertThat(view.hashCode()).isEqualTo(view.hashCode());
		assertThat(List.of(view, view.entrySet(), view.values(), entry))
			.allSatisfy((part) -> assertThat(part.toString()).contains("<undecodable>"));
	}

	@Test
	void aViewWithoutUndecodableValuesIsAnOrdinaryMap() {
		write("k", "1");
		Map<String, Count> view = this.counts.asMap();
		Map<String, Count> expected = Map.of("k", new Count(1));
		assertThat(view.equals(expected) && expected.equals(view)).isTrue();
		assertThat(view).hasSameHashCodeAs(expected).hasToString("{k=1}");
		assertThat(view.values()).hasToString("[1]");
	}

	@Test
	void listenersSeeOnlyTheValuesThatTheyCanRead() {
		List.of("1", "two", "three", "4", "five").forEach((value) -> write("k", value));
		write("never", "readable");
		this.text.remove("k");
		this.text.remove("never");
		write("e", "1");
		this.text.put("e", "two", SECOND);
		this.world.advance(SECOND.multipliedBy(2));
		assertThat(this.reader.events).containsExactly("ADDED k null>1", "UPDATED k 1>4", "REMOVED k 4>null",
				"ADDED e null>1", "EXPIRED e 1>null");
	}

	@Test
	void aNewcomerStartsAndItsWritesRepairUndecodableValues() {
		write("put", "one");
		write("removed", "two");
		MapNode newcomer = new MapNode(this.world, "newcomer", this.writer);
		ReplicatedMap<Count> map = newcomer.maps.create("typed", Count.class);
		this.world.await("the map", () -> newcomer.maps.status("typed").caughtUp(), Duration.ofMinutes(1));
		assertThat(map.asMap().size()).isEqualTo(2);
		map.put("put", new Count(1));
		map.remove("removed");
		this.world.advance(SECOND);
		assertThat(List.of(map.asMap(), this.counts.asMap())).containsOnly(Map.of("put", new Count(1)));
	}

	@Test
	void aCollectedValueIsDecodedAgainOnceAndEventsStillHaveIt() {
		// Small maps hold their objects strongly.
		this.reader.map.put("ballast", "x".repeat(60_000));
		write("k", "1");
		int decoded = this.reader.decodeCount.get();
		this.counts.get("k");
		assertThat(this.reader.decodeCount).hasValue(decoded);
		collect("k");
		assertThat(this.counts.get("k")).isEqualTo(new Count(1)).isSameAs(this.counts.get("k"));
		assertThat(this.reader.decodeCount).hasValue(decoded + 1);
		collect("k");
		this.counts.put("k", new Count(2));
		collect("k");
		this.world.advance(SECOND);
		assertThat(this.reader.events).last().isEqualTo("UPDATED k 1>2");
	}

	private void write(String key, String value) {
		this.text.put(key, value);
		this.world.advance(SECOND);
	}

	private void collect(String key) {
		MapEntry entry = MapNode.stateOf(this.counts).table().get(key);
		((SoftReference<?>) ReflectionTestUtils.getField(entry, "held")).clear();
	}

}
