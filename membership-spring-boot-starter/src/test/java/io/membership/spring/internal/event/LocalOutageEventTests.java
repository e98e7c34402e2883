package io.membership.spring.internal.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.event.LocalOutageEvent;
import io.membership.spring.internal.handler.QueryThreads;
import io.membership.spring.internal.spi.LocalNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link LocalOutageEvent}. */
class LocalOutageEventTests {

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void anOutageIsPublishedFromTheRefreshUntilTheContextCloses(boolean serf) {
		SimulatedCluster.Builder builder = SimulatedCluster.of(3).seed(1);
		SimulatedCluster cluster = (serf ? builder : builder.memberlist()).start();
		SimulatedMember member = cluster.member(1);
		LocalNode node = new LocalNode(serf ? member.cluster() : member.memberlist());
		List<LocalOutageEvent> received = new ArrayList<>();
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			MembershipEventPublisher publisher = new MembershipEventPublisher(context, () -> node,
					new QueryThreads(context.getEnvironment(), 1));
			publisher.afterSingletonsInstantiated();
			context.addApplicationListener(publisher);
			context.addApplicationListener((event) -> {
				if (event instanceof LocalOutageEvent outage) {
					received.add(outage);
				}
			});
			pause(cluster, member);
			assertThat(received).isEmpty();
			context.refresh();
			cluster.advance(Duration.ofSeconds(1));
			assertThat(received).hasSize(1);
			pause(cluster, member);
			assertThat(received).hasSize(2);
		}
		pause(cluster, member);
		assertThat(received).hasSize(2);
	}

	private static void pause(SimulatedCluster cluster, SimulatedMember member) {
		member.pause(Duration.ofSeconds(12));
		cluster.advance(Duration.ofSeconds(30));
	}

}
