package io.membership.jobs.rollout;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.spring.internal.spi.PayloadConverter;

/**
 * Keeps the writes in a replicated map. A large write becomes several entries, because of
 * the limit for one, and counts only when all of them are there.
 */
final class MapStore implements Store {

	private static final int PART_BYTES = 50_000;

	private ReplicatedMap<byte[]> parts;

	@Override
	public CompletableFuture<?> open(LocalNode node) {
		this.parts = new DefaultReplicatedMaps(node.membership(), new PayloadConverter(null), "rollout",
				Duration.ofHours(24), (event) -> {
				})
			.create("store", byte[].class);
		return InternalChannels.of(Channels.of(node.membership())).whenFetched();
	}

	@Override
	public void write(int key, int bytes) {
		int count = (bytes + PART_BYTES - 1) / PART_BYTES;
		for (int part = 0; part < count; part++) {
			this.parts.put(key + "/" + count + "/" + part, new byte[bytes / count]);
		}
	}

	@Override
	public CompletableFuture<?> flush() {
		return this.parts.flush();
	}

	@Override
	public Set<Integer> keys() {
		Set<Integer> complete = new TreeSet<>();
		if (this.parts != null) {
			this.parts.asMap()
				.keySet()
				.stream()
				.map((name) -> name.split("/"))
				.collect(Collectors.groupingBy((fields) -> Integer.valueOf(fields[0])))
				.forEach((key, found) -> {
					if (found.size() == Integer.parseInt(found.get(0)[1])) {
						complete.add(key);
					}
				});
		}
		return complete;
	}

}
