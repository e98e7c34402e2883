package io.membership.console.autoconfigure;

import io.membership.console.internal.actuate.ClusterConsoleEndpoint;
import io.membership.console.internal.history.HistoryLifecycle;
import io.membership.console.internal.web.ConsoleFilter;
import io.membership.console.internal.web.ConsoleWebFilter;
import io.membership.console.internal.web.EventStreamFilter;
import io.membership.console.internal.web.EventStreamWebFilter;
import io.membership.spring.internal.spi.EndpointPath;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletPath;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.server.WebFilter;

/**
 * Registers the console and event stream filters in the management context, which may run
 * on a separate port.
 *
 * @since 0.1.0
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
public final class MembershipConsoleManagementContextConfiguration {

	private static final String CONSOLE_ENDPOINT_ID = "clusterconsole";

	/** The filters of a Spring MVC application. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	@ConditionalOnClass(DispatcherServletPath.class)
	static class ServletConfiguration {

		@Bean
		@ConditionalOnAvailableEndpoint(endpoint = ClusterConsoleEndpoint.class, exposure = EndpointExposure.WEB)
		ConsoleFilter membershipConsoleFilter(DispatcherServletPath servlet,
				ObjectProvider<PathMappedEndpoints> endpoints) {
			return new ConsoleFilter(new EndpointPath(servlet.getPrefix(), CONSOLE_ENDPOINT_ID, endpoints::getObject));
		}

		@Bean
		@ConditionalOnClass(JsonMapper.class)
		@ConditionalOnBean(HistoryLifecycle.class)
		EventStreamFilter membershipEventStreamFilter(DispatcherServletPath servlet,
				ObjectProvider<PathMappedEndpoints> endpoints, ObjectProvider<HistoryLifecycle> lifecycle) {
			return new EventStreamFilter(
					new EndpointPath(servlet.getPrefix(), CONSOLE_ENDPOINT_ID, endpoints::getObject),
					() -> lifecycle.getObject().history());
		}

	}

	/** The filters of a reactive web server. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	@ConditionalOnClass(WebFilter.class)
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnAvailableEndpoint(endpoint = ClusterConsoleEndpoint.class, exposure = EndpointExposure.WEB)
		ConsoleWebFilter membershipConsoleWebFilter(ObjectProvider<PathMappedEndpoints> endpoints) {
			return new ConsoleWebFilter(new EndpointPath("", CONSOLE_ENDPOINT_ID, endpoints::getObject));
		}

		@Bean
		@ConditionalOnClass(JsonMapper.class)
		@ConditionalOnBean(HistoryLifecycle.class)
		EventStreamWebFilter membershipEventStreamWebFilter(ObjectProvider<PathMappedEndpoints> endpoints,
				ObjectProvider<HistoryLifecycle> lifecycle) {
			return new EventStreamWebFilter(new EndpointPath("", CONSOLE_ENDPOINT_ID, endpoints::getObject),
					() -> lifecycle.getObject().history());
		}

	}

}
