package io.membership.benchmarks.peers;

import java.util.Objects;
import java.util.function.Consumer;

import com.hazelcast.config.Config;
import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.replicatedmap.ReplicatedMap;
import org.jspecify.annotations.Nullable;

/**
 * Hazelcast's {@link ReplicatedMap} with its defaults: values are kept as objects, and
 * records use compact serialization.
 */
final class HazelcastMaps implements MapLibrary {

	private static final int FIRST_PORT = TcpPeer.port(50);

	private @Nullable HazelcastInstance instance;

	private @Nullable ReplicatedMap<String, Flag> map;

	@Override
	public void start() {
		Config config = HazelcastPeer.config(FIRST_PORT, FIRST_PORT + Applications.INDEX);
		// this wait would count as part of the catch-up
		config.setProperty("hazelcast.wait.seconds.before.join", "0");
		this.instance = Hazelcast.newHazelcastInstance(config);
	}

	@Override
	public void stop() {
		instance().shutdown();
	}

	@Override
	public boolean isSettled(int members) {
		return instance().getCluster().getMembers().size() == members
				&& instance().getPartitionService().isClusterSafe();
	}

	@Override
	public void open(String name) {
		// A newcomer receives all maps, so an earlier one would delay its catch-up.
		if (this.map != null && Applications.INDEX == 0) {
			this.map.destroy();
		}
		this.map = instance().getReplicatedMap(name);
	}

	@Override
	public void put(String key, Flag value) {
		map().put(key, value);
	}

	@Override
	public int size() {
		return map().size();
	}

	@Override
	public void listen(Consumer<Flag> listener) {
		map().addEntryListener(new EntryAdapter<>() {

			@Override
			public void onEntryEvent(EntryEvent<String, Flag> event) {
				listener.accept(event.getValue());
			}

		});
	}

	private HazelcastInstance instance() {
		return Objects.requireNonNull(this.instance);
	}

	private ReplicatedMap<String, Flag> map() {
		return Objects.requireNonNull(this.map);
	}

}
