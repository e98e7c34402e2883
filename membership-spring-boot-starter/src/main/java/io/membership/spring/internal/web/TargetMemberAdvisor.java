package io.membership.spring.internal.web;

import java.util.List;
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
 * balancer can send a request to any member. No operation declares that argument: a web
 * request passes on all its query parameters and JSON fields.
 */
public final class TargetMemberAdvisor implements OperationInvokerAdvisor, AopInfrastructureBean {

	/** The status "Misdirected Request", after which a client may repeat any request. */
	static final int MISDIRECTED = 421;

	/** Applications can have other endpoints with similar IDs and a member argument. */
	static final List<String> ENDPOINTS = List.of("cluster", "clusterconsole", "clusterdiagnosis", "clusterkeys",
			"clusterrefresh", "clusterservices", "serviceregistry");

	private final Supplier<String> localName;

	public TargetMemberAdvisor(Supplier<String> localName) {
		this.localName = localName;
	}

	@Override
	public OperationInvoker apply(EndpointId endpoint, OperationType type, OperationParameters parameters,
			OperationInvoker invoker) {
		return ENDPOINTS.contains(endpoint.toLowerCaseString()) ? (context) -> invoke(invoker, context) : invoker;
	}

	private @Nullable Object invoke(OperationInvoker invoker, InvocationContext context) {
		Object target = context.getArguments().get("member");
		if (target == null || this.localName.get().equals(target.toString())) {
			return invoker.invoke(context);
		}
		return new WebEndpointResponse<>(
				new ErrorDescriptor(
						"The request is for the member '" + target + "', but '" + this.localName.get()
								+ "' received it and did nothing. Repeat it, or send it directly to that member.",
						List.of()),
				MISDIRECTED);
	}

}
