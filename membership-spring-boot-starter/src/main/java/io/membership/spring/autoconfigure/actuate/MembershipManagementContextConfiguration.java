package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.web.MemberHeaders;
import io.membership.spring.internal.web.MemberHeadersFilter;
import io.membership.spring.internal.web.MemberHeadersWebFilter;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Registers the filter that names the member in the responses of the endpoints. It
 * belongs to the management context, which may run on a separate port.
 *
 * @since 0.1.0
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
public final class MembershipManagementContextConfiguration {

	private static MemberHeaders headers(ObjectProvider<ClusterRuntime> runtime,
			ObjectProvider<PathMappedEndpoints> endpoints) {
		return new MemberHeaders(() -> runtime.getObject().node().memberlist(), endpoints::getObject);
	}

	/** The filter of a servlet application. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	@ConditionalOnSingleCandidate(ClusterRuntime.class)
	@ConditionalOnBean(PathMappedEndpoints.class)
	static class ServletConfiguration {

		@Bean
		MemberHeadersFilter membershipMemberHeadersFilter(ObjectProvider<ClusterRuntime> runtime,
				ObjectProvider<PathMappedEndpoints> endpoints) {
			return new MemberHeadersFilter(headers(runtime, endpoints));
		}

	}

	/** The filter of a WebFlux application. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	@ConditionalOnSingleCandidate(ClusterRuntime.class)
	@ConditionalOnBean(PathMappedEndpoints.class)
	static class ReactiveConfiguration {

		@Bean
		MemberHeadersWebFilter membershipMemberHeadersWebFilter(ObjectProvider<ClusterRuntime> runtime,
				ObjectProvider<PathMappedEndpoints> endpoints) {
			return new MemberHeadersWebFilter(headers(runtime, endpoints));
		}

	}

}
