package io.membership.channel.autoconfigure;

import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.metrics.TopicMeters;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.context.ClusterRuntime;
import io.membership.spring.internal.metrics.ClusterNameTag;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for the {@link Channels} of the application's member. They are added
 * before the member starts, so that other members know of them from its join on.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnSingleCandidate(ClusterRuntime.class)
public final class MembershipChannelsAutoConfiguration {

	@Bean
	@Lazy(false)
	ChannelsInitializer membershipChannelsInitializer(ClusterRuntime runtime) {
		return new ChannelsInitializer(runtime);
	}

	record ChannelsInitializer(ClusterRuntime runtime) implements InitializingBean, AopInfrastructureBean {

		@Override
		public void afterPropertiesSet() {
			Channels.of(this.runtime.node().membership());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterRegistry.class)
	static class TopicMetersConfiguration {

		@Bean
		TopicMeters membershipTopicMeters(ClusterRuntime runtime) {
			return new TopicMeters(InternalChannels.of(Channels.of(runtime.node().membership())).metrics(),
					ClusterNameTag.of(runtime.properties()));
		}

	}

}
