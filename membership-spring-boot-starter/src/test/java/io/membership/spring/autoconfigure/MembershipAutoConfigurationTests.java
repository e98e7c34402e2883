package io.membership.spring.autoconfigure;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.membership.ConfigException;
import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.AliveDelegate;
import io.membership.gossip.ConflictDelegate;
import io.membership.gossip.Delegates;
import io.membership.gossip.EventDelegate;
import io.membership.gossip.GossipObserver;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistFixture;
import io.membership.gossip.Membership;
import io.membership.gossip.MergeDelegate;
import io.membership.gossip.PingDelegate;
import io.membership.gossip.UserDelegate;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.TransportFactory;
import io.membership.spring.autoconfigure.actuate.MembershipEndpointAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipHealthContributorAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipInfoContributorAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipKeysEndpointAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipMetricsAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipSanitizingAutoConfiguration;
import io.membership.spring.internal.actuate.ClusterEndpoint;
import io.membership.spring.internal.actuate.ClusterEndpointWebExtension;
import io.membership.spring.internal.actuate.ClusterHealthIndicator;
import io.membership.spring.internal.actuate.ClusterInfoContributor;
import io.membership.spring.internal.actuate.ClusterKeysEndpoint;
import io.membership.spring.internal.actuate.TagSanitizer;
import io.membership.spring.internal.event.MembershipEventPublisher;
import io.membership.spring.internal.lifecycle.MembershipLeaveLifecycle;
import io.membership.spring.internal.lifecycle.MembershipTransportLifecycle;
import io.membership.spring.internal.metrics.ClusterMeters;
import io.membership.spring.internal.metrics.RoundTripTimer;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.testing.Verifies;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

class MembershipAutoConfigurationTests {

	private static final AutoConfigurations ALL = AutoConfigurations.of(MembershipAutoConfiguration.class,
			MembershipEndpointAutoConfiguration.class, MembershipHealthContributorAutoConfiguration.class,
			MembershipInfoContributorAutoConfiguration.class, MembershipMetricsAutoConfiguration.class,
			MembershipKeysEndpointAutoConfiguration.class, MembershipSanitizingAutoConfiguration.class);

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(ALL)
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.profile=local");

	private final ApplicationContextRunner memberlistRunner = this.runner
		.withPropertyValues("membership.protocol=memberlist");

	@Test
	void aRunningMemberCanBeInjected() {
		this.runner.run((context) -> {
			assertThat(context).hasSingleBean(Cluster.class)
				.hasSingleBean(ClusterConfig.class)
				.hasSingleBean(MemberlistConfig.class)
				.hasSingleBean(NettyTransportFactory.class)
				.hasSingleBean(MembershipEventPublisher.class)
				.hasSingleBean(MembershipTransportLifecycle.class)
				.hasSingleBean(MembershipLeaveLifecycle.class);
			Cluster cluster = context.getBean(Cluster.class);
			assertThat(context.getBean(Memberlist.class)).isSameAs(cluster.memberlist());
			assertThat(cluster.memberlist().isRunning()).isTrue();
			await("the members").until(() -> !cluster.allMembers().isEmpty());
		});
	}

	@Test
	void aMemberlistMemberCanBeInjectedIfConfigured() {
		this.memberlistRunner.run((context) -> {
			assertThat(context).hasSingleBean(Memberlist.class)
				.hasSingleBean(MemberlistConfig.class)
				.hasSingleBean(NettyTransportFactory.class)
				.hasSingleBean(MembershipEventPublisher.class)
				.hasSingleBean(MembershipTransportLifecycle.class)
				.hasSingleBean(MembershipLeaveLifecycle.class)
				.doesNotHaveBean(Cluster.class)
				.doesNotHaveBean(ClusterConfig.class);
			assertThat(context.getBean(Memberlist.class).isRunning()).isTrue();
			assertThat(context.getBean(Memberlist.class).localMember().status()).isEqualTo(MemberStatus.ALIVE);
		});
	}

	@Test
	void membershipCanBeInjectedWithEitherProtocol() {
		this.runner
			.run((context) -> assertThat(context.getBean(Membership.class)).isSameAs(context.getBean(Cluster.class)));
		this.memberlistRunner.run(
				(context) -> assertThat(context.getBean(Membership.class)).isSameAs(context.getBean(Memberlist.class)));
	}

