package io.membership.console.actuate;

import java.util.function.Supplier;

import io.membership.Internal;
import io.membership.console.overview.Overviews;
import io.membership.console.overview.Overviews.Overview;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * Adds the data of the overview to the {@link ClusterConsoleEndpoint}. It contains member
 * names, so it is available only if the {@code cluster} endpoint is too.
 */
@Internal
@EndpointWebExtension(endpoint = ClusterConsoleEndpoint.class)
public final class ClusterConsoleEndpointWebExtension implements AopInfrastructureBean {

	private final Overviews overviews;

	private final Supplier<PathMappedEndpoints> endpoints;

	/**
	 * Creates the extension.
	 * @param overviews provides the overview
	 * @param endpoints supplies the exposed endpoints
	 */
	public ClusterConsoleEndpointWebExtension(Overviews overviews, Supplier<PathMappedEndpoints> endpoints) {
		this.overviews = overviews;
		this.endpoints = endpoints;
	}

	/**
	 * Returns the overview of a cluster.
	 * @param part must be {@code overview}
	 * @return the overview, or {@code null} if it is not available
	 */
	@ReadOperation
	@RegisterReflectionForBinding(Overview.class)
	public @Nullable Overview overview(@Selector String part) {
		boolean available = part.equals("overview") && this.endpoints.get().getPath(EndpointId.of("cluster")) != null;
		return available ? this.overviews.get() : null;
	}

}
