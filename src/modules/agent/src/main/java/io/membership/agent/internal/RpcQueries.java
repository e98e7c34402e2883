package io.membership.agent.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.msgpack.StructReader;
import org.jspecify.annotations.Nullable;

/**
 * The queries sent by one connection; they run concurrently, up to
 * {@link RpcServerConfig.Limits#streams()}.
 */
final class RpcQueries {

	private static final String PING_QUERY_NAME = InternalCluster.INTERNAL_QUERY_PREFIX + "ping";

	private static final int MAX_RELAY_FACTOR = 255;

	/** Each member can send an ack and an answer; this leaves room for twice that. */
	private static final int BUFFERED_RECORDS_PER_MEMBER = 4;

	private final RpcContext context;

	private final RecordSender recordSender;

	private final Set<RunningQuery> runningQueries = ConcurrentHashMap.newKeySet();

	RpcQueries(RpcContext context, RecordSender recordSender) {
		this.context = context;
		this.recordSender = recordSender;
	}

	CompletionStage<RpcReply> startQuery(long seq, StructReader body) throws IOException {
		QueryRequest request = parseRequest(body);
		if (request.name().startsWith(InternalCluster.INTERNAL_QUERY_PREFIX)
				&& !(request.name().equals(PING_QUERY_NAME) && request.payload().length == 0)) {
			return RpcReply.error("Queries cannot contain the '" + InternalCluster.INTERNAL_QUERY_PREFIX + "' prefix")
				.toCompletedStage();
		}
		RpcServerConfig.Limits limits = this.context.config().limits();
		if (this.runningQueries.size() >= limits.streams()) {
			return RpcReply.error("Too many queries").toCompletedStage();
		}
		int members = this.context.target().members().size();
		RunningQuery query = new RunningQuery(this.recordSender.createBuffer(seq,
				Math.max(limits.bufferedRecords(), BUFFERED_RECORDS_PER_MEMBER * members)));
		this.runningQueries.add(query);
		return query.sendQuery(request);
	}

	private static QueryRequest parseRequest(StructReader body) throws IOException {
		long nanos = body.integer("Timeout", Long.MIN_VALUE, Long.MAX_VALUE);
		Duration timeout = (nanos > 0) ? Duration.ofNanos(nanos) : null;
		return QueryRequest.of(body.text("Name"), body.bytesOrEmpty("Payload"))
			.toNodes(body.texts("FilterNodes"))
			.toTags(body.textMap("FilterTags"))
			.withAck(body.bool("RequestAck"))
			.withRelayFactor((int) body.integer("RelayFactor", 0, MAX_RELAY_FACTOR))
			.withTimeout(timeout);
	}

	void close() {
		this.runningQueries.forEach(RunningQuery::cancel);
	}

	/** Forwards answers to the client. The cluster calls it on its listener threads. */
	private final class RunningQuery implements QueryListener {

		private final RecordBuffer buffer;

		private volatile @Nullable PendingQuery pending;

		private RunningQuery(RecordBuffer buffer) {
			this.buffer = buffer;
		}

		private CompletionStage<RpcReply> sendQuery(QueryRequest request) {
			PendingQuery asked = RpcQueries.this.context.target().query(request, this);
			this.pending = asked;
			return asked.sent().handle((sent, failure) -> {
				if (failure != null) {
					unregisterAndCloseBuffer();
					return RpcReply.error(RpcReply.errorMessageOf(failure));
				}
				return RpcReply.ok().whenSent(this.buffer::startSending);
			});
		}

		@Override
		public void acknowledged(String from) {
			this.buffer.offer(encodeRecord("ack", from, new byte[0]));
		}

		@Override
		public void answered(QueryAnswer answer) {
			this.buffer.offer(encodeRecord("response", answer.from(), answer.payload()));
		}

		@Override
		public void closed() {
			RpcQueries.this.runningQueries.remove(this);
			this.buffer.offerLast(encodeRecord("done", "", new byte[0]));
		}

		private void cancel() {
			PendingQuery asked = this.pending;
			if (asked != null) {
				asked.cancel();
			}
			unregisterAndCloseBuffer();
		}

		private void unregisterAndCloseBuffer() {
			RpcQueries.this.runningQueries.remove(this);
			this.buffer.close();
		}

		private static IpcWriter encodeRecord(String type, String from, byte[] payload) {
			return new IpcWriter().map(3).key("From").text(from).key("Payload").bytes(payload).key("Type").text(type);
		}

	}

}
