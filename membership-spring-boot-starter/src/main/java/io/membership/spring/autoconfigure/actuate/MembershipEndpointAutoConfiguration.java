package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.actuate.ClusterEndpointContributor;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.actuate.ClusterEndpoint;
import io.membership.spring.internal.actuate.ClusterEndpointWebExtension;
import io.membership.spring.internal.actuate.TagSanitizer;
import io.membership.spring.internal.spi.ClusterRuntime;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the {@code cluster} endpoint.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnAvailableEndpoint(ClusterEndpoint.class)
@ConditionalOnSingleCandidate(ClusterRuntime.class)
public final class MembershipEndpointAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ClusterEndpoint membershipClusterEndpoint(ClusterRuntime runtime, ObjectProvider<SanitizingFunction> sanitizing,
			ObjectProvider<ClusterEndpointContributor> contributors) {
		return new ClusterEndpoint(runtime.node(), new TagSanitizer(sanitizing.orderedStream().toList()),
				contributors.orderedStream().toList());
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBean(ClusterEndpoint.class)
	@ConditionalOnAvailableEndpoint(endpoint = ClusterEndpoint.class, exposure = EndpointExposure.WEB)
	ClusterEndpointWebExtension membershipClusterEndpointWebExtension(ClusterEndpoint endpoint) {
		return new ClusterEndpointWebExtension(endpoint);
	}

}
