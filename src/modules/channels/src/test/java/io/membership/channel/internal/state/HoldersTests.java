package io.membership.channel.internal.state;

import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.MemberStatus;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.cluster.LifecycleState;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.TransportFactory;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.spring.PayloadCodec;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests whom the catch-up, the flush and the handover of a map rely on. */
class HoldersTests {

	private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final UnaryOperator<MemberlistConfig> SMALL_HEAP = (config) -> config
		.withLimits((limits) -> limits.withMemory(4 << 20));

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(5).start();

	private final Network network = this.world.simulation().network();

	private final Node writer = new Node("writer", "orders", null).fetch();

	@Test
	void aFlushedWriteHasBeenMergedByAnotherHolder() {
		Node other = holder("other");
		other.member.faults().stickBlocking(Duration.ofSeconds(2));
		this.writer.map.put("key", "value");
		int size = this.world.await(this.writer.map.flush().thenApply((_) -> other.map.asMap().size()));
		assertThat(size).isOne();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 30, 280 })
	void aFlushFailsInTimeWhileTheOnlyOtherHolderIsUnreachable(int secondsBefore) {
		new Node("billing", "billing", this.writer).fetch();
		this.world.partition(holder("other").member);
		this.world.advance(Duration.ofSeconds(secondsBefore));
		assertThat(writeAndFlush()).isCompletedExceptionally();
	}

	@Test
	void anUnreachableHolderIsGivenUpAfterFiveMinutes() {
		this.world.partition(holder("other").member);
		this.world.advance(Duration.ofMinutes(6));
		assertThat(writeAndFlush()).isCompleted();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aHolderThatHasLeftOrExitedIsNotAwaited(boolean crashes) {
		SimulatedMember other = holder("other").member;
		if (crashes) {
			other.crash();
		}
		else {
			other.stop();
		}
		this.world.advance(Duration.ofSeconds(1));
		assertThat(writeAndFlush()).isCompleted();
	}

	@Test
	void aHolderThatHasReturnedWithoutTheMapIsNotAwaited() {
		SimulatedMember other = holder("other").member;
		this.world.partition(other);
		this.world.advance(MINUTE);
		assertThat(writeAndFlush()).isCompletedExceptionally();
		other.crash();
		this.world.heal();
		SimulatedMember successor = this.world.start("other");
		Channels.of(successor.cluster());
		this.world.await(successor.join(this.writer.member));
		this.world.awaitAsserted(() -> assertThat(this.writer.member.statusOf("other")).isEqualTo(MemberStatus.ALIVE),
				MINUTE);
		assertThat(writeAndFlush()).isCompleted();
	}

	@Test
	void anUnreachableMemberOfAnotherApplicationIsNotAwaited() {
		this.world.partition(new Node("billing", "billing", this.writer).fetch().member);
		this.world.advance(MINUTE);
		assertThat(writeAndFlush()).isCompleted();
	}

	@Test
	void oneReachableHolderIsEnough() {
		Node other = holder("other");
		holder("paused").member.pause(MINUTE);
		this.writer.map.put("key", "value");
		this.world.await(this.writer.map.flush());
		assertThat(other.map.get("key")).isEqualTo("value");
	}

	/** The second flush needs another exchange, which begins when the first one ends. */
	@Test
	void aFlushDoesNotTimeOutWhileItWaitsForAnEarlierOneThatSucceeds() {
		Node other = holder("other");
		other.member.faults().stickBlocking(Duration.ofSeconds(3));
		this.writer.map.put("first", "value");
		CompletableFuture<?> first = this.writer.map.flush();
		this.world.advance(Duration.ofMillis(100));
		this.writer.map.put("second", "value");
		CompletableFuture<?> second = this.writer.map.flush();
		this.world.await(first);
		other.member.faults().stickBlocking(Duration.ofMillis(2500));
		this.world.await(second);
		assertThat(other.map.get("second")).isEqualTo("value");
	}

	@Test
	void steadyFlushesSucceedBetweenContinents() {
		IntStream.range(0, 5000).forEach((i) -> this.writer.map.put("key-" + i, "value"));
		List<Node> nodes = List.of(this.writer, holder("other"));
		nodes.forEach((node) -> this.network.inbound(node.member.address(),
				LinkConditions.GOOD.withLatency(Duration.ofMillis(200), Duration.ofMillis(220))));
		List<CompletableFuture<?>> flushes = new ArrayList<>();
		for (int i = 0; i < 100; i++) {
			nodes.get(i % 2).map.put("key-" + i, "changed");
			flushes.add(nodes.get(i % 2).map.flush());
			this.world.advance(Duration.ofMillis(100));
		}
		this.world.await(CompletableFuture.allOf(flushes.toArray(CompletableFuture[]::new)));
	}

	@Test
	void aFlushThatNoHolderHasMergedFailsIfALiveMemberNeverAcknowledges() {
		SimulatedMember other = this.world.start("other");
		Channels.of(other.cluster());
		this.world.await(other.join(this.writer.member));
		this.world.advance(Duration.ofSeconds(10));
		this.network.inbound(other.address(), LinkConditions.GOOD.withPacketsBlocked());
		CompletableFuture<?> flushed = writeAndFlush();
		this.world.advance(MINUTE.multipliedBy(2));
		assertThat(this.writer.member.statusOf("other")).isEqualTo(MemberStatus.ALIVE);
		assertThat(flushed).isCompletedExceptionally();
	}

	@Test
	void aMemberThatHasWrittenNothingFlushesInAPartition() {
		this.world.await(this.writer.maps.load());
		assertThat(writeAndFlush()).isCompleted();
		this.world.partition(holder("other").member);
		this.world.advance(MINUTE);
		this.world.await(this.writer.map.flush());
		assertThat(this.writer.member.statusOf("other")).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void aShutdownOnlyWarnsOfAnUnreachableHolder() {
		this.world.partition(holder("other").member);
		this.world.advance(MINUTE);
		try (RecordedLog log = new RecordedLog(Channel.class.getName())) {
			CompletableFuture<?> left = this.writer.member.cluster().leave();
			this.world.advance(Duration.ofSeconds(1));
			assertThat(left).isCompleted();
			assertThat(log.messagesAt(Level.WARN)).singleElement().asString().contains("'other'", "cannot be reached");
		}
	}

	@Test
	void aCopyWithoutRoomConfirmsNoFlushUntilItIsCompleteAgain() {
		Node small = new Node("small", "orders", this.writer, SMALL_HEAP).fetch();
		overfill(small);
		assertThat(writeAndFlush()).isCompletedExceptionally();
		assertThat(small.maps.status("map").caughtUp()).isFalse();
		this.writer.map.asMap().keySet().forEach(this.writer.map::remove);
		this.world.advance(MINUTE);
		assertThat(small.maps.status("map").caughtUp()).isTrue();
		assertThat(writeAndFlush()).isCompleted();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("ci")
	void aNewcomerDoesNotTakeAnIncompleteCopyForTheMap(boolean completeCopyExists) {
		Node small = new Node("small", "orders", this.writer, SMALL_HEAP).fetch();
		overfill(small);
		if (completeCopyExists) {
			this.writer.member.pause(Duration.ofSeconds(3));
		}
		else {
			this.writer.member.crash();
		}
		Node newcomer = new Node("newcomer", "orders", small).fetch();
		assertThat(newcomer.map.asMap().size())
			.isEqualTo((completeCopyExists ? this.writer : small).map.asMap().size());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("ci")
	void incompleteCopiesDoNotCompleteEachOtherWhileACompleteOneExists(boolean cutOff) {
		Node small = new Node("small", "orders", this.writer, SMALL_HEAP).fetch();
		Node twin = new Node("twin", "orders", this.writer, SMALL_HEAP).fetch();
		overfill(small);
		if (cutOff) {
			this.world.partition(this.writer.member);
		}
		for (int i = 0; i < 12; i++) {
			this.world.advance(Duration.ofSeconds(10));
			assertThat(List.of(small, twin)).noneMatch((node) -> node.maps.status("map").caughtUp());
		}
		this.writer.member.crash();
		this.world.advance(MINUTE.multipliedBy(cutOff ? 6 : 2));
		assertThat(List.of(small, twin)).allMatch((node) -> node.maps.status("map").caughtUp());
	}

	@ParameterizedTest
	@ValueSource(strings = { "billing", "orders" })
	void onlyAMemberOfTheSameScopeCanDelayAStart(String scopeOfUnreachable) {
		Node seed = new Node("seed", "stock", this.writer).fetch();
		Node unreachable = new Node("unreachable", scopeOfUnreachable, seed).fetch();
		this.writer.member.stop();
		this.network.inbound(unreachable.member.address(), LinkConditions.GOOD.withStreamsBlocked());
		this.network.outbound(unreachable.member.address(), LinkConditions.GOOD.withStreamsBlocked());
		CompletableFuture<?> fetched = new Node("new", "orders", seed).whenFetched();
		this.world.advance(Duration.ofSeconds(2));
		assertThat(fetched.isDone()).isEqualTo(!scopeOfUnreachable.equals("orders"));
	}

	@Test
	void theScopeIsHiddenAndYieldsToOtherTags() {
		Node other = holder("other");
		assertThat(other.member.view("writer").orElseThrow().tags()).isEmpty();
		Map<String, String> tags = Map.of("large", "x".repeat(480));
		this.writer.member.setTags(tags);
		assertThat(writeAndFlush()).isCompleted();
		assertThat(other.member.view("writer").orElseThrow().tags()).isEqualTo(tags);
		assertThat(other.map.get("key")).isEqualTo("value");
	}

	@ParameterizedTest
	@ValueSource(ints = { 20, 90 })
	void aMemberThatHasLostItsNameWaitsForTheMap(int secondsOfOverlap) {
		holder("third");
		Node predecessor = holder("same");
		assertThat(writeAndFlush()).isCompleted();
		Node replacement = new Node("same", "orders", this.writer);
		CompletableFuture<Integer> sizeWhenFetched = replacement.whenFetched()
			.thenApply((_) -> replacement.map.asMap().size());
		this.world.advance(Duration.ofSeconds(secondsOfOverlap));
		assertThat(replacement.member.cluster().state()).isEqualTo(LifecycleState.NAME_LOST);
		predecessor.member.stop();
		this.world.await(sizeWhenFetched);
		assertThat(sizeWhenFetched).isCompletedWithValue(1);
	}

	@Test
	void manyMapsAreFetchedOnLinks() {
		IntStream.range(0, 100).forEach((i) -> this.writer.maps.create("map" + i, String.class).put("key", "value"));
		this.world.advance(MINUTE);
		AtomicInteger streams = countStreamsOfNewMembers();
		Node newcomer = new Node("newcomer", "orders", this.writer);
		List<ReplicatedMap<String>> maps = IntStream.range(0, 100)
			.mapToObj((i) -> newcomer.maps.create("map" + i, String.class))
			.toList();
		newcomer.fetch();
		assertThat(maps).allMatch((map) -> map.get("key") != null);
		assertThat(streams).hasValueLessThan(10);
	}

	private AtomicInteger countStreamsOfNewMembers() {
		AtomicInteger streams = new AtomicInteger();
		InternalSimulation.of(this.world.simulation())
			.decorateTransports((factory) -> observing(TransportFactory.class, factory, streams));
		return streams;
	}

	/** Counts the calls of {@link Transport#sendFrame}, also behind a factory. */
	private static <T> T observing(Class<T> type, T target, AtomicInteger streams) {
		return type
			.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (_, method, arguments) -> {
				streams.addAndGet(method.getName().equals("sendFrame") ? 1 : 0);
				Object result = method.invoke(target, arguments);
				return (result instanceof Transport transport) ? observing(Transport.class, transport, streams)
						: result;
			}));
	}

	private void overfill(Node small) {
		IntStream.range(0, 100).forEach((i) -> this.writer.map.put("key-" + i, "x".repeat(50_000)));
		this.world.advance(Duration.ofSeconds(20));
		assertThat(small.map.asMap().size()).isLessThan(100);
	}

	/** Returns the flush after its timeout. */
	private CompletableFuture<?> writeAndFlush() {
		this.writer.map.put("key", "value");
		CompletableFuture<?> flushed = this.writer.map.flush();
		this.world.advance(LEAVE_TIMEOUT);
		return flushed;
	}

	private Node holder(String name) {
		Node node = new Node(name, "orders", this.writer).fetch();
		this.world.advance(Duration.ofSeconds(10));
		return node;
	}

	private final class Node {

		private final SimulatedMember member;

		private final DefaultReplicatedMaps maps;

		private final ReplicatedMap<String> map;

		Node(String name, String scope, Node seed) {
			this(name, scope, seed, UnaryOperator.identity());
		}

		Node(String name, String scope, Node seed, UnaryOperator<MemberlistConfig> settings) {
			List<String> seeds = (seed != null) ? List.of(seed.member.joinAddress()) : List.of();
			this.member = HoldersTests.this.world.start(name, (config) -> config
				.withMemberlist((gossip) -> settings.apply(gossip.withSeeds((all) -> all.withAddresses(seeds)))));
			this.maps = new DefaultReplicatedMaps(this.member.cluster(), new PayloadConverter(new UnusedCodec()), scope,
					Duration.ofHours(1), (_) -> {
					});
			this.map = this.maps.create("map", String.class);
		}

		CompletableFuture<?> whenFetched() {
			return InternalChannels.of(Channels.of(this.member.cluster())).whenFetched();
		}

		Node fetch() {
			HoldersTests.this.world.await(whenFetched());
			return this;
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
