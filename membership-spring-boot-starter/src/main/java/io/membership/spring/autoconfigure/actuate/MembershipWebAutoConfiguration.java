package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.actuate.ClusterHostAdvisor;
import io.membership.spring.actuate.ClusterHostWebFilter;
import io.membership.spring.web.AllowedHosts;
import io.membership.spring.web.AllowedHostsFilter;
import io.membership.spring.web.AllowedHostsWebFilter;
import jakarta.servlet.Filter;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.server.WebFilter;

/**
 * Auto-configuration of the check of the Host header, which protects against DNS
 * rebinding.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnWebApplication
@EnableConfigurationProperties(MembershipWebProperties.class)
public final class MembershipWebAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	AllowedHosts membershipAllowedHosts(MembershipWebProperties properties) {
		return new AllowedHosts(properties.allowedHosts());
	}

	/** The check in a servlet application. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	@ConditionalOnClass({ Filter.class, RequestContextHolder.class })
	static class ServletConfiguration {

		@Bean
		@ConditionalOnMissingBean
		@ConditionalOnBooleanProperty("membership.web.check-all-requests")
		AllowedHostsFilter membershipAllowedHostsFilter(AllowedHosts hosts) {
			return new AllowedHostsFilter(hosts);
		}

		/** The part that needs the actuator. */
		@Configuration(proxyBeanMethods = false)
		@ConditionalOnClass(OperationInvokerAdvisor.class)
		static class EndpointConfiguration {

			@Bean
			ClusterHostAdvisor membershipClusterHostAdvisor(AllowedHosts hosts) {
				return new ClusterHostAdvisor(hosts);
			}

		}

	}

	/** The check in a reactive application. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	@ConditionalOnClass(WebFilter.class)
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnMissingBean
		@ConditionalOnBooleanProperty("membership.web.check-all-requests")
		AllowedHostsWebFilter membershipAllowedHostsWebFilter(AllowedHosts hosts) {
			return new AllowedHostsWebFilter(hosts);
		}

		/** The part that needs the actuator. */
		@Configuration(proxyBeanMethods = false)
		@ConditionalOnClass(PathMappedEndpoints.class)
		static class EndpointConfiguration {

			@Bean
			ClusterHostWebFilter membershipClusterHostWebFilter(AllowedHosts hosts,
					ObjectProvider<PathMappedEndpoints> endpoints) {
				return new ClusterHostWebFilter(hosts, endpoints::getIfAvailable);
			}

		}

	}

}
