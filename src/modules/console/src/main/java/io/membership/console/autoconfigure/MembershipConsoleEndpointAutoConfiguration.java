package io.membership.console.autoconfigure;

import java.util.Optional;

import io.membership.console.internal.actuate.ClusterConsoleEndpoint;
import io.membership.console.internal.actuate.ClusterConsoleEndpointWebExtension;
import io.membership.console.internal.history.HistoryLifecycle;
import io.membership.console.internal.overview.OverviewProvider;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.ClusterRuntime;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;

/**
 * Auto-configuration for the {@code clusterconsole} endpoint.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnWebApplication
@ConditionalOnClass({ WebEndpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnAvailableEndpoint(ClusterConsoleEndpoint.class)
@ConditionalOnSingleCandidate(ClusterRuntime.class)
@ImportRuntimeHints(ConsoleRuntimeHints.class)
public final class MembershipConsoleEndpointAutoConfiguration {

	@Bean
	OverviewProvider membershipConsoleOverviews(ApplicationContext context, ClusterRuntime runtime,
			ObjectProvider<PathMappedEndpoints> endpoints) {
		return new OverviewProvider(context, runtime.node(), endpoints::getIfAvailable);
	}

	@Bean
	ClusterConsoleEndpointWebExtension membershipClusterConsoleEndpointWebExtension(OverviewProvider overviews,
			Optional<HistoryLifecycle> history, ObjectProvider<PathMappedEndpoints> endpoints) {
		return new ClusterConsoleEndpointWebExtension(overviews, history.map(HistoryLifecycle::history).orElse(null),
				endpoints::getObject);
	}

	@Bean
	@ConditionalOnMissingBean
	ClusterConsoleEndpoint membershipClusterConsoleEndpoint(ClusterRuntime runtime,
			ObjectProvider<WebEndpointsSupplier> endpoints) {
		return new ClusterConsoleEndpoint(runtime.node(), endpoints::getObject);
	}

}
