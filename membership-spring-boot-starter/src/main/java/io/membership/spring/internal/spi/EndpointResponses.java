package io.membership.spring.internal.spi;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Creates HTTP responses from the results and exceptions of operations. */
public final class EndpointResponses {

	private EndpointResponses() {
	}

	/** Returns the body with 200, or the reason with 400 if the request is invalid. */
	public static WebEndpointResponse<OperationResponseBody> okOrBadRequest(
			Supplier<? extends OperationResponseBody> operation) {
		return respondOrBadRequest(() -> new WebEndpointResponse<>(operation.get()));
	}

	/**
	 * Returns the body with 200, 404 if there is none, or the reason with 400 if the
	 * request is invalid.
	 */
	public static WebEndpointResponse<OperationResponseBody> okOrNotFound(
			Supplier<@Nullable OperationResponseBody> operation) {
		return respondOrBadRequest(() -> {
			OperationResponseBody body = operation.get();
			return (body != null) ? new WebEndpointResponse<>(body)
					: new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
		});
	}

	/** Returns the response, or the reason with 400 if the request is invalid. */
	public static WebEndpointResponse<OperationResponseBody> respondOrBadRequest(
			Supplier<WebEndpointResponse<OperationResponseBody>> operation) {
		try {
			return operation.get();
		}
		catch (BadRequestException ex) {
			return badRequest(ex.toErrorDescriptor());
		}
		catch (IllegalArgumentException ex) {
			return badRequest(new ErrorDescriptor(String.valueOf(ex.getMessage()), List.of()));
		}
	}

	private static WebEndpointResponse<OperationResponseBody> badRequest(ErrorDescriptor error) {
		return new WebEndpointResponse<>(error, WebEndpointResponse.STATUS_BAD_REQUEST);
	}

}
