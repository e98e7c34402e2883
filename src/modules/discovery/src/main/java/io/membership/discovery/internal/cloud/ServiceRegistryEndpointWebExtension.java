package io.membership.discovery.internal.cloud;

import java.util.Map;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;

/**
 * Answers a request of Spring Cloud's endpoint {@code serviceregistry} that sets an
 * unknown status with 400 and the reason. The endpoint itself would answer with 500.
 */
@EndpointWebExtension(endpoint = ServiceRegistryEndpoint.class)
public final class ServiceRegistryEndpointWebExtension implements AopInfrastructureBean {

	private final ServiceRegistryEndpoint endpoint;

	public ServiceRegistryEndpointWebExtension(ServiceRegistryEndpoint endpoint) {
		this.endpoint = endpoint;
	}

	/**
	 * Sets the status of this application.
	 * @param status the status
	 * @return the answer of the endpoint, or 400 with the reason
	 */
	@WriteOperation
	public WebEndpointResponse<?> setStatus(String status) {
		try {
			return this.endpoint.setStatus(status);
		}
		catch (IllegalArgumentException ex) {
			return new WebEndpointResponse<>(Map.of("error", String.valueOf(ex.getMessage())),
					WebEndpointResponse.STATUS_BAD_REQUEST);
		}
	}

}
