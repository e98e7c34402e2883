package io.membership.spring.actuate;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.Internal;
import io.membership.SafeText;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.invoke.MissingParametersException;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameter;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;
import org.springframework.boot.actuate.endpoint.invoke.ParameterMappingException;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;

/**
 * Responds to a request with a missing or mistyped field with status 400, the field name
 * and an example. Spring Boot's default response has no reason unless the application
 * exposes error messages.
 */
@Internal
public final class ClusterRequestAdvisor implements OperationInvokerAdvisor, AopInfrastructureBean {

	/** Example query parameters of deletions, by endpoint. */
	private static final Map<EndpointId, String> DELETIONS = Map.of(EndpointId.of("cluster"), "?name=node-1",
			EndpointId.of("clustermembers"), "?name=node-1", EndpointId.of("clusterservices"), "?id=stock-1");

	private static final Map<EndpointId, String> EXAMPLES = Map.of(EndpointId.of("clusterevents"),
			"{\"name\": \"deploy\", \"payload\": \"v7\"}", EndpointId.of("clusterqueries"),
			"{\"name\": \"load\", \"timeout\": \"2s\"}", EndpointId.of("clustermembers"),
			"{\"addresses\": \"10.0.0.7:7946,10.0.0.8:7946\"}", EndpointId.of("clusterkeys"),
			"{\"key\": \"...\"} with 16, 24 or 32 bytes in Base64", EndpointId.of("clusterservices"),
			"{\"name\": \"stock\", \"port\": 8080}, or {\"maintenance\": true, \"reason\": \"new disk\"}",
			EndpointId.of("clusterrefresh"), "{}");

	private static final Set<EndpointId> OWN = Stream.of(EXAMPLES, DELETIONS)
		.flatMap((endpoints) -> endpoints.keySet().stream())
		.collect(Collectors.toUnmodifiableSet());

	@Override
	public OperationInvoker apply(EndpointId endpoint, OperationType operation, OperationParameters parameters,
			OperationInvoker invoker) {
		String example = switch (operation) {
			case READ -> null;
			case WRITE -> EXAMPLES.get(endpoint);
			case DELETE -> DELETIONS.get(endpoint);
		};
		if (example == null) {
			return invoker;
		}
		return (context) -> {
			try {
				return invoker.invoke(context);
			}
			catch (MissingParametersException ex) {
				String names = ex.getMissingParameters()
					.stream()
					.map(OperationParameter::getName)
					.collect(Collectors.joining("', '"));
				return answer(context, ex, "The request has no field '" + names + "'.", example);
			}
			catch (ParameterMappingException ex) {
				return answer(context, ex,
						"The field '" + ex.getParameter().getName() + "' has the value '"
								+ SafeText.of(String.valueOf(ex.getValue())) + "', which is not a valid "
								+ ex.getParameter().getType().getSimpleName() + ".",
						example);
			}
		};
	}

	/** Returns whether an endpoint that can change something is one of the starter's. */
	static boolean isOwn(EndpointId endpoint) {
		return own().contains(endpoint);
	}

	/** Returns the endpoints of the starter that can change something. */
	static Set<EndpointId> own() {
		return OWN;
	}

	/**
	 * Explains a body that is not a JSON object of simple values.
	 * @param path path of the request, or its pattern
	 * @return the answer, or {@code null} if the path leads to none of the starter's
	 * endpoints
	 */
	public static @Nullable ErrorDescriptor explainBody(String path) {
		return EXAMPLES.entrySet()
			.stream()
			.filter((entry) -> List.of(path.split("/")).contains(entry.getKey().toString()))
			.map((entry) -> new ErrorDescriptor("The body is not a JSON object whose values are strings, numbers or "
					+ "booleans. Send for example " + entry.getValue() + ".", List.of()))
			.findFirst()
			.orElse(null);
	}

	private static WebEndpointResponse<ErrorDescriptor> answer(InvocationContext context,
			InvalidEndpointRequestException problem, String text, String example) {
		if (!context.canResolve(WebServerNamespace.class)) {
			// JMX reports exceptions
			throw problem;
		}
		return new WebEndpointResponse<>(new ErrorDescriptor(text + " Send for example " + example + ".", List.of()),
				WebEndpointResponse.STATUS_BAD_REQUEST);
	}

}
