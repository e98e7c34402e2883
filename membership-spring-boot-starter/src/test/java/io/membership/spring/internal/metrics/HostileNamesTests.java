package io.membership.spring.internal.metrics;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.membership.cluster.Cluster;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.testing.Verifies;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Names that other members choose become no meters, which would fill the memory. */
class HostileNamesTests {

	private static final int NAMES = 10_000;

	private final Logger log = (Logger) LoggerFactory.getLogger("io.membership");

	private final Level before = this.log.getLevel();

	@BeforeEach
	void quiet() {
		this.log.setLevel(Level.ERROR);
	}

	@AfterEach
	void loud() {
		this.log.setLevel(this.before);
	}

	@Test
	@Verifies("security-untrusted-text")
	void tenThousandNamesCreateNoMeters() throws IOException {
		SimulatedCluster simulated = SimulatedCluster.of(1)
			.settings((config) -> config
				.withMemberlist((gossip) -> gossip.withMembers((members) -> members.withMax(NAMES))))
			.start();
		Cluster cluster = simulated.member(1).cluster();
		MeterRegistry registry = new SimpleMeterRegistry();
		new ClusterMeters(new LocalNode(cluster), Tags.empty()).bindTo(registry);
		Set<Meter.Id> ids = ids(registry);
		InetSocketAddress victim = cluster.memberlist().localMember().address();
		Transport evil = InternalSimulation.of(simulated.simulation())
			.transportFactory()
			.bind(TransportOptions.of(simulated.simulation().nextAddress(), Duration.ofSeconds(10)));
		byte[] ip = evil.boundAddress().getAddress().getAddress();
		for (int i = 0; i < NAMES; i++) {
			byte[] packet = MessageCodec.encode((i % 2 == 0)
					? new Message.Alive(1, "x\"} 1\n" + i, ip, 7946, new byte[0], new byte[] { 1, 5, 2, 2, 5, 4 })
					: new Message.User(SerfCodec.encode(new SerfMessage.UserEvent(i, "e\n" + i, null, false))));
			evil.runtime().execute(() -> evil.sendPacket(victim, packet, null));
			if (i % 100 == 0) {
				simulated.advance(Duration.ofMillis(1));
			}
		}
		simulated.advance(Duration.ofMillis(10));
		assertThat(cluster.memberlist().allMembers()).as("the names that arrived").hasSizeGreaterThan(1000);
		assertThat(InternalCluster.of(cluster).metrics().value(ClusterMetrics.Gauge.EVENT_TIME))
			.as("the time of the last event")
			.isGreaterThan(1000);
		assertThat(ids(registry)).filteredOn((id) -> !id.getName().equals("membership.drops"))
			.containsExactlyInAnyOrderElementsOf(ids);
	}

	private static Set<Meter.Id> ids(MeterRegistry registry) {
		return registry.getMeters().stream().map(Meter::getId).collect(Collectors.toSet());
	}

}
