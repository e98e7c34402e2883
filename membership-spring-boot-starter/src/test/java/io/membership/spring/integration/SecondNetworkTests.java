package io.membership.spring.integration;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.TransportFactory;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnUserEvent;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.ClusterRuntime;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** A member of a second network, defined as a bean next to the auto-configured one. */
class SecondNetworkTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class))
		.withUserConfiguration(WanConfiguration.class, Gateway.class)
		.withPropertyValues("membership.node-name=lan", "membership.bind-address=127.0.0.1", "membership.bind-port=0",
				"membership.profile=local");

	@Test
	void bothMembersRunAndOnlyTheQualifierSelectsTheSecondOne() {
		this.runner.run((context) -> {
			Gateway gateway = context.getBean(Gateway.class);
			assertThat(gateway.lan.name()).isEqualTo("lan");
			assertThat(gateway.wan.name()).isEqualTo("wan");
			assertThat(gateway.lan.memberlist().isRunning()).isTrue();
			assertThat(gateway.wan.memberlist().isRunning()).isTrue();
			assertThat(context.getBean(Cluster.class)).isSameAs(gateway.lan);
			assertThat(context.getBean(ClusterRuntime.class).node().membership()).isSameAs(gateway.lan);
			context.close();
			assertThat(gateway.wan.memberlist().isRunning()).isFalse();
		});
	}

	@Test
	void handlerMethodsAndTheTemplateBelongToTheAutoConfiguredMember() {
		this.runner.run((context) -> {
			Gateway gateway = context.getBean(Gateway.class);
			gateway.wan.publish("deploy", new byte[] { 'w' }, false).join();
			context.getBean(ClusterTemplate.class).publish("deploy", "lan");
			await("the event").until(() -> gateway.deployed.contains("lan"));
			assertThat(gateway.deployed).containsExactly("lan");
		});
	}

	@Configuration(proxyBeanMethods = false)
	static class WanConfiguration {

		@Bean(defaultCandidate = false, initMethod = "start")
		@Qualifier("wan")
		Cluster wanCluster(TransportFactory transports) {
			return InternalCluster.create(ClusterConfig.of(MemberlistConfig.wan("wan")
				.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))),
					transports);
		}

	}

	static class Gateway {

		private final List<String> deployed = new CopyOnWriteArrayList<>();

		private final Cluster lan;

		private final Cluster wan;

		Gateway(Cluster lan, @Qualifier("wan") Cluster wan) {
			this.lan = lan;
			this.wan = wan;
		}

		@OnUserEvent("deploy")
		void deploy(String version) {
			this.deployed.add(version);
		}

	}

}
