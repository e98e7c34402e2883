package io.membership.spring.internal.spi;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.cluster.PendingQuery;
import io.membership.spring.observation.ObservedMessageType;
import org.jspecify.annotations.Nullable;

/**
 * Observes the messages that an application sends and handles. Needs no Micrometer, so
 * that an application without it can send and handle messages too. With an {@code
 * ObservationRegistry} the starter defines a bean that reports to it. Implementations
 * must be thread-safe, and must call the wrapped operation exactly once.
 */
public interface MessageObserver {

	/** Observes nothing. */
	MessageObserver NONE = new MessageObserver() {
	};

	/**
	 * Observes a query until it accepts no more answers.
	 * @param name name of the query
	 * @param send sends the query. Receives the W3C traceparent header to send with it,
	 * or {@code null} for none
	 * @return the query
	 */
	default PendingQuery observeQuery(String name, Function<@Nullable String, PendingQuery> send) {
		return send.apply(null);
	}

	/**
	 * Observes a user event until it is sent.
	 * @param name name of the event
	 * @param send sends the event. Receives the W3C traceparent header to send with it,
	 * or {@code null} for none
	 * @return the result of {@code send}
	 */
	default CompletableFuture<@Nullable Void> observePublish(String name,
			Function<@Nullable String, CompletableFuture<@Nullable Void>> send) {
		return send.apply(null);
	}

	/**
	 * Observes a handler until its result is complete.
	 * @param message the message that it handles
	 * @param handler calls the handler
	 * @return the result of the handler
	 */
	default CompletionStage<?> observeHandler(HandledMessage message, Supplier<CompletionStage<?>> handler) {
		return handler.get();
	}

	/**
	 * A message for one handler.
	 *
	 * @param type the type of the message
	 * @param name name that the handler declares, or {@code null} if it takes all names
	 * @param method the handler, as {@code Class.method}
	 * @param traceParent the sender's W3C traceparent header, or {@code null} for none
	 */
	record HandledMessage(ObservedMessageType type, @Nullable String name, String method,
			@Nullable String traceParent) {

	}

}
