package io.membership.spring.internal.web;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.UUID;
import java.util.function.Supplier;

import io.membership.spring.internal.spi.ErrorDescriptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Refuses an operation whose {@code member} argument names another member, because a load
 * balancer can send a request to any member. Also refuses a change whose
 * {@code requestId} it has recently seen, because a browser or a proxy can resend a
 * request. No operation declares these arguments: a web request passes on all its query
 * parameters and JSON fields.
 */
public final class TargetMemberAdvisor implements OperationInvokerAdvisor, AopInfrastructureBean {

	/** The status "Misdirected Request", after which a client may repeat any request. */
	static final int MISDIRECTED = 421;

	/** Applications can have other endpoints with similar IDs and a member argument. */
	static final List<String> ENDPOINTS = List.of("cluster", "clusterconsole", "clusterdiagnosis", "clusterkeys",
			"clusterrefresh", "clusterservices", "serviceregistry");

	/** The status "Precondition Failed", which no operation uses and no proxy retries. */
	private static final int REPEATED = 412;

	private static final int REMEMBERED_REQUESTS = 100;

	/** The hashes of the latest request IDs, which can have any length. */
	private final SequencedSet<UUID> requests = new LinkedHashSet<>();

	private final Supplier<String> localName;

	public TargetMemberAdvisor(Supplier<String> localName) {
		this.localName = localName;
	}

	@Override
	public OperationInvoker apply(EndpointId endpoint, OperationType type, OperationParameters parameters,
			OperationInvoker invoker) {
		return ENDPOINTS.contains(endpoint.toLowerCaseString()) ? (context) -> invoke(type, invoker, context) : invoker;
	}

	private @Nullable Object invoke(OperationType type, OperationInvoker invoker, InvocationContext context) {
		Object target = context.getArguments().get("member");
		if (target != null && !this.localName.get().equals(target.toString())) {
			return refusal(MISDIRECTED, "The request is for the member '" + target + "', but '" + this.localName.get()
					+ "' received it and did nothing. Repeat it, or send it directly to that member.");
		}
		Object id = context.getArguments().get("requestId");
		if (id != null && type != OperationType.READ && !recordRequest(id.toString())) {
			return refusal(REPEATED, "The member has already received this request, and did not run it again.");
		}
		return invoker.invoke(context);
	}

	/** Returns whether the ID is new. */
	private synchronized boolean recordRequest(String id) {
		boolean added = this.requests.add(UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)));
		if (this.requests.size() > REMEMBERED_REQUESTS) {
			this.requests.removeFirst();
		}
		return added;
	}

	private static WebEndpointResponse<ErrorDescriptor> refusal(int status, String message) {
		return new WebEndpointResponse<>(new ErrorDescriptor(message, List.of()), status);
	}

}
