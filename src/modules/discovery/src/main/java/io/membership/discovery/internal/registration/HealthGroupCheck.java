package io.membership.discovery.internal.registration;

import java.util.Optional;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.context.ApplicationContext;

/**
 * Evaluates a health group as a Kubernetes probe does, by the HTTP status that the health
 * endpoint would return. A separate class, because the actuator may be absent.
 */
final class HealthGroupCheck {

	private static final int LOWEST_HTTP_ERROR_STATUS = 400;

	private HealthGroupCheck() {
	}

	/**
	 * Finds a group.
	 * @return a check that returns the problem, if there is one; {@code null} if the
	 * health endpoint or the group does not exist
	 */
	static @Nullable Callable<Optional<String>> forGroup(ApplicationContext context, String name) {
		HealthEndpoint endpoint = context.getBeanProvider(HealthEndpoint.class).getIfUnique();
		HealthEndpointGroups groups = context.getBeanProvider(HealthEndpointGroups.class).getIfUnique();
		HealthEndpointGroup group = (groups != null) ? groups.get(name) : null;
		if (endpoint == null || group == null) {
			return null;
		}
		return () -> Optional.ofNullable(endpoint.healthForPath(name))
			.map(HealthDescriptor::getStatus)
			.filter((status) -> group.getHttpCodeStatusMapper().getStatusCode(status) >= LOWEST_HTTP_ERROR_STATUS)
			.map((status) -> "is " + status.getCode());
	}

}
