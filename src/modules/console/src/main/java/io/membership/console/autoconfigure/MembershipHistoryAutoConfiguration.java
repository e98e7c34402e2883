package io.membership.console.autoconfigure;

import io.membership.cluster.Cluster;
import io.membership.console.internal.actuate.ClusterConsoleEndpoint;
import io.membership.console.internal.history.CoordinationRecorder;
import io.membership.console.internal.history.HistoryLifecycle;
import io.membership.jobs.event.CoordinationApplicationEvent;
import io.membership.spring.autoconfigure.actuate.MembershipEndpointAutoConfiguration;
import io.membership.spring.internal.spi.ClusterRuntime;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Auto-configuration for the event history of the console, which requires Serf's protocol
 * and the {@code cluster} endpoint.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
		after = { MembershipEndpointAutoConfiguration.class, MembershipConsoleEndpointAutoConfiguration.class })
@ConditionalOnClass({ WebEndpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnBean(value = { Cluster.class, ClusterConsoleEndpoint.class },
		name = "membershipClusterEndpointWebExtension")
public final class MembershipHistoryAutoConfiguration {

	@Bean
	HistoryLifecycle membershipHistoryLifecycle(ApplicationContext context, ClusterRuntime runtime) {
		return new HistoryLifecycle(context, runtime.node());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(CoordinationApplicationEvent.class)
	static class Jobs {

		@Bean
		CoordinationRecorder membershipCoordinationRecorder(HistoryLifecycle lifecycle) {
			return new CoordinationRecorder(lifecycle.history());
		}

	}

}
