package io.membership.spring.actuate;

import java.util.List;

import io.membership.Internal;
import io.membership.spring.web.AllowedHosts;
import io.membership.spring.web.AllowedHostsFilter;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Rejects requests that change a cluster if they are not authenticated and their {@code
 * Host} header is not allowed: a website may have sent them through an operator's browser
 * (DNS rebinding). In a reactive application {@link ClusterHostWebFilter} does the same.
 */
@Internal
public final class ClusterHostAdvisor implements OperationInvokerAdvisor, AopInfrastructureBean {

	private static final int FORBIDDEN = 403;

	private final AllowedHosts hosts;

	/**
	 * Creates the advisor.
	 * @param hosts the allowed hosts
	 */
	public ClusterHostAdvisor(AllowedHosts hosts) {
		this.hosts = hosts;
	}

	@Override
	public OperationInvoker apply(EndpointId endpoint, OperationType operation, OperationParameters parameters,
			OperationInvoker invoker) {
		if (operation == OperationType.READ || !ClusterRequestAdvisor.isOwn(endpoint)) {
			return invoker;
		}
		return (context) -> {
			SecurityContext client = context.resolveArgument(SecurityContext.class);
			String refused = (client == null || client.getPrincipal() == null) ? refusedHost() : null;
			return (refused == null) ? invoker.invoke(context) : new WebEndpointResponse<>(
					new ErrorDescriptor(AllowedHosts.reason(refused), List.of()), FORBIDDEN);
		};
	}

	/** Returns {@code null} outside of a servlet request, as with JMX. */
	private @Nullable String refusedHost() {
		return (RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes)
				? AllowedHostsFilter.findRefused(this.hosts, attributes.getRequest()) : null;
	}

}
