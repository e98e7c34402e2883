package io.membership.cluster.internal.config;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

import io.membership.cluster.QueryRequest;
import io.membership.cluster.internal.TraceParent;
import io.membership.internal.spi.SafeText;
import org.immutables.value.Value;

/** The values of {@link QueryRequest}. */
@Value.Immutable
public abstract class DefaultQueryRequest implements QueryRequest {

	/** Prefix of the names of the queries that Serf sends itself. */
	public static final String INTERNAL_PREFIX = "_serf_";

	abstract ByteBuffer payloadBuffer();

	@Override
	public byte[] payload() {
		return payloadWithoutCopy(this).clone();
	}

	/** Returns the payload of a request, which the caller must not modify. */
	@SuppressWarnings("ByteBufferBackingArray") // The buffer wraps a whole array.
	public static byte[] payloadWithoutCopy(QueryRequest request) {
		return (request instanceof DefaultQueryRequest own) ? own.payloadBuffer().array() : request.payload();
	}

	@Value.Check
	DefaultQueryRequest normalize() {
		return ImmutableQueryRequest.copyOf(this)
			.withNodes(List.copyOf(nodes()))
			.withTags(Map.copyOf(tags()))
			.withTraceParent(TraceParent.validOrNull(traceParent()));
	}

	@Override
	public String toString() {
		return "QueryRequest[" + SafeText.of(name()) + ", " + payloadBuffer().capacity() + " bytes]";
	}

}
