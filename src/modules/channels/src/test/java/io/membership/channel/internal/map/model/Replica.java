package io.membership.channel.internal.map.model;

import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.channel.internal.map.MapStatus;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.PayloadCodec;
import io.membership.spring.internal.spi.PayloadConverter;
import org.jspecify.annotations.Nullable;

/**
 * A simulated member with one map, whose events it records.
 *
 * @param <V> {@code Integer} or {@code String}
 */
final class Replica<V> {

	/** Also the lifetime of a tombstone. */
	static final Duration RECONNECT_TIMEOUT = Duration.ofMinutes(10);

	/** Set explicitly, because the default follows the heap. */
	private static final long MEMORY_BYTES = 128 * 1024 * 1024;

	final List<Change<V>> changes = new ArrayList<>();

	final SimulatedMember member;

	final ReplicatedMap<V> map;

	private final SimulatedCluster cluster;

	private final DefaultReplicatedMaps maps;

	private Replica(SimulatedCluster cluster, SimulatedMember member, Class<V> type) {
		this.cluster = cluster;
		this.member = member;
		this.maps = new DefaultReplicatedMaps(member.cluster(), new PayloadConverter(new IntegerCodec()), "test",
				RECONNECT_TIMEOUT, (event) -> this.changes
					.add(new Change<>(event.key(), type.cast(event.oldValue()), type.cast(event.newValue()))));
		this.map = this.maps.create("values", type);
	}

	static SimulatedCluster cluster(long seed) {
		return SimulatedCluster.of(0)
			.seed(seed)
			.settings((config) -> config.withMembers((members) -> members.withReconnectTimeout(RECONNECT_TIMEOUT))
				.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(MEMORY_BYTES))))
			.start();
	}

	static <V> Replica<V> start(SimulatedCluster cluster, Class<V> type, List<Replica<V>> seeds) {
		List<String> addresses = seeds.stream().map((seed) -> seed.member.joinAddress()).toList();
		SimulatedMember member = cluster.start("m" + cluster.members().size(),
				(config) -> config.withMemberlist((gossip) -> gossip.withSeeds((all) -> all.withAddresses(addresses))));
		return new Replica<>(cluster, member, type);
	}

	/** Returns the bytes that all members send while an action runs. */
	static long bytesSent(SimulatedCluster cluster, Runnable action) {
		Traffic before = cluster.simulation().network().traffic();
		action.run();
		Traffic sent = cluster.simulation().network().traffic().since(before);
		return sent.packetBytesSent() + sent.frameBytesSent();
	}

	/** Waits as the startup of an application does. */
	void awaitFetched() {
		this.cluster.await(channels().whenFetched());
	}

	MapStatus status() {
		return this.maps.statuses().get(0);
	}

	String name() {
		return this.member.name();
	}

	long channelBytesSent() {
		return channels().statuses().get(0).bytesSent();
	}

	private InternalChannels channels() {
		return InternalChannels.of(Channels.of(this.member.cluster()));
	}

	record Change<V>(String key, @Nullable V oldValue, @Nullable V newValue) {
	}

	private static final class IntegerCodec implements PayloadCodec {

		@Override
		public byte[] encode(Object payload) {
			return ByteBuffer.allocate(Integer.BYTES).putInt((Integer) payload).array();
		}

		@Override
		public Object decode(byte[] payload, Type type) {
			return ByteBuffer.wrap(payload).getInt();
		}

	}

}
