package io.membership.channel.internal.map;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.channel.ReplicatedMap;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.PayloadConverter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What the writes to a map cost in a cluster of several applications. */
@Tag("ci")
class MapTrafficTests {

	private static final int HOLDERS = 3;

	@Test
	void membersOfOtherApplicationsAddNoTraffic() {
		long alone = bytesOfWrites(HOLDERS);
		assertThat(bytesOfWrites(50)).isBetween(alone * 8 / 10, alone * 12 / 10);
	}

	/** Returns the bytes that 100 writes a second add to those of an idle cluster. */
	private static long bytesOfWrites(int members) {
		SimulatedCluster world = SimulatedCluster.of(members).seed(1).start();
		List<ReplicatedMap<String>> maps = new ArrayList<>();
		for (SimulatedMember member : world.members()) {
			maps.add(new DefaultReplicatedMaps(member.cluster(), new PayloadConverter(null),
					(maps.size() < HOLDERS) ? "orders" : "billing", Duration.ofHours(1), (_) -> {
					})
				.create("map", String.class));
		}
		world.advance(Duration.ofSeconds(40));
		long idle = bytesSent(world, () -> world.advance(Duration.ofSeconds(10)));
		long busy = bytesSent(world, () -> {
			for (int i = 0; i < 1000; i++) {
				maps.get(i % HOLDERS).put("key-" + i, "x".repeat(200));
				world.advance(Duration.ofMillis(10));
			}
		});
		assertThat(maps.subList(0, HOLDERS)).allMatch((map) -> map.get("key-999") != null);
		return busy - idle;
	}

	private static long bytesSent(SimulatedCluster world, Runnable action) {
		Traffic before = world.simulation().network().traffic();
		action.run();
		Traffic sent = world.simulation().network().traffic().since(before);
		return sent.packetBytesSent() + sent.frameBytesSent();
	}

}
