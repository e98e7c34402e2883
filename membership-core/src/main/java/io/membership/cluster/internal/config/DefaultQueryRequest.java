package io.membership.cluster.internal.config;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.membership.cluster.QueryRequest;
import io.membership.cluster.internal.TraceParent;
import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;

/** The values of {@link QueryRequest}. Takes ownership of the payload. */
public record DefaultQueryRequest(String name, byte[] payload, List<String> nodes, Map<String, String> tags,
		boolean ack, int relayFactor, @Nullable Duration timeout,
		@Nullable String traceParent) implements QueryRequest {

	/** Prefix of the names of the queries that Serf sends itself. */
	public static final String INTERNAL_PREFIX = "_serf_";

	public DefaultQueryRequest {
		nodes = List.copyOf(nodes);
		tags = Map.copyOf(tags);
		traceParent = TraceParent.orNull(traceParent);
	}

	@Override
	public byte[] payload() {
		return this.payload.clone();
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof DefaultQueryRequest that && this.name.equals(that.name)
				&& Arrays.equals(this.payload, that.payload) && this.nodes.equals(that.nodes)
				&& this.tags.equals(that.tags) && this.ack == that.ack && this.relayFactor == that.relayFactor
				&& Objects.equals(this.timeout, that.timeout) && Objects.equals(this.traceParent, that.traceParent);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.name, Arrays.hashCode(this.payload), this.nodes, this.tags, this.ack, this.relayFactor,
				this.timeout, this.traceParent);
	}

	@Override
	public String toString() {
		return "QueryRequest[" + SafeText.of(this.name) + ", " + this.payload.length + " bytes]";
	}

}