	@Test
	void clusterSettingsAreCustomizedAfterTheProperties() {
		this.runner.withPropertyValues("membership.tags.role=web")
			.withBean("tags", ClusterConfigCustomizer.class, () -> (config) -> config.withTags(Map.of("role", "batch")))
			.run((context) -> assertThat(context.getBean(Cluster.class).config().tags()).containsEntry("role",
					"batch"));
	}

	@Test
	void anEmptyValueForASerfOnlyPropertyIsIgnored() {
		this.memberlistRunner
			.withPropertyValues("membership.seeds.mdns=", "membership.snapshot.path=",
					"membership.encryption.keyring-file=", "membership.encryption.required=false",
					"membership.event-handlers=")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void aUserDefinedClusterIsStartedAndStopped() {
		List<Cluster> clusters = new ArrayList<>();
		this.runner.withUserConfiguration(OwnCluster.class).run((context) -> {
			assertThat(context).hasSingleBean(Cluster.class)
				.hasSingleBean(Memberlist.class)
				.doesNotHaveBean(MemberlistConfig.class)
				.doesNotHaveBean(ClusterConfig.class);
			assertThat(context.getBean(Memberlist.class).isRunning()).isTrue();
			clusters.add(context.getBean(Cluster.class));
		});
		assertThat(clusters.get(0).memberlist().isRunning()).isFalse();
	}

	@Test
	void hooksThatSerfLeavesToTheApplicationArePickedUp() {
		this.runner.withBean(MergeDelegate.class, () -> (members) -> null)
			.withBean(AliveDelegate.class, () -> (member) -> null)
			.withBean(GossipObserver.class, () -> new GossipObserver() {
			})
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(Cluster.class));
	}

	@Test
	void theMemberStopsWithTheContext() {
		List<Memberlist> memberlists = new ArrayList<>();
		this.runner.run((context) -> memberlists.add(context.getBean(Memberlist.class)));
		assertThat(memberlists.get(0).isRunning()).isFalse();
	}

	@Test
	void aDisabledMemberLeavesOnlyKeySanitization() {
		this.runner.withPropertyValues("membership.enabled=false", "management.endpoints.web.exposure.include=*")
			.withBean(SimpleMeterRegistry.class)
			.run((context) -> {
				assertThat(context).doesNotHaveBean(Memberlist.class)
					.doesNotHaveBean(MembershipProperties.class)
					.doesNotHaveBean(TransportFactory.class)
					.doesNotHaveBean(MembershipEventPublisher.class)
					.doesNotHaveBean(MembershipTransportLifecycle.class)
					.hasSingleBean(SanitizingFunction.class);
				assertBacksOff(context, ClusterEndpoint.class, ClusterHealthIndicator.class,
						ClusterInfoContributor.class, ClusterMeters.class, RoundTripTimer.class);
			});
	}

	@Test
	void theNameIsDerivedFromTheApplicationName() {
		this.runner.withPropertyValues("spring.application.name=orders", "server.port=8081")
			.run((context) -> assertThat(context.getBean(MemberlistConfig.class).name()).startsWith("orders-")
				.endsWith("-8081"));
	}

	@Test
	void theNameCanBeChosen() {
		this.runner.withPropertyValues("membership.node-name= a b ")
			.run((context) -> assertThat(context.getBean(MemberlistConfig.class).name()).isEqualTo("a b"));
	}

	@Test
	void customizersAreAppliedInOrderAfterTheProperties() {
		this.runner.withPropertyValues("membership.cluster-name=properties")
			.withUserConfiguration(Customizers.class)
			.run((context) -> assertThat(context.getBean(MemberlistConfig.class).label()).isEqualTo("last"));
	}

