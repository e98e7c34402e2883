package io.membership.agent.internal;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

import io.membership.Subscription;
import io.membership.cluster.ReceivedQuery;
import io.membership.cluster.SerfEvent;
import io.membership.internal.spi.msgpack.StructReader;

/** The event streams of one connection, and its answers to the queries shown in them. */
final class RpcStreams {

	static final String NO_PENDING_QUERY_MESSAGE = "No pending queries matching ID";

	private final RpcContext context;

	private final RecordSender recordSender;

	private final Map<Long, Stream> streams = new HashMap<>();

	private final AnswerableQueries queries = new AnswerableQueries();

	RpcStreams(RpcContext context, RecordSender recordSender) {
		this.context = context;
		this.recordSender = recordSender;
	}

	RpcReply startEventStream(long seq, StructReader body) throws IOException {
		EventFilter filter;
		try {
			filter = EventFilter.parse(body.text("Type"));
		}
		catch (IllegalArgumentException ex) {
			return RpcReply.error("Invalid event filter");
		}
		if (this.streams.containsKey(seq)) {
			return RpcReply.error("Stream with given sequence exists");
		}
		if (this.streams.size() >= this.context.config().limits().streams()) {
			return RpcReply.error("Too many streams");
		}
		RecordBuffer buffer = this.recordSender.createBuffer(seq);
		Subscription subscription = this.context.target().subscribe((event) -> forwardEvent(event, filter, buffer));
		this.streams.put(seq, new Stream(subscription, buffer));
		return RpcReply.ok().whenSent(buffer::startSending);
	}

	void stop(long seq) {
		Stream stream = this.streams.remove(seq);
		if (stream != null) {
			stream.close();
		}
	}

	CompletionStage<RpcReply> respond(StructReader body) throws IOException {
		ReceivedQuery query = this.queries.find(body.u64("ID"));
		if (query == null) {
			return RpcReply.error(NO_PENDING_QUERY_MESSAGE).toCompletedStage();
		}
		return query.respond(body.bytesOrEmpty("Payload"))
			.handle((done, failure) -> (failure != null) ? RpcReply.error(describeRespondFailure(failure))
					: RpcReply.ok());
	}

	void close() {
		this.streams.values().forEach(Stream::close);
		this.streams.clear();
		this.queries.clear();
	}

	/** Returns the same error for expired and for answered queries. */
	private static String describeRespondFailure(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
		return (cause instanceof IllegalStateException) ? NO_PENDING_QUERY_MESSAGE : RpcReply.errorMessageOf(failure);
	}

	/** Called on the cluster's listener threads. */
	private void forwardEvent(SerfEvent event, EventFilter filter, RecordBuffer buffer) {
		if (!filter.matches(event)) {
			return;
		}
		switch (event) {
			case SerfEvent.MembersChanged change -> {
				IpcWriter record = new IpcWriter().map(2).key("Event").text(change.type().serfName()).key("Members");
				buffer.offer(MemberWriter.write(record, change.members()));
			}
			case SerfEvent.User user -> {
				IpcWriter record = new IpcWriter().map(5)
					.key("Coalesce")
					.bool(user.coalesce())
					.key("Event")
					.text("user");
				record.key("LTime").unsigned(user.time()).key("Name").text(user.name());
				buffer.offer(record.key("Payload").bytes(user.payload()));
			}
			case SerfEvent.Query(ReceivedQuery query) -> {
				IpcWriter record = new IpcWriter().map(5).key("Event").text("query");
				record.key("ID").unsigned(this.queries.add(query)).key("LTime").unsigned(query.time());
				buffer.offer(record.key("Name").text(query.name()).key("Payload").bytes(query.payload()));
			}
			case SerfEvent.NameConflict _ -> {
				// Serf has no such event.
			}
		}
	}

	private record Stream(Subscription subscription, RecordBuffer buffer) {

		private void close() {
			this.subscription.close();
			this.buffer.close();
		}

	}

}
