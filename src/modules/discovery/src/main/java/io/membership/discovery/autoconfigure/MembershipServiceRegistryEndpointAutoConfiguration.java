package io.membership.discovery.autoconfigure;

import io.membership.discovery.cloud.MembershipServiceRegistry;
import io.membership.discovery.internal.cloud.ServiceRegistryEndpointWebExtension;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of clear errors for Spring Cloud's {@code serviceregistry} endpoint.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipDiscoveryClientAutoConfiguration.class,
		afterName = "org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration")
@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class, ServiceRegistryEndpoint.class })
@ConditionalOnBean({ ServiceRegistryEndpoint.class, MembershipServiceRegistry.class })
@ConditionalOnAvailableEndpoint(endpoint = ServiceRegistryEndpoint.class, exposure = EndpointExposure.WEB)
public final class MembershipServiceRegistryEndpointAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ServiceRegistryEndpointWebExtension membershipServiceRegistryEndpointWebExtension(
			ServiceRegistryEndpoint endpoint) {
		return new ServiceRegistryEndpointWebExtension(endpoint);
	}

}
