package io.membership.channel.internal.map;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.internal.ChannelStatus;
import io.membership.channel.internal.InternalChannels;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.PayloadCodec;
import io.membership.spring.internal.spi.PayloadConverter;

import org.springframework.test.util.ReflectionTestUtils;

/** A simulated member with the smallest memory limit, and a map that it has fetched. */
final class MapNode {

	static final long LIMIT = 2 << 20;

	static final Duration RETENTION = Duration.ofMinutes(15);

	final List<String> events = new ArrayList<>();

	final AtomicInteger decodeCount = new AtomicInteger();

	final SimulatedMember member;

	final DefaultReplicatedMaps maps;

	final ReplicatedMap<String> map;

	MapNode(SimulatedCluster world, String name, MapNode seed) {
		this(world, name, seed, LIMIT);
	}

	MapNode(SimulatedCluster world, String name, MapNode seed, long limit) {
		List<String> seeds = (seed != null) ? List.of(seed.member.joinAddress()) : List.of();
		this.member = world.start(name,
				(config) -> config.withMemberlist((gossip) -> gossip.withSeeds((all) -> all.withAddresses(seeds))
					.withLimits((limits) -> limits.withMemory(2 * limit))));
		this.maps = new DefaultReplicatedMaps(this.member.cluster(), new PayloadConverter(new CountCodec()), "",
				RETENTION, (event) -> this.events
					.add(event.kind() + " " + event.key() + " " + event.oldValue() + ">" + event.newValue()));
		this.map = this.maps.create("map", String.class);
		world.await("the map", () -> status().caughtUp(), Duration.ofMinutes(1));
		world.advance(Duration.ofSeconds(1));
	}

	MapStatus status() {
		return this.maps.status("map");
	}

	MapState state() {
		return stateOf(this.map);
	}

	static MapState stateOf(ReplicatedMap<?> map) {
		return (MapState) Objects.requireNonNull(ReflectionTestUtils.getField(map, "state"));
	}

	Instant wallClock() {
		return InternalMemberlist.of(this.member.memberlist()).runtime().wallClock();
	}

	long bytesSent() {
		return InternalChannels.of(Channels.of(this.member.cluster()))
			.statuses()
			.stream()
			.mapToLong(ChannelStatus::bytesSent)
			.sum();
	}

	/** A value that is written as a decimal number. */
	record Count(int number) {

		@Override
		public String toString() {
			return String.valueOf(this.number);
		}

	}

	private final class CountCodec implements PayloadCodec {

		@Override
		public byte[] encode(Object payload) {
			return payload.toString().getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public Object decode(byte[] payload, Type type) {
			MapNode.this.decodeCount.incrementAndGet();
			return new Count(Integer.parseInt(new String(payload, StandardCharsets.UTF_8)));
		}

	}

}
