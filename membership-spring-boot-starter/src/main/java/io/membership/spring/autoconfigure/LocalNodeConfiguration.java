package io.membership.spring.autoconfigure;

import io.membership.gossip.Memberlist;
import io.membership.spring.internal.event.MembershipEventPublisher;
import io.membership.spring.internal.event.ParentEventForwarder;
import io.membership.spring.internal.handler.QueryThreads;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.spi.ClusterRuntime;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the runtime of the local member, and publishes its events. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnSingleCandidate(Memberlist.class)
class LocalNodeConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ClusterRuntime membershipClusterRuntime(ClusterRuntimeFactory factory) {
		return factory.createRuntime();
	}

	@Bean
	@ConditionalOnMissingBean
	MembershipEventPublisher membershipEventPublisher(ApplicationContext context,
			ObjectProvider<ClusterRuntime> runtime, MembershipProperties properties) {
		return new MembershipEventPublisher(context, () -> runtime.getObject().node(),
				new QueryThreads(context.getEnvironment(), properties.queries().maxConcurrentCalls()));
	}

	/** Defined in every context, because a child does not receive its parent's events. */
	@Bean
	ParentEventForwarder membershipParentEvents(ConfigurableApplicationContext context) {
		return new ParentEventForwarder(context);
	}

}
