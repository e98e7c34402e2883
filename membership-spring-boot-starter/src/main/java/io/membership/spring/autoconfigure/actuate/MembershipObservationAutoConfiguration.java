package io.membership.spring.autoconfigure.actuate;

import io.membership.cluster.Cluster;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.metrics.ClusterNameTag;
import io.membership.spring.internal.observation.MicrometerMessageObserver;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.observation.MessageProcessObservationConvention;
import io.membership.spring.observation.MessageSendObservationConvention;
import io.micrometer.observation.ObservationRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of observations of user events, queries and their handlers.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class,
		afterName = "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration")
@ConditionalOnClass(ObservationRegistry.class)
@ConditionalOnBean(ObservationRegistry.class)
@ConditionalOnSingleCandidate(ClusterRuntime.class)
public final class MembershipObservationAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(Cluster.class)
	MessageObserver membershipMessageObserver(ObjectProvider<ObservationRegistry> registry,
			ObjectProvider<MessageSendObservationConvention> send,
			ObjectProvider<MessageProcessObservationConvention> process, MembershipProperties properties) {
		return new MicrometerMessageObserver(registry::getObject, send.getIfAvailable(), process.getIfAvailable(),
				ClusterNameTag.value(properties));
	}

}
