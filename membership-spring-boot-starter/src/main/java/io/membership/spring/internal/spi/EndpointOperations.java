package io.membership.spring.internal.spi;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.membership.spring.internal.actuate.BadRequestException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.StringUtils;

/**
 * The steps that the operations of all endpoints share: reading the request, waiting for
 * the member, and turning the result or exception into an HTTP response.
 */
public final class EndpointOperations {

	private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

	private EndpointOperations() {
	}

	/**
	 * Parses a duration in a request. Spring would take a bare number for milliseconds,
	 * but people usually mean seconds.
	 * @return the duration, or {@code null} if the field is absent or blank
	 * @throws IllegalArgumentException if it is not a duration
	 * @throws BadRequestException if it has no unit
	 */
	public static @Nullable Duration parseDuration(String field, @Nullable String value) {
		if (!StringUtils.hasText(value)) {
			return null;
		}
		String text = value.strip();
		if (text.matches("[+-]?\\d+")) {
			throw new BadRequestException("The " + field + " '" + text + "' has no unit. Add one, such as '" + text
					+ "s' or '" + text + "ms'.", List.of());
		}
		return DurationStyle.detectAndParse(text);
	}

	/** Returns the exception that rejects a request because of an invalid argument. */
	public static InvalidEndpointRequestException invalidRequest(IllegalArgumentException problem) {
		return new BadRequestException(String.valueOf(problem.getMessage()), List.of());
	}

	/** Waits for a future, for at most ten seconds. */
	public static <T extends @Nullable Object> T await(CompletableFuture<T> future, String failureMessage) {
		return await(future, DEFAULT_TIMEOUT, failureMessage);
	}

	/**
	 * Waits for a future.
	 * @param failureMessage message of the exception after a failure or timeout
	 * @throws IllegalArgumentException if an argument was invalid
	 * @throws IllegalStateException if the operation failed for another reason or timed
	 * out
	 */
	public static <T extends @Nullable Object> T await(CompletableFuture<T> future, Duration timeout,
			String failureMessage) {
		try {
			return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(failureMessage + ": interrupted", ex);
		}
		catch (ExecutionException | TimeoutException ex) {
			if (ex.getCause() instanceof IllegalArgumentException argument) {
				throw argument;
			}
			throw new IllegalStateException(failureMessage, ex);
		}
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
