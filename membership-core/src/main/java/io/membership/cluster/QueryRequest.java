package io.membership.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.membership.cluster.internal.config.DefaultQueryRequest;
import org.jspecify.annotations.Nullable;

/**
 * A query to the cluster. Immutable.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface QueryRequest {

	/**
	 * Creates a query to all members, without acks and with the default timeout.
	 * @param name its name
	 * @param payload its payload
	 * @return the query
	 */
	static QueryRequest of(String name, byte[] payload) {
		return new DefaultQueryRequest(name, payload.clone(), List.of(), Map.of(), false, 0, null, null);
	}

	/**
	 * Its name; names that begin with {@code _serf_} are reserved for Serf.
	 */
	String name();

	/** Its payload. */
	byte[] payload();

	/**
	 * Names of the members that should answer; empty for all. A query for exactly one
	 * member is {@linkplain #isDirect() direct}.
	 */
	List<String> nodes();

	/**
	 * Tags that a member must have to answer: an RE2 expression for each name, which
	 * matches anywhere in the value; a missing tag counts as empty.
	 */
	Map<String, String> tags();

	/** Whether each matching member acknowledges immediately. */
	boolean ack();

	/** Number of other members that also relay each answer, 0 to 255. */
	int relayFactor();

	/**
	 * How long answers are accepted; {@code null} for a time that grows with the cluster,
	 * see {@link Cluster#defaultQueryTimeout()}.
	 */
	@Nullable Duration timeout();

	/**
	 * The W3C traceparent header of the querying span; {@code null} for none. A malformed
	 * value is ignored, so that tracing never blocks a query.
	 */
	@Nullable String traceParent();

	/**
	 * Returns a copy for some members only.
	 * @param names their names
	 * @return the copy
	 */
	default QueryRequest toNodes(List<String> names) {
		return new DefaultQueryRequest(name(), payload(), names, tags(), ack(), relayFactor(), timeout(),
				traceParent());
	}

	/**
	 * Returns a copy for members with certain tags only.
	 * @param expressions an expression for each tag name
	 * @return the copy
	 */
	default QueryRequest toTags(Map<String, String> expressions) {
		return new DefaultQueryRequest(name(), payload(), nodes(), expressions, ack(), relayFactor(), timeout(),
				traceParent());
	}

	/**
	 * Returns a copy with or without acks.
	 * @param wanted whether members acknowledge the query
	 * @return the copy
	 */
	default QueryRequest withAck(boolean wanted) {
		return new DefaultQueryRequest(name(), payload(), nodes(), tags(), wanted, relayFactor(), timeout(),
				traceParent());
	}

	/**
	 * Returns a copy with relayed answers.
	 * @param factor number of other members that also relay each answer
	 * @return the copy
	 */
	default QueryRequest withRelayFactor(int factor) {
		return new DefaultQueryRequest(name(), payload(), nodes(), tags(), ack(), factor, timeout(), traceParent());
	}

	/**
	 * Returns a copy with a different timeout.
	 * @param limit how long answers are accepted; {@code null} for the default
	 * @return the copy
	 */
	default QueryRequest withTimeout(@Nullable Duration limit) {
		return new DefaultQueryRequest(name(), payload(), nodes(), tags(), ack(), relayFactor(), limit, traceParent());
	}

	/**
	 * Returns a copy with a trace context. Members that use this library receive it if it
	 * fits within the query size limit.
	 * @param span the W3C traceparent header of the querying span; {@code null} for none
	 * @return the copy
	 */
	default QueryRequest withTraceParent(@Nullable String span) {
		return new DefaultQueryRequest(name(), payload(), nodes(), tags(), ack(), relayFactor(), timeout(), span);
	}

	/**
	 * Returns whether the query is for exactly one member. Such a query is not gossiped:
	 * it is sent to that member with Serf's no-broadcast flag, repeated until it is
	 * answered, and ends with the reply, or when the member is gone. Its payload can be
	 * as large as {@link QueryLimits#streamResponseSizeLimit() an answer}.
	 * @return whether {@link #nodes()} has one name
	 */
	default boolean isDirect() {
		return nodes().size() == 1;
	}

}
