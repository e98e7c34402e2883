package io.membership.channel.internal.map.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import io.membership.channel.ReplicatedState;
import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Fetches, repairs and hands over changes that a broadcast has not delivered in time. */
class MapRepairTests {

	private static final Duration LIMIT = Duration.ofMinutes(2);

	private static final int LARGE_VALUE_BYTES = 10_000;

	/** Enough large values for more than three pages. */
	private static final int LARGE_COUNT = 7 * ReplicatedState.PAGE_BYTES / 2 / LARGE_VALUE_BYTES;

	private final SimulatedCluster cluster = Replica.cluster(1);

	private final List<Replica<String>> replicas = new ArrayList<>();

	private final Random random = new Random(1);

	private final Replica<String> first = start();

	@Test
	@Tag("ci")
	void healingSeventyChangesAmongThirtyThousandEntriesTakesLessThan500Kilobytes() {
		write(this.first, 0, 30_000, 50);
		Replica<String> second = start();
		start();
		isolate(second);
		write(this.first, 0, 35, 50);
		write(second, 35, 70, 50);
		long bytes = Replica.bytesSent(this.cluster, () -> {
			this.cluster.heal();
			this.cluster.advance(LIMIT);
		});
		assertEqualMaps(30_000);
		assertThat(bytes).isLessThan(500_000);
	}

	@Test
	void aNewcomerFetchesSeveralPagesOnce() {
		write(this.first, 0, LARGE_COUNT, LARGE_VALUE_BYTES);
		long bytes = Replica.bytesSent(this.cluster, () -> {
			start();
			assertEqualMaps(LARGE_COUNT);
			this.cluster.advance(LIMIT);
		});
		assertThat(bytes).isLessThan(3L * LARGE_COUNT * LARGE_VALUE_BYTES / 2);
	}

	@Test
	@Tag("ci")
	void bothSidesOfAPartitionRepairSeveralPages() {
		write(this.first, 0, 2 * LARGE_COUNT, 10);
		Replica<String> second = start();
		isolate(second);
		write(this.first, 0, LARGE_COUNT, LARGE_VALUE_BYTES);
		write(second, LARGE_COUNT, 2 * LARGE_COUNT, LARGE_VALUE_BYTES);
		this.cluster.heal();
		this.cluster.advance(LIMIT);
		assertEqualMaps(2 * LARGE_COUNT);
		assertThat(Replica.bytesSent(this.cluster, () -> this.cluster.advance(LIMIT))).isLessThan(100_000);
	}

	@Test
	void aMemberThatStopsHandsOverSeveralPages() {
		Replica<String> second = start();
		isolate(second);
		write(this.first, 0, LARGE_COUNT, LARGE_VALUE_BYTES);
		reconnectAndStop(this.first, second);
		assertEqualMaps(LARGE_COUNT);
	}

	@Test
	@Tag("ci")
	void aMemberThatIsSeveralPagesBehindStillHandsOverItsOwnWrites() {
		write(this.first, 0, LARGE_COUNT, LARGE_VALUE_BYTES);
		Replica<String> second = start();
		isolate(second);
		write(second, 20, LARGE_COUNT, LARGE_VALUE_BYTES);
		write(this.first, 0, 20, 10);
		reconnectAndStop(this.first, second);
		assertThat(second.map.asMap().values().stream().filter((value) -> value.length() == 10).count()).isEqualTo(20);
	}

	@Test
	void aWriteThatExpiresInTransitDoesNotStayOnItsReceiver() {
		Replica<String> second = start();
		this.cluster.advance(LIMIT);
		second.member.pause(Duration.ofMillis(1_500));
		this.first.map.put("key", "value", Duration.ofSeconds(1));
		this.cluster.advance(Duration.ofMillis(1_600));
		assertThat(this.first.map.get("key")).isNull();
		assertThat(second.map.get("key")).isNull();
	}

	private Replica<String> start() {
		Replica<String> replica = Replica.start(this.cluster, String.class, this.replicas);
		replica.awaitFetched();
		this.replicas.add(replica);
		return replica;
	}

	/** Waits until the others have given up on the member, and keep nothing for it. */
	private void isolate(Replica<String> replica) {
		this.cluster.advance(Duration.ofSeconds(10));
		this.cluster.partition(replica.member);
		this.cluster.advance(LIMIT);
	}

	/** Stops a member before an ordinary exchange can repair anything. */
	private void reconnectAndStop(Replica<String> leaver, Replica<String> other) {
		this.cluster.advance(LIMIT);
		this.cluster.heal();
		leaver.member.join(other.member);
		assertThat(this.cluster.simulation().runUntil(this.cluster::agreed, LIMIT)).isTrue();
		assertThat(leaver.map.asMap().equals(other.map.asMap())).as("already repaired").isFalse();
		leaver.member.stop();
	}

	/** Writes random text, which compresses poorly. */
	private void write(Replica<String> replica, int from, int to, int length) {
		IntStream.range(from, to).forEach((number) -> {
			char[] value = new char[length];
			for (int i = 0; i < length; i++) {
				value[i] = (char) this.random.nextInt('!', '~');
			}
			replica.map.put("key-" + number, new String(value));
		});
		this.cluster.advance(Duration.ofSeconds(1));
	}

	/** Compares without AssertJ, whose message would hold both maps. */
	private void assertEqualMaps(int size) {
		Map<String, String> expected = this.first.map.asMap();
		for (Replica<String> replica : this.replicas) {
			assertThat(replica.map.asMap().size()).as("the size of %s", replica.name()).isEqualTo(size);
			assertThat(replica.map.asMap().equals(expected)).as("%s has the same entries", replica.name()).isTrue();
		}
	}

}
