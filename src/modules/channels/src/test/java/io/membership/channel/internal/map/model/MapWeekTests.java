package io.membership.channel.internal.map.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMapEvent;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.channel.internal.map.MapStatus;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.PayloadConverter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a token list and a map of flags for a week, with rollouts, pauses, partitions and
 * crashes. At full scale, that is 20 new tokens a second at a memory limit of 32 MB.
 * {@code -Dmap.scale} divides the rate and the maps' share of that limit, and
 * {@code -Dmap.start} sets the seed. Probes and gossip are slower than by default,
 * because they would take most of the time.
 */
@Tag("slow")
class MapWeekTests {

	private record Removal(long second, String key) {
	}

	private static final int SCALE = Integer.getInteger("map.scale", 50);

	private static final int DAYS = Integer.getInteger("map.days", 7);

	private static final long SEED = Long.getLong("map.start", 1);

	private static final long MEMORY_BYTES = 32L << 20;

	private static final long LIMIT_BYTES = MEMORY_BYTES / 2 / SCALE;

	private static final int MAX_LIFE_SECONDS = 600;

	private static final int MAX_PARTITION_SECONDS = 1200;

	private static final int HOUR = 3600;

	/** The writes of so many seconds are made together. */
	private static final int STEP_SECONDS = 5;

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final Random random = new Random(SEED);

