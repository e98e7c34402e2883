package io.membership.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * A query that this member has received. Thread-safe.
 *
 * @since 0.1.0
 */
public interface ReceivedQuery {

	/**
	 * Returns the Lamport time of the query.
	 * @return the time, unsigned
	 */
	long time();

	/**
	 * Returns the ID that the sender has assigned to the query.
	 * @return the ID, unsigned
	 */
	int id();

	/**
	 * Returns the name of the query.
	 * @return the name, untrusted text
	 */
	String name();

	/**
	 * Returns the payload of the query.
	 * @return a copy of the payload
	 */
	byte[] payload();

	/**
	 * Returns how much memory the query retains, for queues that are bounded in bytes.
	 * @return the approximate size in bytes
	 */
	default int size() {
		return name().length() + payload().length;
	}

	/**
	 * Returns the name of the sender; empty for senders that speak an old protocol.
	 * @return the name of a member, untrusted text
	 */
	String source();

	/**
	 * Returns how long an answer is still accepted. This is an upper bound: if the query
	 * arrived while this process was paused, its sender can stop waiting much earlier.
	 * @return the time left; zero after the deadline
	 */
	Duration remaining();

	/**
	 * Returns the sender's trace context.
	 * @return the W3C traceparent header; empty if the sender does not trace
	 */
	default Optional<String> traceParent() {
		return Optional.empty();
	}

	/**
	 * Answers the query. Only the first answer counts. An answer that is too large for a
	 * packet is sent over TCP, unless the sender is a Serf agent.
	 * @param payload the answer
	 * @return completes when the answer was sent; fails with an
	 * {@link IllegalStateException} after the deadline or if the query was answered
	 * already, and with an {@link IllegalArgumentException} if the answer is too large.
	 * In that case you can try a smaller answer, but the sender may have stopped waiting,
	 * because it is notified of the failure unless it is a Serf agent
	 */
	CompletableFuture<@Nullable Void> respond(byte[] payload);

	/**
	 * Declines the query and sends the reason to the sender. Does nothing if the query
	 * was answered, or if the sender is a Serf agent, which would mistake the reason for
	 * an answer.
	 * @param reason why there is no answer; empty if there is just nothing to say
	 */
	default void refuse(String reason) {
	}

	/**
	 * Declares that this listener will not answer. When all listeners have done so, the
	 * sender is notified and need not wait for this member. A direct query then counts as
	 * not handled and safe to retry, so a listener that has acted on it must
	 * {@linkplain #respond respond} or {@linkplain #refuse refuse} instead. Call it at
	 * most once.
	 */
	default void ignore() {
	}

	/**
	 * Returns whether the query was sent to this member alone.
	 * @return whether the sender waits for this member's reply only
	 * @see QueryRequest#isDirect()
	 */
	default boolean isDirect() {
		return false;
	}

}
