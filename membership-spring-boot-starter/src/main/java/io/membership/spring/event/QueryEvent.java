package io.membership.spring.event;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.membership.cluster.ReceivedQuery;
import io.membership.cluster.internal.DispatchedQuery;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;

/**
 * Published when this member receives a query. If several listeners answer, only the
 * first answer counts. Name, payload and source come from the network and are untrusted.
 *
 * @since 0.1.0
 */
public final class QueryEvent extends ApplicationEvent {

	private final ReceivedQuery query;

	/**
	 * Creates the event.
	 * @param query the query
	 */
	public QueryEvent(ReceivedQuery query) {
		super(query);
		this.query = query;
	}

	/**
	 * Returns the name of the query.
	 * @return the name, untrusted text
	 */
	public String getName() {
		return read().name();
	}

	/**
	 * Returns the payload.
	 * @return a copy of the bytes
	 */
	public byte[] getPayload() {
		return read().payload();
	}

	/**
	 * Returns the payload as text.
	 * @return the bytes decoded as UTF-8, malformed bytes replaced; untrusted text
	 */
	public String getText() {
		return new String(getPayload(), StandardCharsets.UTF_8);
	}

	/**
	 * Returns the name of the sender.
	 * @return the name of a member, untrusted text; empty if the sender speaks an old
	 * protocol version
	 */
	public String getSourceMember() {
		return this.query.source();
	}

	/**
	 * Returns the time for which an answer is still accepted. This is an upper bound: if
	 * the query arrived while this process was paused, its sender can stop waiting much
	 * earlier.
	 * @return the time left; zero after the deadline
	 */
	public Duration getRemaining() {
		return this.query.remaining();
	}

	/**
	 * Returns the Lamport time of the query.
	 * @return the Lamport time, unsigned
	 */
	public long getLamportTime() {
		return this.query.time();
	}

	/**
	 * Answers the query. Only the first answer counts.
	 * @param answer the answer
	 * @return completes when the answer was sent; fails with an
	 * {@link IllegalStateException} after the deadline or if the query was answered
	 * already, and with an {@link IllegalArgumentException} if the answer is too large,
	 * after which another attempt is possible
	 */
	public CompletableFuture<@Nullable Void> respond(byte[] answer) {
		return this.query.respond(answer);
	}

	/**
	 * Answers the query with text. Only the first answer counts.
	 * @param answer the answer, sent in UTF-8
	 * @return as {@link #respond(byte[])} does
	 */
	public CompletableFuture<@Nullable Void> respond(String answer) {
		return respond(answer.getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Returns the sender's trace context.
	 * @return the W3C traceparent header, or {@code null} if there is none
	 */
	public @Nullable String getTraceParent() {
		return this.query.traceParent().orElse(null);
	}

	/**
	 * A lambda or a listener of all events is not known to be a handler. Once it has read
	 * the query, the sender must not conclude that no handler ran.
	 */
	private ReceivedQuery read() {
		if (this.query instanceof DispatchedQuery dispatched) {
			dispatched.markPossiblyHandled();
		}
		return this.query;
	}

	@Override
	public String toString() {
		return "QueryEvent[" + SafeText.of(this.query.name()) + "]";
	}

}
