package io.membership.gossip;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;

import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The event loop runs while another thread is still starting the member. */
class StartupOrderTests {

	private final SimulatedCluster cluster = Memberlists.cluster(5);

	@Test
	void aMemberJoinsEvenIfTheStartingThreadIsPreemptedBeforeTheTransportStarts() throws IOException {
		this.cluster.start("seed");
		MemberlistConfig config = MemberlistConfig.lan("member")
			.withEncryption((encryption) -> encryption.withRequired(false))
			.withNetwork((network) -> network.withBindAddress(FakeNetwork.ip("10.0.0.2")))
			.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1:7946")));
		Memberlist member = InternalMemberlist.create(config, Delegates.none(), (options) -> preempting(
				InternalSimulation.of(this.cluster.simulation()).transportFactory().bind(options)));
		member.start();
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(member.gossipMembers()).extracting(Member::name).containsExactlyInAnyOrder("seed", "member");
	}

	private Transport preempting(Transport transport) {
		return (Transport) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Transport.class },
				(proxy, method, arguments) -> {
					if (method.getName().equals("start") && !transport.runtime().inEventLoop()) {
						this.cluster.advance(Duration.ofMillis(10));
					}
					return method.invoke(transport, arguments);
				});
	}

}