	private final SimulatedCluster cluster = SimulatedCluster.of(0)
		.seed(SEED)
		.settings((config) -> config
			.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(MEMORY_BYTES))
				.withProbe((probe) -> probe.withInterval(Duration.ofSeconds(5)))
				.withGossip((rounds) -> rounds.withInterval(Duration.ofSeconds(1)))))
		.start();

	/** The instances that run and are not paused. */
	private final List<Instance> instances = new ArrayList<>();

	private final Queue<Removal> removals = new PriorityQueue<>(Comparator.comparingLong(Removal::second));

	/** The second at which each token ends, by its number. */
	private final List<Long> ends = new ArrayList<>();

	private final Map<String, String> flags = new HashMap<>();

	private final List<String> returned = new ArrayList<>();

	private int crashes;

	/** A removal on the other side of a partition of hours would not be remembered. */
	private boolean allExpire;

	@Test
	void aTokenListAndFlagsRunForAWeek() {
		IntStream.range(0, 3).forEach((i) -> start());
		List<Long> traffic = new ArrayList<>();
		for (int day = 0; day < DAYS; day++) {
			traffic.add(Replica.bytesSent(this.cluster, this::runDay));
		}
		assertThat(this.crashes).isGreaterThanOrEqualTo(DAYS);
		assertThat((double) Collections.max(traffic)).as("the most bytes a day, of %s", traffic)
			.isLessThan(1.25 * Collections.min(traffic));
		aRemovedFlagStaysAwayAfterAPartitionOfHours();
	}

	private void runDay() {
		for (int hour = 0; hour < 24; hour++) {
			long end = second() + HOUR;
			changeFlag();
			if (hour == 12) {
				rollOut();
			}
			else if (hour % 4 == 1) {
				partition((hour == 21) ? MAX_PARTITION_SECONDS : this.random.nextInt(MAX_PARTITION_SECONDS));
			}
			else if (hour % 4 == 2) {
				pause();
			}
			else if (hour % 4 == 3) {
				crashAfterFlush();
			}
			writeFor(end - second());
			check();
		}
	}

	private void aRemovedFlagStaysAwayAfterAPartitionOfHours() {
		this.allExpire = true;
		this.instances.getFirst().flags.put("retired", "on");
		writeFor(2 * MAX_LIFE_SECONDS);
		this.cluster.partition(this.instances.getLast().member);
		writeFor(60);
		this.instances.getFirst().flags.remove("retired");
		writeFor(3 * HOUR);
		this.cluster.heal();
		writeFor(600);
		this.instances.forEach((instance) -> assertThat(instance.flags.asMap()).isEqualTo(this.flags));
	}

	private void rollOut() {
		for (Instance old : List.copyOf(this.instances)) {
			start();
			writeFor(30);
			this.instances.remove(old);
			old.member.stop();
		}
	}

	private void partition(int seconds) {
		this.cluster.partition(pick().member);
		changeFlag();
		writeFor(seconds);
		this.cluster.heal();
	}

	private void pause() {
		Instance paused = pick();
		int seconds = 1 + this.random.nextInt(120);
		paused.member.pause(Duration.ofSeconds(seconds));
		this.instances.remove(paused);
		writeFor(seconds);
		this.instances.add(paused);
	}

	/** Half of the writers are cut off for a while, so that their flush may fail. */
	private void crashAfterFlush() {
		Instance writer = pick();
		if (this.random.nextBoolean()) {
			this.cluster.partition(writer.member);
			writeFor(this.random.nextInt(60));
		}
		String value = String.valueOf(second());
		writer.flags.put("flushed", value);
		this.flags.put("flushed", value);
		CompletableFuture<?> flushed = CompletableFuture.allOf(writer.flags.flush(), writer.tokens.flush());
		this.cluster.await("the flush", flushed::isDone, MINUTE);
		if (!flushed.isCompletedExceptionally()) {
			writer.member.crash();
			this.instances.remove(writer);
			this.crashes++;
			assertThat(this.instances).anyMatch((instance) -> value.equals(instance.flags.get("flushed")));
		}
		this.cluster.heal();
		if (!this.instances.contains(writer)) {
			start();
		}
	}

	private void changeFlag() {
		String key = "flag-" + this.random.nextInt(10);
		this.cluster.advance(Duration.ofSeconds(1));
		if (this.flags.remove(key) != null) {
			pick().flags.remove(key);
		}
		else {
			this.flags.put(key, "on");
			pick().flags.put(key, "on");
		}
	}

	/** A write that is refused throws. */
	private void writeFor(long seconds) {
		for (long end = second() + seconds; second() < end;) {
			Instance writer = pick();
			while (this.ends.size() < second() * 20 / SCALE) {
				addToken(writer);
			}
			while (!this.removals.isEmpty() && this.removals.peek().second() <= second()) {
				writer.tokens.remove(this.removals.remove().key());
			}
			this.cluster.advance(Duration.ofSeconds(STEP_SECONDS));
		}
	}

	private void addToken(Instance writer) {
		// As long as a UUID.
		String key = "0123456789abcdef0123456789a-" + (10_000_000 + this.ends.size());
		int life = 1 + this.random.nextInt(MAX_LIFE_SECONDS);
		this.ends.add(second() + life);
		if (this.allExpire || this.random.nextBoolean()) {
			writer.tokens.put(key, "revoked", Duration.ofSeconds(life));
		}
		else {
			writer.tokens.put(key, "revoked");
			this.removals.add(new Removal(second() + life, key));
		}
	}

	private void check() {
		assertThat(this.returned).as("the tokens that have returned").isEmpty();
		long live = this.ends.reversed()
			.stream()
			.limit(20L * MAX_LIFE_SECONDS / SCALE)
			.filter((end) -> end > second() + 1)
			.count();
		for (Instance instance : this.instances) {
			List<Long> held = instance.tokens.asMap()
				.keySet()
				.stream()
				.map((key) -> this.ends.get(numberOf(key)))
				.toList();
			assertThat(held).as("the ends of the tokens").allMatch((end) -> end >= second() - STEP_SECONDS);
			assertThat(held.stream().filter((end) -> end > second() + 1).count()).as("live tokens").isEqualTo(live);
			assertThat(instance.flags.asMap()).isEqualTo(this.flags);
			assertThat(instance.maps.statuses()).allMatch((status) -> status.caughtUp() && status.refused() == 0);
			assertThat(instance.maps.statuses().stream().mapToLong(MapStatus::bytes).sum())
				.isLessThan(LIMIT_BYTES + 1000);
		}
	}

	private void start() {
		Instance instance = new Instance(this.instances.stream().map((seed) -> seed.member.joinAddress()).toList());
		this.cluster.await("the maps", () -> instance.maps.statuses().stream().allMatch(MapStatus::caughtUp), MINUTE);
		this.instances.add(instance);
	}

	private Instance pick() {
		return this.instances.get(this.random.nextInt(this.instances.size()));
	}

	private long second() {
		return this.cluster.now().toSeconds();
	}

	private static int numberOf(String key) {
		return Integer.parseInt(key, key.length() - 8, key.length(), 10) - 10_000_000;
	}

	private final class Instance {

		private final BitSet gone = new BitSet();

		private final SimulatedMember member;

		private final DefaultReplicatedMaps maps;

		private final ReplicatedMap<String> tokens;

		private final ReplicatedMap<String> flags;

		Instance(List<String> seeds) {
			SimulatedCluster cluster = MapWeekTests.this.cluster;
			this.member = cluster.start("m" + cluster.members().size(),
					(config) -> config.withMemberlist((gossip) -> gossip.withSeeds((all) -> all.withAddresses(seeds))));
			this.maps = new DefaultReplicatedMaps(this.member.cluster(), new PayloadConverter(null), "test",
					Duration.ofDays(1), this::onEvent);
			// No setting can make the limit so small.
			ReflectionTestUtils.invokeMethod(ReflectionTestUtils.getField(this.maps, "memory"), "setLimit",
					LIMIT_BYTES);
			this.tokens = this.maps.create("tokens", String.class);
			this.flags = this.maps.create("flags", String.class);
		}

		private void onEvent(ReplicatedMapEvent<?> event) {
			if (!event.mapName().equals("tokens")) {
				return;
			}
			if (event.newValue() == null) {
				this.gone.set(numberOf(event.key()));
			}
			else if (this.gone.get(numberOf(event.key()))) {
				MapWeekTests.this.returned.add(event.key() + " on " + this.member.name() + " at " + second());
			}
		}

	}

}
