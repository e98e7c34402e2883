package io.membership.channel.autoconfigure;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMaps;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.actuate.ChannelsEndpointContributor;
import io.membership.channel.internal.metrics.StateMeters;
import io.membership.channel.internal.metrics.TopicMeters;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MeterRegistrar;
import io.membership.spring.internal.spi.PayloadConverter;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for the {@link Channels} and the {@link ReplicatedMaps} of the
 * application's member. They are added before the member starts, so that other members
 * know of them from its join on.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnSingleCandidate(ClusterRuntime.class)
public final class MembershipChannelsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	MapEventPublisher membershipMapEventPublisher(ApplicationContext context, ClusterRuntime runtime,
			PayloadConverter payloads) {
		return new MapEventPublisher(context, runtime, payloads);
	}

	@Bean
	@ConditionalOnMissingBean
	ReplicatedMaps membershipReplicatedMaps(MapEventPublisher publisher) {
		return publisher.maps();
	}

	@Bean
	@ConditionalOnMissingBean
	ChannelsEndpointContributor membershipChannelsEndpointContributor(ClusterRuntime runtime,
			MapEventPublisher publisher) {
		return new ChannelsEndpointContributor(InternalChannels.of(Channels.of(runtime.node().membership())),
				publisher.maps());
	}

	@Bean
	@Lazy(false)
	StateWait membershipChannelStateWait(ClusterRuntime runtime, MapEventPublisher publisher) {
		InternalChannels channels = InternalChannels.of(Channels.of(runtime.node().membership()));
		channels.setLeaveTimeout(runtime.leaveTimeout());
		// With memberlist's protocol, a member normally leaves as soon as the shutdown
		// begins. Postpone that, or the changes of the remaining work would be lost.
		runtime.postponeLeaveIf(channels::hasChannelOffEventLoop);
		return new StateWait(runtime, channels, publisher.maps());
	}

	@Bean
	static MapListenerFactory membershipMapListenerFactory() {
		return new MapListenerFactory();
	}

	@Bean
	static LazyInitializationExcludeFilter membershipEagerMapOwners(ConfigurableListableBeanFactory beanFactory) {
		return new EagerMapOwners(beanFactory);
	}

	@Bean
	StateWaitLifecycle membershipChannelStateAfterModules(StateWait wait) {
		return new StateWaitLifecycle(wait::awaitState, LifecyclePhases.AFTER_MODULES);
	}

	@Bean
	StateWaitLifecycle membershipChannelStateBeforeWebServer(StateWait wait) {
		return new StateWaitLifecycle(wait::beforeWebServer, LifecyclePhases.BEFORE_WEB_SERVER);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterRegistry.class)
	static class TopicMetersConfiguration {

		@Bean
		TopicMeters membershipTopicMeters(ClusterRuntime runtime) {
			return new TopicMeters(InternalChannels.of(Channels.of(runtime.node().membership())).metrics(),
					MeterRegistrar.tagsOf(runtime));
		}

		@Bean
		StateMeters membershipStateMeters(ClusterRuntime runtime, MapEventPublisher publisher) {
			return new StateMeters(InternalChannels.of(Channels.of(runtime.node().membership())), publisher.maps(),
					MeterRegistrar.tagsOf(runtime));
		}

	}

}
