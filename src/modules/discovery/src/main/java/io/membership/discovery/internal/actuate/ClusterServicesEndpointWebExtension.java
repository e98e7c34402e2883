package io.membership.discovery.internal.actuate;

import java.util.List;

import io.membership.spring.internal.spi.EndpointOperations;
import io.membership.spring.internal.spi.ErrorDescriptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/** Maps the outcomes of {@link ClusterServicesEndpoint} to HTTP statuses. */
@EndpointWebExtension(endpoint = ClusterServicesEndpoint.class)
@RegisterReflectionForBinding({ ClusterServicesDescriptor.class, ErrorDescriptor.class })
public final class ClusterServicesEndpointWebExtension implements AopInfrastructureBean {

	private final ClusterServicesEndpoint endpoint;

	public ClusterServicesEndpointWebExtension(ClusterServicesEndpoint endpoint) {
		this.endpoint = endpoint;
	}

	/**
	 * Returns one view, or one service in it.
	 * @param view {@code local}, {@code catalog} or {@code prometheus}
	 * @param name name of the only service of the catalog to return, or id of the only
	 * local one, as an alternative to the path variable for names with special
	 * characters, such as slashes; {@code null} for all
	 * @param passing whether to list only passing instances; {@code null} for all
	 * @return 200 with the view or the service, or 404 if there is none;
	 * {@code prometheus} returns an empty list for an unknown service
	 */
	@ReadOperation
	public WebEndpointResponse<OperationResponseBody> view(@Selector String view, @Nullable String name,
			@Nullable Boolean passing) {
		return EndpointOperations.okOrNotFound(
				() -> (name != null) ? this.endpoint.service(view, name, passing) : this.endpoint.view(view, passing));
	}

	/**
	 * Enables or disables maintenance mode for local services.
	 * @param maintenance {@code true} to begin the maintenance, {@code false} to end it
	 * @param id id of the service; {@code null} for all services of this member
	 * @param reason the reason shown to other members and operators; required when
	 * enabling
	 * @param timeToLive time after which the maintenance ends by itself; {@code null} for
	 * none
	 * @return 204 if it has begun or ended, 400 with the reason if it cannot begin, 404
	 * if there is no such service
	 */
	@WriteOperation
	public WebEndpointResponse<OperationResponseBody> maintain(boolean maintenance, @Nullable String id,
			@Nullable String reason, @Nullable String timeToLive) {
		return EndpointOperations.respondOrBadRequest(
				() -> noContentOrNotFound(this.endpoint.maintain(maintenance, id, reason, timeToLive)));
	}

	/**
	 * Registers a service of this member whose ID may contain any characters.
	 * @param view {@code local}
	 * @param id id of the service
	 * @param name name of the service; the id if {@code null}
	 * @param address host name or IP address; that of the member if {@code null}
	 * @param port its port
	 * @param tags labels of the instance; {@code null} for none
	 * @param metadata entries of the form {@code key=value}; {@code null} for none
	 * @return the same as for an id in the path
	 */
	@WriteOperation
	public WebEndpointResponse<OperationResponseBody> registerWithId(@Selector String view, String id,
			@Nullable String name, @Nullable String address, int port, @Nullable List<String> tags,
			@Nullable List<String> metadata) {
		return register(view, id, name, address, port, tags, metadata);
	}

	/**
	 * Deregisters a service of this member whose ID may contain any characters.
	 * @param view {@code local}
	 * @param id id of the service
	 * @return the same as for an id in the path
	 */
	@DeleteOperation
	public WebEndpointResponse<OperationResponseBody> deregisterWithId(@Selector String view, String id) {
		return deregister(view, id);
	}

	/**
	 * Registers a service of this member.
	 * @param view {@code local}
	 * @param id id of the service
	 * @param name name of the service; the id if {@code null}
	 * @param address host name or IP address; that of the member if {@code null}
	 * @param port its port
	 * @param tags labels of the instance; {@code null} for none
	 * @param metadata entries of the form {@code key=value}; {@code null} for none
	 * @return 204 if it was registered, 400 with the reason if it cannot be, 404 if there
	 * is no such view
	 */
	@WriteOperation
	public WebEndpointResponse<OperationResponseBody> register(@Selector String view, @Selector String id,
			@Nullable String name, @Nullable String address, int port, @Nullable List<String> tags,
			@Nullable List<String> metadata) {
		return EndpointOperations.respondOrBadRequest(
				() -> noContentOrNotFound(this.endpoint.register(view, id, name, address, port, tags, metadata)));
	}

	/**
	 * Deregisters a service of this member.
	 * @param view {@code local}
	 * @param id id of the service
	 * @return 204 if it was deregistered, 404 if there is no such service
	 */
	@DeleteOperation
	public WebEndpointResponse<OperationResponseBody> deregister(@Selector String view, @Selector String id) {
		return EndpointOperations.respondOrBadRequest(() -> noContentOrNotFound(this.endpoint.deregister(view, id)));
	}

	private static WebEndpointResponse<OperationResponseBody> noContentOrNotFound(boolean found) {
		return new WebEndpointResponse<>(
				found ? WebEndpointResponse.STATUS_NO_CONTENT : WebEndpointResponse.STATUS_NOT_FOUND);
	}

}