	@Test
	void aUserDefinedMemberIsStartedAndStoppedButNotConfigured() {
		Memberlist own = MemberlistFixture.memberlist(MemberlistFixture.member("own", MemberStatus.ALIVE));
		given(own.isRunning()).willReturn(false, true);
		this.runner.withBean("own", Memberlist.class, () -> own).run((context) -> {
			assertThat(context).hasSingleBean(Memberlist.class)
				.doesNotHaveBean(MemberlistConfig.class)
				.doesNotHaveBean(TransportFactory.class)
				.hasSingleBean(MembershipTransportLifecycle.class);
			verify(own).start();
			verify(own, never()).shutdown();
		});
		verify(own).leave(any());
		verify(own).shutdown();
	}

	@Test
	void userDefinedSettingsReplaceTheProperties() {
		MemberlistConfig own = MemberlistConfig.local("own")
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
		this.runner.withBean(MemberlistConfig.class, () -> own)
			.run((context) -> assertThat(context.getBean(Cluster.class).config().memberlist()).isSameAs(own));
	}

	@Test
	void aUserDefinedTransportReplacesNetty() {
		this.runner.withUserConfiguration(OwnTransport.class).run((context) -> {
			assertThat(context).hasSingleBean(TransportFactory.class).doesNotHaveBean("membershipTransportFactory");
			assertThat(context.getBean(OwnTransport.class).bound).isEqualTo(1);
		});
	}

	@Test
	void twoUserDefinedMembersAreLeftAlone() {
		Memberlist first = mock(InternalMemberlist.class);
		Memberlist second = mock(InternalMemberlist.class);
		this.runner.withBean("first", Memberlist.class, () -> first)
			.withBean("second", Memberlist.class, () -> second)
			.run((context) -> {
				assertThat(context).hasNotFailed()
					.doesNotHaveBean(MembershipTransportLifecycle.class)
					.doesNotHaveBean(MembershipLeaveLifecycle.class);
				assertBacksOff(context, ClusterEndpoint.class, ClusterHealthIndicator.class, ClusterMeters.class);
			});
	}

