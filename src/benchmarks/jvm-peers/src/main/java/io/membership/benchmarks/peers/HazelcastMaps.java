package io.membership.benchmarks.peers;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.config.Config;
import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.replicatedmap.ReplicatedMap;
import com.hazelcast.replicatedmap.impl.ReplicatedMapService;
import org.jspecify.annotations.Nullable;

/**
 * Hazelcast's {@link ReplicatedMap} with its defaults: values are kept as objects, and
 * records use compact serialization.
 */
final class HazelcastMaps implements MapLibrary {

	private static final int FIRST_PORT = TcpPeer.port(50);

	private @Nullable HazelcastInstance instance;

	private @Nullable ReplicatedMap<String, Object> map;

	@Override
	public void start() {
		Config config = HazelcastPeer.config(FIRST_PORT, FIRST_PORT + Applications.INDEX);
		config.setProperty("hazelcast.wait.seconds.before.join", "0");
		this.instance = Hazelcast.newHazelcastInstance(config);
	}

	@Override
	public void stop() {
		instance().shutdown();
		this.map = null;
	}

	/**
	 * Destroys the local copy through the SPI, because a member that restarts receives
	 * the map while it joins. It first gives up its partitions, so it fetches them all.
	 */
	@Override
	public void forget() {
		String name = map().getName();
		int size = size();
		if (instance().getCluster().getClusterState() == ClusterState.ACTIVE) {
			instance().getCluster().demoteLocalDataMember();
			MapMember.await("the end of migrations", () -> instance().getPartitionService().isClusterSafe());
			instance().getCluster().changeClusterState(ClusterState.NO_MIGRATION);
			stop();
			start();
			MapMember.await(size + " entries", () -> instance().getReplicatedMap(name).size() == size);
		}
		((HazelcastInstanceProxy) instance()).getOriginal().node.getNodeEngine()
			.getProxyService()
			.destroyLocalDistributedObject(ReplicatedMapService.SERVICE_NAME, name,
					instance().getCluster().getLocalMember().getUuid(), false);
	}

	@Override
	public boolean isSettled(int members) {
		return instance().getCluster().getMembers().size() == members
				&& (instance().getCluster().getClusterState() == ClusterState.NO_MIGRATION
						|| instance().getPartitionService().isClusterSafe());
	}

	@Override
	public void open(String name, Class<?> valueType) {
		this.map = instance().getReplicatedMap(name);
	}

	@Override
	public void destroy() {
		if (this.map != null) {
			instance().getMap(this.map.getName()).destroy();
			this.map.destroy();
			instance().getCluster().changeClusterState(ClusterState.ACTIVE);
		}
	}

	@Override
	public void put(String key, Object value) {
		map().put(key, value);
	}

	@Override
	public void put(String key, Object value, Duration timeToLive) {
		map().put(key, value, timeToLive.toMillis(), TimeUnit.MILLISECONDS);
	}

	/** Only an {@code IMap} waits for a backup, by default for one. */
	@Override
	public void putDurably(String key, Object value) {
		instance().getMap(map().getName()).set(key, value);
	}

	@Override
	public void preload(String key, Object value) {
		putDurably(key, value);
	}

	@Override
	public @Nullable Object get(String key) {
		return map().get(key);
	}

	@Override
	public boolean isEmpty() {
		return map().isEmpty();
	}

	@Override
	public int size() {
		return map().size();
	}

	@Override
	public void listen(Consumer<Flag> listener) {
		map().addEntryListener(new EntryAdapter<>() {

			@Override
			public void onEntryEvent(EntryEvent<String, Object> event) {
				listener.accept((Flag) event.getValue());
			}

		});
	}

	private HazelcastInstance instance() {
		return Objects.requireNonNull(this.instance);
	}

	private ReplicatedMap<String, Object> map() {
		return Objects.requireNonNull(this.map);
	}

}
