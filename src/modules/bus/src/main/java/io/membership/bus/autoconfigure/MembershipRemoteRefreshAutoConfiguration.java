package io.membership.bus.autoconfigure;

import io.membership.bus.ClusterRefreshEvent;
import io.membership.bus.internal.RemoteEvents;
import io.membership.bus.internal.actuate.ClusterRefreshEndpoint;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.endpoint.event.RefreshEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Auto-configuration for refreshing the configuration of all members. Requires Spring
 * Cloud Context.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipRemoteEventsAutoConfiguration.class)
@ConditionalOnClass(RefreshEvent.class)
@ConditionalOnBean(RemoteEvents.class)
public final class MembershipRemoteRefreshAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	RemoteRefresh membershipRemoteRefresh(ApplicationEventPublisher events) {
		return new RemoteRefresh(events);
	}

	/** Translates a {@link ClusterRefreshEvent} into Spring Cloud's refresh event. */
	record RemoteRefresh(ApplicationEventPublisher eventPublisher)
			implements
				ApplicationListener<PayloadApplicationEvent<ClusterRefreshEvent>>,
				AopInfrastructureBean {

		@Override
		public void onApplicationEvent(PayloadApplicationEvent<ClusterRefreshEvent> event) {
			this.eventPublisher.publishEvent(new RefreshEvent(this, event.getPayload(), "cluster refresh"));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ WebEndpoint.class, ConditionalOnAvailableEndpoint.class })
	static class Endpoints {

		@Bean
		@ConditionalOnMissingBean
		@ConditionalOnAvailableEndpoint
		ClusterRefreshEndpoint membershipClusterRefreshEndpoint(ApplicationEventPublisher events) {
			return new ClusterRefreshEndpoint(events);
		}

	}

}
