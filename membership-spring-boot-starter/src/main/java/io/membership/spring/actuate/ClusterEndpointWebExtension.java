package io.membership.spring.actuate;

import java.util.List;

import io.membership.Internal;
import io.membership.spring.actuate.ClusterEndpoint.ForgetDescriptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.Selector.Match;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/** Maps the outcomes of {@link ClusterEndpoint} to HTTP statuses. */
@Internal
@EndpointWebExtension(endpoint = ClusterEndpoint.class)
public final class ClusterEndpointWebExtension implements AopInfrastructureBean {

	private static final int CONFLICT = 409;

	private final ClusterEndpoint endpoint;

	/**
	 * Creates the extension.
	 * @param endpoint the endpoint
	 */
	public ClusterEndpointWebExtension(ClusterEndpoint endpoint) {
		this.endpoint = endpoint;
	}

	/**
	 * Returns a cluster, or one member.
	 * @param status statuses of the members to list; {@code null} for all
	 * @param tag tags of the members to list, each as {@code name=value}; {@code null}
	 * for all
	 * @param coordinates whether to include network coordinates; {@code null} means false
	 * @param name name of the only member to return, as an alternative to the path
	 * variable for names with special characters, such as slashes; {@code null} for the
	 * cluster
	 * @return 200 with the cluster or the member, 400 with the valid values, or 404 if
	 * the member is not known
	 */
	@ReadOperation
	@RegisterReflectionForBinding(ErrorDescriptor.class)
	public WebEndpointResponse<OperationResponseBody> cluster(@Nullable List<String> status, @Nullable List<String> tag,
			@Nullable Boolean coordinates, @Nullable String name) {
		return Answers.orNotFound(
				() -> (name != null) ? this.endpoint.member(name) : this.endpoint.cluster(status, tag, coordinates));
	}

	/**
	 * Removes a failed or left member whose name may contain any characters.
	 * @param name its name
	 * @return the same as for a name in the path
	 */
	@DeleteOperation
	public WebEndpointResponse<ForgetDescriptor> forgetNamed(String name) {
		return forget(name);
	}

	/**
	 * Removes a failed or left member immediately.
	 * @param name its name, in parts if it contains slashes
	 * @return 204 if it was forgotten, 404 if it is not known, 409 with the reason if it
	 * is present
	 */
	@DeleteOperation
	public WebEndpointResponse<ForgetDescriptor> forget(@Selector(match = Match.ALL_REMAINING) String... name) {
		ForgetDescriptor result = this.endpoint.forget(name);
		return switch (result.outcome()) {
			case FORGOTTEN -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT);
			case UNKNOWN -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
			case REFUSED -> new WebEndpointResponse<>(result, CONFLICT);
		};
	}

}
