package io.membership.channel.internal.map;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import io.membership.MemberStatus;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.internal.InternalChannels;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Whom the flush of a map waits for, and what it costs, in virtual time. */
class MapFlushTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(11).start();

	private final Network network = this.world.simulation().network();

	private final Node writer = new Node("writer", null).open().settle();

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("maps-flush")
	void aStalledThirdMemberDoesNotHoldUpAFlush(boolean paused) {
		Node healthy = holder("healthy");
		Node stalled = holder("stalled");
		if (paused) {
			stalled.member.faults().pause();
		}
		else {
			blockPackets(stalled);
		}
		for (int i = 0; i < 5; i++) {
			assertThat(timeOf(this.writer.write("key-" + i))).isLessThan(SECOND);
			assertThat(healthy.has("key-" + i)).isTrue();
			assertThat(timeOf(this.writer.map.flush())).isLessThan(SECOND);
		}
	}

	@Test
	void aStalledThirdMemberDoesNotHoldUpTheFlushOfDeferredWrites() {
		Node healthy = holder("healthy");
		Node stalled = holder("stalled");
		blockPackets(stalled);
		this.writer.writeBurst();
		this.world.await(this.writer.write("key"));
		// The handover uses TCP, so either member can confirm it.
		assertThat(List.of(healthy, stalled)).anyMatch((node) -> node.has("key"));
		this.writer.member.crash();
		this.world.await("the repair", () -> healthy.has("key"), MINUTE.multipliedBy(2));
	}

	@Test
	void aMemberThatHasStalledLongAgoAddsNoDelay() {
		holder("healthy");
		blockPackets(holder("stalled"));
		this.world.await(this.writer.write("first"));
		this.world.advance(Duration.ofSeconds(20));
		assertThat(timeOf(this.writer.write("second"))).isLessThan(Duration.ofMillis(200));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aFlushWaitsForASlowMemberThatMakesProgress(boolean anotherHasStalled) {
		Node slow = holder("slow");
		holder("near");
		if (anotherHasStalled) {
			blockPackets(holder("stalled"));
			this.world.await(this.writer.write("first"));
			this.world.advance(Duration.ofSeconds(20));
		}
		delay(slow, Duration.ofMillis(150));
		this.world.await(this.writer.write("key"));
		assertThat(slow.has("key")).isTrue();
	}

	@Test
	void aHolderWithoutUdpConfirmsAFlushOverTcp() {
		Node other = holder("other");
		blockPackets(other);
		this.world.await(this.writer.write("key"));
		assertThat(other.has("key")).isTrue();
	}

	@Test
	@Verifies("maps-flush")
	void aNewcomerOnlyHasToAcknowledgeTheWrites() {
		Node newcomer = new Node("newcomer", this.writer).beginSlowFetch();
		for (int i = 0; i < 5; i++) {
			assertThat(timeOf(this.writer.write("key-" + i))).isLessThan(SECOND);
		}
		assertThat(newcomer.maps.status("map").caughtUp()).isFalse();
		this.writer.member.crash();
		newcomer.settle();
		assertThat(IntStream.range(0, 5)).allMatch((i) -> newcomer.has("key-" + i));
	}

	@Test
	void aDeferredWriteWaitsForTheFetch() {
		Node newcomer = new Node("newcomer", this.writer).beginSlowFetch();
		// These make up for the deferred writes in the count of the newcomer.
		for (int i = 0; i < 600; i++) {
			this.writer.map.put("early", "value");
			this.world.advance(Duration.ofMillis(1));
		}
		this.world.await(this.writer.map.flush());
		this.writer.writeBurst();
		assertFlushWaitsForTheFetch(newcomer);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aWriteFromBeforeTheNewcomerOpenedTheMapWaitsForTheFetch(boolean joined) {
		Node early = joined ? new Node("newcomer", this.writer) : null;
		this.world.advance(SECOND.multipliedBy(10));
		this.writer.map.put("early", "value");
		this.world.advance(SECOND.multipliedBy(10));
		assertFlushWaitsForTheFetch((joined ? early : new Node("newcomer", this.writer)).beginSlowFetch());
	}

	@Test
	void aWriteThatTheNewcomerHasDroppedWaitsForTheFetch() {
		Node newcomer = new Node("newcomer", this.writer, 4 << 20).beginSlowFetch();
		this.writer.channels().setLeaveTimeout(MINUTE);
		for (int i = 0; i < 40; i++) {
			this.writer.map.put("large", "x".repeat(60_000));
			this.world.advance(Duration.ofMillis(10));
		}
		assertFlushWaitsForTheFetch(newcomer);
	}

	@Test
	void aWriteThatTheNewcomerHasNotAcknowledgedWaitsForTheFetch() {
		Node newcomer = new Node("newcomer", this.writer).beginSlowFetch();
		this.world.await(this.writer.write("first"));
		blockPackets(newcomer);
		assertThatThrownBy(() -> this.world.await(this.writer.write("key"))).hasCauseInstanceOf(TimeoutException.class)
			.hasMessageContaining("No other member has confirmed");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aNewcomerReplacesASilentHolderOnlyAfterItsFetch(boolean failed) {
		Node silent = holder("silent");
		Node newcomer = new Node("newcomer", this.writer);
		this.world.advance(SECOND.multipliedBy(10));
		if (failed) {
			silent.member.faults().pause();
			this.world.await("the failure", () -> this.writer.member.statusOf("silent") == MemberStatus.FAILED, MINUTE);
		}
		else {
			// It acknowledges writes, but merges none.
			silent.member.faults().stickBlocking(MINUTE.multipliedBy(5));
		}
		assertFlushWaitsForTheFetch(newcomer.beginSlowFetch());
	}

	@Test
	void aLeaveWaitsForTheFetch() {
		this.world.await(this.writer.write("old"));
		this.world.advance(SECOND.multipliedBy(10));
		Node newcomer = new Node("newcomer", this.writer).beginSlowFetch(SECOND.multipliedBy(4));
		this.writer.map.put("key", "value");
		this.writer.member.stop();
		assertThat(newcomer.settle().has("old")).isTrue();
	}

	@ParameterizedTest
	@ValueSource(ints = { 100, 100_000 })
	void theFlushOfAQuietMapCostsAtMostTwoKilobytes(int keys) {
		IntStream.range(0, keys).forEach((i) -> this.writer.map.put("key-" + i, "value"));
		Node other = holder("other");
		this.world.await(this.writer.write("first"));
		// A periodic exchange or a probe can coincide with a flush.
		long[] bytes = IntStream.range(0, 5).mapToLong((i) -> {
			Traffic before = this.network.traffic();
			this.world.await(this.writer.write("new-" + i));
			assertThat(other.has("new-" + i)).isTrue();
			Traffic sent = this.network.traffic().since(before);
			return sent.packetBytesSent() + sent.frameBytesSent();
		}).sorted().toArray();
		assertThat(bytes[bytes.length / 2]).isLessThanOrEqualTo(2000);
	}

	private void assertFlushWaitsForTheFetch(Node newcomer) {
		this.writer.channels().setLeaveTimeout(MINUTE);
		CompletableFuture<?> flushed = this.writer.write("key");
		this.world.await("the flush", flushed::isDone, MINUTE.multipliedBy(2));
		assertThat(flushed).isCompleted();
		assertThat(newcomer.maps.status("map").caughtUp()).isTrue();
		assertThat(newcomer.has("key")).isTrue();
	}

	private Duration timeOf(CompletableFuture<?> flush) {
		Duration before = this.world.now();
		this.world.await(flush);
		return this.world.now().minus(before);
	}

	private void blockPackets(Node node) {
		this.network.inbound(node.member.address(), LinkConditions.GOOD.withPacketsBlocked());
	}

	private void delay(Node node, Duration latency) {
		this.network.inbound(node.member.address(), LinkConditions.GOOD.withLatency(latency, latency));
	}

	private Node holder(String name) {
		return new Node(name, this.writer).open().settle();
	}

	private final class Node {

		private final SimulatedMember member;

		private final DefaultReplicatedMaps maps;

		private ReplicatedMap<String> map;

		Node(String name, Node seed) {
			this(name, seed, 256 << 20);
		}

		Node(String name, Node seed, long memory) {
			List<String> seeds = (seed != null) ? List.of(seed.member.joinAddress()) : List.of();
			this.member = MapFlushTests.this.world.start(name,
					(config) -> config.withMemberlist((gossip) -> gossip.withSeeds((all) -> all.withAddresses(seeds))
						.withLimits((limits) -> limits.withMemory(memory))));
			this.maps = new DefaultReplicatedMaps(this.member.cluster(), new PayloadConverter(null), "",
					Duration.ofHours(1), (_) -> {
					});
		}

		Node open() {
			this.map = this.maps.create("map", String.class);
			return this;
		}

		Node settle() {
			MapFlushTests.this.world.await(channels().whenFetched());
			MapFlushTests.this.world.advance(SECOND.multipliedBy(10));
			return this;
		}

		Node beginSlowFetch() {
			return beginSlowFetch(SECOND.multipliedBy(8));
		}

		/** Opens the map while the threads that would merge it are blocked. */
		Node beginSlowFetch(Duration duration) {
			MapFlushTests.this.world.advance(SECOND.multipliedBy(10));
			this.member.faults().stickBlocking(duration);
			open();
			MapFlushTests.this.world.advance(SECOND);
			return this;
		}

		InternalChannels channels() {
			return InternalChannels.of(Channels.of(this.member.cluster()));
		}

		CompletableFuture<?> write(String key) {
			this.map.put(key, "value");
			return this.map.flush();
		}

		/** No virtual time passes, so the event loop has no room for the last writes. */
		void writeBurst() {
			String value = "x".repeat(60_000);
			IntStream.range(0, 150).forEach((_) -> this.map.put("large", value));
		}

		boolean has(String key) {
			return this.map.get(key) != null;
		}

	}

}
