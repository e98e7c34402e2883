package io.membership.discovery.autoconfigure;

import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.discovery.internal.actuate.ClusterServicesEndpoint;
import io.membership.discovery.internal.actuate.ClusterServicesEndpointWebExtension;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the {@code clusterservices} endpoint.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipServicesAutoConfiguration.class)
@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnAvailableEndpoint(ClusterServicesEndpoint.class)
@ConditionalOnSingleCandidate(ServiceDiscovery.class)
public final class MembershipServicesEndpointAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ClusterServicesEndpoint membershipClusterServicesEndpoint(CatalogRuntime runtime) {
		return new ClusterServicesEndpoint(runtime.discovery());
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBean(ClusterServicesEndpoint.class)
	@ConditionalOnAvailableEndpoint(endpoint = ClusterServicesEndpoint.class, exposure = EndpointExposure.WEB)
	ClusterServicesEndpointWebExtension membershipClusterServicesEndpointWebExtension(
			ClusterServicesEndpoint endpoint) {
		return new ClusterServicesEndpointWebExtension(endpoint);
	}

}
