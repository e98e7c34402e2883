package io.membership.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a bean method as a handler for {@link ClusterTemplate#query} and
 * {@link ClusterTemplate#ask}, and for the queries of Serf agents.
 * <p>
 * The method may have two parameters in any order: a
 * {@link io.membership.spring.event.QueryEvent}, and the payload as {@code byte[]}, as
 * {@link String} or, if Jackson 3 is available, as any type that JSON can be converted
 * to. The return value is the answer: {@code byte[]}, {@link String}, any other object as
 * JSON, a {@link java.util.concurrent.CompletionStage} of one of these, or another type
 * with at most one value that {@link org.springframework.core.ReactiveAdapterRegistry}
 * knows, such as a Mono. {@code null} and {@code void} leave the member out of the result
 * of a query without delaying it, and give an empty answer to {@code ask}. A {@code void}
 * method that takes the event must answer through it, or the sender waits for its
 * timeout. An answer that is too large is logged and not sent; the sender is notified,
 * unless it is a Serf agent.
 * <p>
 * Queries are handled concurrently, up to {@code membership.queries.max-concurrent-calls}
 * for each method, so methods must be thread-safe; they may send queries themselves.
 * Methods are called from the refresh of the application context until a graceful
 * shutdown has drained the calls in progress, before the member leaves. Exceptions are
 * logged, and the caller of {@code ask} learns only their
 * {@linkplain QueryHandlerException#getExceptionClassName() class name}. Each query name
 * can have only one handler.
 * <p>
 * Can also be used as a meta-annotation.
 *
 * @since 0.1.0
 */
@Documented
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Reflective(HandlerReflectiveProcessor.class)
public @interface OnQuery {

	/**
	 * Names of the queries; may contain placeholders.
	 * @return the names, at least one
	 */
	String[] value();

}
