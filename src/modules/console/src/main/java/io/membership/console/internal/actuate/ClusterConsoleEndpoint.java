package io.membership.console.internal.actuate;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

import io.membership.spring.internal.spi.LocalNode;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * Endpoint for the web console. Browsers receive the page, and JSON requests receive its
 * settings. The page reads and changes the cluster only as far as the other endpoints
 * permit. It is not accessible by default; set
 * {@code management.endpoint.clusterconsole.access} to {@code read-only} or
 * {@code unrestricted}.
 */
@WebEndpoint(id = "clusterconsole", defaultAccess = Access.NONE)
public final class ClusterConsoleEndpoint implements AopInfrastructureBean {

	private static final String ENDPOINT_ID_PREFIX = "cluster";

	private static final EndpointId ID = EndpointId.of("clusterconsole");

	private final LocalNode node;

	private final Supplier<WebEndpointsSupplier> endpoints;

	private final Instant startedAt = Instant.now();

	public ClusterConsoleEndpoint(LocalNode node, Supplier<WebEndpointsSupplier> endpoints) {
		this.node = node;
		this.endpoints = endpoints;
	}

	/**
	 * Returns the settings of the page, which polls them as its heartbeat.
	 * @return the protocol, and the endpoints that the page can use
	 */
	@ReadOperation
	@RegisterReflectionForBinding(ConsoleDescriptor.class)
	public ConsoleDescriptor console() {
		Map<String, EndpointDescriptor> usable = new TreeMap<>();
		String path = "";
		for (ExposableWebEndpoint endpoint : this.endpoints.get().getEndpoints()) {
			if (endpoint.getEndpointId().equals(ID)) {
				path = endpoint.getRootPath();
			}
			else if (endpoint.getEndpointId().toString().startsWith(ENDPOINT_ID_PREFIX)) {
				usable.put(endpoint.getEndpointId().toString(), EndpointDescriptor.of(endpoint));
			}
		}
		return new ConsoleDescriptor(path, this.node.cluster().isPresent(), usable, this.startedAt.toString(),
				Instant.now().toString());
	}

	/**
	 * Settings of the console page.
	 *
	 * @param path the console's path, relative to the actuator base path
	 * @param serf whether the member uses Serf's protocol; memberlist's protocol has no
	 * events, queries or tags
	 * @param endpoints the accessible cluster endpoints, by ID
	 * @param startedAt when this run of the member began, in ISO 8601 whatever the
	 * application's JSON settings
	 * @param now the member's clock, in the same format
	 */
	public record ConsoleDescriptor(String path, boolean serf, Map<String, EndpointDescriptor> endpoints,
			String startedAt, String now) implements OperationResponseBody {

	}

	/**
	 * An accessible endpoint.
	 *
	 * @param path its path, relative to the actuator base path
	 * @param methods the HTTP methods that it accepts
	 */
	public record EndpointDescriptor(String path, List<String> methods) {

		static EndpointDescriptor of(ExposableWebEndpoint endpoint) {
			return new EndpointDescriptor(endpoint.getRootPath(),
					endpoint.getOperations()
						.stream()
						.map((operation) -> operation.getRequestPredicate().getHttpMethod().name())
						.distinct()
						.sorted()
						.toList());
		}

	}

}
