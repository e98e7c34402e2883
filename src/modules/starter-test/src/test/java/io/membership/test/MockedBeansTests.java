package io.membership.test;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.agent.internal.AgentLog;
import io.membership.bus.cache.ClusterCaches;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.channel.ReplicatedMaps;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.GossipObserver;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.TransportFactory;
import io.membership.jobs.Owners;
import io.membership.jobs.Quorum;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.PayloadCodec;
import io.membership.spring.actuate.ClusterEndpointContributor;
import io.membership.spring.internal.actuate.ClusterEndpoint;
import io.membership.spring.internal.actuate.ClusterHealthIndicator;
import io.membership.spring.internal.actuate.ClusterInfoContributor;
import io.membership.spring.internal.spi.PayloadConverter;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.HandlerExceptionResolver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mockingDetails;

/** A test can replace what the application injects, and the starter runs as always. */
@Tag("ci")
class MockedBeansTests {

	@Nested
	@SpringBootTest
	@MockitoBean(types = { Cluster.class, ClusterTemplate.class, Memberlist.class, MemberlistConfig.class,
			ClusterConfig.class, TransportFactory.class, PayloadCodec.class, PayloadConverter.class,
			ServiceDiscovery.class, ServiceCatalog.class, LocalServices.class, CatalogConfig.class, AgentLog.class,
			ClusterEndpoint.class, ClusterHealthIndicator.class, ClusterInfoContributor.class, ServiceRegistry.class,
			Registration.class, DiscoveryClient.class, Quorum.class, Owners.class, ClusterCaches.class,
			ReplicatedMaps.class })
	class AllAtOnce {

		@Autowired
		private ApplicationContext context;

		@Autowired
		private Cluster cluster;

		@Test
		void leaveTheApplicationRunning() {
			assertThat(mockingDetails(this.cluster).isMock()).isTrue();
			assertThat(mockingDetails(this.context.getBean(ServiceCatalog.class)).isMock()).isTrue();
		}

		@Test
		void areAllBeansThatApplicationsMayInject() {
			List<Class<?>> mocked = Arrays.asList(AllAtOnce.class.getAnnotationsByType(MockitoBean.class)[0].types());
			Set<String> missed = Arrays.stream(this.context.getBeanDefinitionNames())
				.filter((name) -> name.startsWith("membership") || name.startsWith("cluster"))
				.map(this.context::getType)
				.filter((type) -> type != null && type.getName().startsWith("io.membership."))
				.filter((type) -> !type.isAnnotationPresent(ConfigurationProperties.class)
						&& !type.getSimpleName().matches(".*Runtimes?"))
				.filter((type) -> Modifier.isPublic(type.getModifiers()))
				.filter((type) -> !type.getName().contains(".internal.") || Stream.of(type.getInterfaces())
					.map(Class::getName)
					.anyMatch((name) -> name.matches("io\\.membership\\.(?!.*internal).*")))
				// callbacks, which applications define but do not inject
				.filter((type) -> !GossipObserver.class.isAssignableFrom(type)
						&& !ClusterEndpointContributor.class.isAssignableFrom(type))
				.filter((type) -> !OperationInvokerAdvisor.class.isAssignableFrom(type)
						&& !HandlerExceptionResolver.class.isAssignableFrom(type))
				.filter((type) -> mocked.stream().noneMatch((mock) -> mock.isAssignableFrom(type)))
				.map(ClassUtils::getShortName)
				.collect(Collectors.toCollection(TreeSet::new));
			assertThat(missed).isEmpty();
		}

	}

	@Nested
	@SpringBootTest
	class TheCluster {

		@MockitoBean
		private Cluster cluster;

		@Autowired
		private ClusterTemplate template;

		@Autowired
		private Memberlist memberlist;

		@Test
		void isNotBehindTheTemplate() {
			assertThat(this.template.members()).hasSize(1);
		}

		@Test
		void isNotTheMemberThatRuns() {
			assertThat(this.memberlist.gossipMembers()).hasSize(1);
		}

	}

	@Nested
	@SpringBootTest
	class TheCatalog {

		@MockitoBean
		private ServiceCatalog catalog;

		@Test
		void answersAsStubbed() {
			given(this.catalog.services()).willReturn(Set.of("stock"));
			assertThat(this.catalog.services()).containsExactly("stock");
		}

	}

}