	@Test
	void leavingCanBeDisabled() {
		this.runner.withPropertyValues("membership.leave.on-shutdown=false")
			.run((context) -> assertThat(context).doesNotHaveBean(MembershipLeaveLifecycle.class)
				.hasSingleBean(MembershipTransportLifecycle.class));
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "membership.leave.timeout=-1s", "membership.wait-for-join=-1s", "membership.versions.serf=6" })
	void anUnusableConfigurationFailsStartup(String property) {
		this.runner.withPropertyValues(property).run((context) -> assertThat(context).hasFailed());
	}

	@Test
	void delegateBeansArePickedUp() {
		this.memberlistRunner.withUserConfiguration(AllDelegates.class)
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(Memberlist.class));
	}

	@Test
	void severalLocalStatesAreAnError() {
		this.memberlistRunner.withBean("first", StatefulDelegate.class)
			.withBean("second", StatefulDelegate.class)
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageContaining("Only one UserDelegate bean may provide local state")
				.hasMessageContaining(StatefulDelegate.class.getName()));
	}

	@Test
	void theEndpointIsCreatedOnlyIfItIsExposed() {
		this.runner.run((context) -> assertBacksOff(context, ClusterEndpoint.class));
		this.runner.withPropertyValues("management.endpoints.jmx.exposure.include=cluster", "spring.jmx.enabled=true")
			.run((context) -> assertThat(context).hasSingleBean(ClusterEndpoint.class)
				.doesNotHaveBean(ClusterEndpointWebExtension.class));
		new WebApplicationContextRunner().withConfiguration(ALL)
			.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"management.endpoints.web.exposure.include=cluster")
			.run((context) -> assertThat(context).hasSingleBean(ClusterEndpoint.class)
				.hasSingleBean(ClusterEndpointWebExtension.class));
	}

	@Test
	void customizersChangeTheSettingsOfBothLayers() {
		this.runner.withBean(ClusterConfigCustomizer.class, () -> (config) -> config.withTags(Map.of("role", "web")))
			.withBean(MemberlistConfigCustomizer.class, () -> (config) -> config.withLabel("custom"))
			.run((context) -> {
				ClusterConfig config = context.getBean(Cluster.class).config();
				assertThat(config.memberlist().label()).isEqualTo("custom");
				assertThat(config.tags()).containsEntry("role", "web");
			});
	}

	@Test
	void theKeysEndpointRequiresSerfsProtocol() {
		WebApplicationContextRunner web = new WebApplicationContextRunner().withConfiguration(ALL)
			.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"management.endpoints.web.exposure.include=*");
		web.run((context) -> assertThat(context).hasSingleBean(ClusterKeysEndpoint.class));
		web.withPropertyValues("membership.protocol=memberlist")
			.run((context) -> assertThat(context).hasSingleBean(ClusterEndpoint.class)
				.doesNotHaveBean(ClusterKeysEndpoint.class));
	}

	@ParameterizedTest
	@CsvSource(quoteCharacter = '"', value = { "\"serf \",SERF", "Serf,SERF", "\"\",SERF", "\"memberlist \",MEMBERLIST",
			"member-list,MEMBERLIST" })
	void theProtocolIsReadAsLenientlyAsOtherProperties(String text, MembershipProperties.Protocol protocol) {
		this.runner.withPropertyValues("membership.protocol=" + text)
			.run((context) -> assertThat(context).hasSingleBean(Memberlist.class)
				.getBeans(Cluster.class)
				.hasSize((protocol == MembershipProperties.Protocol.SERF) ? 1 : 0));
	}

	@Test
	void theEndpointCanBeDisabled() {
		this.runner
			.withPropertyValues("management.endpoints.web.exposure.include=*",
					"management.endpoint.cluster.access=NONE")
			.run((context) -> assertBacksOff(context, ClusterEndpoint.class));
	}

	@Test
	void aUserDefinedEndpointReplacesTheDefault() {
		ClusterEndpoint own = new ClusterEndpoint(new LocalNode(mock(InternalMemberlist.class)),
				new TagSanitizer(List.of()), List.of());
		this.runner.withPropertyValues("management.endpoints.web.exposure.include=cluster")
			.withBean("own", ClusterEndpoint.class, () -> own)
			.run((context) -> assertThat(context.getBean(ClusterEndpoint.class)).isSameAs(own));
	}

	@Test
	void aChildContextNeitherStartsNorStopsTheMemberOfItsParent() {
		this.runner.run((parent) -> {
			this.runner.withParent(parent).run((child) -> {
				assertThat(child.getBean(Cluster.class)).isSameAs(parent.getBean(Cluster.class));
				assertThat(child.getBeanNamesForType(MembershipTransportLifecycle.class)).isEmpty();
				assertThat(child.getBeanNamesForType(MembershipLeaveLifecycle.class)).isEmpty();
			});
			assertThat(parent.getBean(Memberlist.class).isRunning()).isTrue();
		});
	}

	@Test
	void healthCanBeDisabled() {
		this.runner.run((context) -> assertThat(context).hasSingleBean(ClusterHealthIndicator.class)
			.hasBean("clusterHealthIndicator"));
		this.runner.withPropertyValues("management.health.cluster.enabled=false")
			.run((context) -> assertBacksOff(context, ClusterHealthIndicator.class));
		this.runner.withPropertyValues("management.health.defaults.enabled=false")
			.run((context) -> assertBacksOff(context, ClusterHealthIndicator.class));
	}

	@Test
	void aUserDefinedHealthIndicatorReplacesTheDefault() {
		this.runner.withBean("clusterHealthIndicator", HealthIndicator.class, () -> () -> null)
			.run((context) -> assertBacksOff(context, ClusterHealthIndicator.class));
	}

	@Test
	void infoCanBeDisabled() {
		this.runner.run((context) -> assertThat(context).hasSingleBean(ClusterInfoContributor.class));
		this.runner.withPropertyValues("management.info.cluster.enabled=false")
			.run((context) -> assertBacksOff(context, ClusterInfoContributor.class));
	}

	@Test
	void metersNeedARegistry() {
		this.runner.run((context) -> assertBacksOff(context, ClusterMeters.class, RoundTripTimer.class));
		this.runner.withBean(SimpleMeterRegistry.class)
			.run((context) -> assertThat(context).hasSingleBean(ClusterMeters.class)
				.hasSingleBean(RoundTripTimer.class)
				.hasSingleBean(GossipObserver.class));
		this.memberlistRunner.withBean(SimpleMeterRegistry.class)
			.run((context) -> assertThat(context).hasSingleBean(ClusterMeters.class));
	}

	@Test
	void userDefinedMetersReplaceTheDefaults() {
		RoundTripTimer timers = new RoundTripTimer(io.micrometer.core.instrument.Tags.empty());
		this.runner.withBean(SimpleMeterRegistry.class)
			.withBean("own", RoundTripTimer.class, () -> timers)
			.run((context) -> assertThat(context.getBean(RoundTripTimer.class)).isSameAs(timers));
	}

	@Test
	void theClusterNameIsATag() {
		this.runner.withBean(SimpleMeterRegistry.class)
			.withPropertyValues("membership.cluster-name=orders")
			.run((context) -> {
				MeterRegistry registry = context.getBean(MeterRegistry.class);
				context.getBean(ClusterMeters.class).bindTo(registry);
				assertThat(registry.get("membership.health.score").tag("membership.cluster", "orders").gauges())
					.hasSize(1);
			});
	}

	@ParameterizedTest
	@ValueSource(classes = { MemberlistConfig.class, ClusterConfig.class, Memberlist.class, Cluster.class })
	<T> void anApplicationBeanIsUsedEvenIfItHasTheNameOfTheBeanThatItReplaces(Class<T> type) {
		this.runner.withPropertyValues("membership.node-name=custom").run((source) -> {
			ClusterConfig config = source.getBean(ClusterConfig.class);
			Object bean = switch (type.getSimpleName()) {
				case "Cluster" -> Cluster.create(config);
				case "Memberlist" -> Memberlist.create(config.memberlist(), Delegates.none());
				default -> source.getBean(type);
			};
			this.runner.withBean("membership" + type.getSimpleName(), type, () -> type.cast(bean))
				.run((context) -> assertThat(context.getBean(ClusterRuntime.class).node().memberlist().config().name())
					.isEqualTo("custom"));
		});
	}

	@Test
	void aRegisteredSingletonIsUsedEvenIfItHasTheNameOfTheBeanThatItReplaces() {
		TransportFactory transports = (options) -> {
			throw new IllegalStateException("custom transport");
		};
		this.runner
			.withInitializer(
					(context) -> context.getBeanFactory().registerSingleton("membershipTransportFactory", transports))
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("custom transport"));
	}

	@ParameterizedTest
	@CsvSource({ "encryption.required, true", "encryption.keys, AQEBAQEBAQEBAQEBAQEBAQ==",
			"encryption.keyring-file, keyring", "ssl.bundle, members", "transport.cidrs-allowed, 127.0.0.0/8",
			"ssl.peer-name, ${UNSET}" })
	@Verifies({ "encryption-configured", "security-missing-key" })
	void userDefinedSettingsWithoutAConfiguredProtectionFailStartup(String setting, String value) {
		MemberlistConfig own = MemberlistConfig.local("own")
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
		assertRefuses(setting,
				this.runner.withPropertyValues("membership." + setting + "=" + value)
					.withBean(ClusterConfig.class, () -> ClusterConfig.of(own))
					.withBean(MemberlistConfig.class, () -> own));
	}

	@Test
	void aCustomizerCannotRemoveAConfiguredKey() {
		assertRefuses("encryption.keys",
				withKeyring(Keyring.empty()).withPropertyValues("membership.encryption.keys=AQEBAQEBAQEBAQEBAQEBAQ=="));
	}

	@Test
	void aCustomizerCanSupplyARequiredKey() {
		withKeyring(Keyring.of(List.of(new byte[16]))).withPropertyValues("membership.encryption.required=true")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@CsvSource({ "encryption.keyring-file, missing", "encryption.keyring-file, ''", "ssl.bundle, ''" })
	@Verifies({ "encryption-configured", "security-missing-key" })
	void aMissingKeyringFileOrBundleNameDoesNotMeanPlaintext(String setting, String value) {
		assertRefuses(setting, this.runner.withPropertyValues("membership." + setting + "=" + value));
	}

	@Test
	void aMaskedTagCannotBeGuessedWithAFilter() {
		this.runner
			.withPropertyValues("membership.tags.password=secret", "membership.tags.role=web",
					"management.endpoints.web.exposure.include=cluster")
			.run((context) -> {
				ClusterEndpoint endpoint = context.getBean(ClusterEndpoint.class);
				assertThat(endpoint.cluster(null, List.of("role=web"), null).members()).hasSize(1);
				assertThat(endpoint.cluster(null, List.of("password=secret"), null).members()).isEmpty();
			});
	}

	@Test
	void aMaskedTagCannotBeGuessedWithAQuery() {
		this.runner.withPropertyValues("management.endpoints.web.exposure.include=cluster").run((context) -> {
			ClusterEndpointWebExtension web = new ClusterEndpointWebExtension(context.getBean(ClusterEndpoint.class));
			assertThat(
					web.send("queries", "any", null, null, null, List.of("password=^s"), true, null, null).getStatus())
				.isEqualTo(400);
		});
	}

	@Test
	void anAddressSelectsMembersButCannotBeUsedToGuessAMaskedUrl() {
		this.runner
			.withPropertyValues("membership.tags.grpc-address=10.0.0.5:9090",
					"membership.tags.url=http://admin:1234@db", "management.endpoints.web.exposure.include=cluster")
			.run((context) -> {
				ClusterEndpoint endpoint = context.getBean(ClusterEndpoint.class);
				List<String> address = List.of("grpc-address=10.0.0.5:9090");
				assertThat(endpoint.cluster(null, address, null).members()).hasSize(1);
				ClusterEndpointWebExtension web = new ClusterEndpointWebExtension(endpoint);
				String timeout = "50ms";
				assertThat(web.send("queries", "any", null, null, null, address, true, null, timeout).getStatus())
					.isEqualTo(200);
				List<String> guess = List.of("url=http://admin:1@db");
				assertThat(web.send("queries", "any", null, null, null, guess, true, null, timeout).getStatus())
					.isEqualTo(400);
			});
	}

	private ApplicationContextRunner withKeyring(Keyring keyring) {
		return this.runner.withBean(ClusterConfigCustomizer.class, () -> (config) -> config
			.withMemberlist((gossip) -> gossip.withEncryption((encryption) -> encryption.withKeyring(keyring))));
	}

	private static void assertRefuses(String setting, ApplicationContextRunner runner) {
		runner.run((context) -> assertThat(context).getFailure()
			.rootCause()
			.isInstanceOfSatisfying(ConfigException.class, (ex) -> assertThat(ex.setting()).isEqualTo(setting)));
	}

	private static void assertBacksOff(AssertableApplicationContext context, Class<?>... types) {
		assertThat(context).hasNotFailed();
		for (Class<?> type : types) {
			assertThat(context).doesNotHaveBean(type);
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Customizers {

		@Bean
		@Order(2)
		MemberlistConfigCustomizer last() {
			return (config) -> config.withLabel("last");
		}

		@Bean
		@Order(1)
		MemberlistConfigCustomizer first() {
			return (config) -> config.withLabel("first");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnCluster {

		@Bean
		Cluster ownCluster() {
			MemberlistConfig gossip = MemberlistConfig.local("own")
				.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
			return InternalCluster.create(ClusterConfig.of(gossip), new NettyTransportFactory());
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnTransport {

		private final NettyTransportFactory netty = new NettyTransportFactory();

		int bound;

		@Bean(destroyMethod = "")
		TransportFactory ownTransportFactory() {
			return (options) -> {
				this.bound++;
				return this.netty.bind(options);
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class AllDelegates {

		@Bean
		EventDelegate events() {
			return (event) -> {
			};
		}

		@Bean
		UserDelegate user() {
			return new StatefulDelegate();
		}

		@Bean
		ConflictDelegate conflict() {
			return (existing, other) -> {
			};
		}

		@Bean
		MergeDelegate merge() {
			return (members) -> null;
		}

		@Bean
		AliveDelegate alive() {
			return (member) -> null;
		}

		@Bean
		PingDelegate ping() {
			return (member, roundTrip, payload) -> {
			};
		}

		@Bean
		GossipObserver observer() {
			return new GossipObserver() {
			};
		}

		@Bean
		Delegates notPickedUp() {
			return Delegates.none();
		}

	}

	static class StatefulDelegate implements UserDelegate {

		@Override
		public byte[] localState(boolean join) {
			return new byte[] { 1 };
		}

	}

}
