package io.membership.cluster.internal.query;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryLimits;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.LoopCalls;
import io.membership.internal.runtime.Mailbox;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;

/**
 * A query of this member and its replies. Counts only the first reply of each member.
 * Confined to the event loop, except for the methods of the interface.
 */
final class OutgoingQuery implements PendingQuery {

	/**
	 * Number of answers accepted beyond two per member, for members that join during the
	 * query.
	 */
	private static final int SLACK = 16;

	/** Unbounded, because the number of accepted answers is limited. */
	private static final Mailbox.Limits UNLIMITED = new Mailbox.Limits(Integer.MAX_VALUE, Long.MAX_VALUE);

	private final QueryRequest request;

	private final QueryListener listener;

	/** Calls the listener, and completes the futures after all earlier calls. */
	private final Mailbox<Runnable> mailbox;

	private final Runnable onCancel;

	private final LoopCalls calls;

	private final QueryLimits limits;

	private final MemoryBudget.Share memory;

	private final CompletableFuture<@Nullable Void> sent = new CompletableFuture<>();

	private final CompletableFuture<QueryResult> result = new CompletableFuture<>();

	private final Set<String> acks = new LinkedHashSet<>();

	private final Set<String> answered = new LinkedHashSet<>();

	private final List<QueryAnswer> answers = new ArrayList<>();

	/** Reasons of the members that cannot answer, by name. */
	private final Map<String, String> refusals = new LinkedHashMap<>();

	private boolean closed;

	private Runnable onClosed = () -> {
	};

	private long time;

	private long id;

	private long run;

	private int limit;

	/** The memory that large answers take until the query ends. */
	private long reserved;

	OutgoingQuery(QueryRequest request, QueryListener listener, LoopCalls calls, Executor listeners,
			ClusterContext context, Consumer<OutgoingQuery> onCancel) {
		this.request = request;
		this.listener = listener;
		this.mailbox = new Mailbox<>(listener.getClass().getName(), Runnable::run, listeners, UNLIMITED,
				Mailbox.Rule.independent(), context.metrics().listeners(), context::now);
		this.calls = calls;
		this.limits = context.config().queries();
		this.memory = context.memory().share(MemoryBudget.Use.ANSWERS);
		this.onCancel = () -> onCancel.accept(this);
		calls.guard(this.sent);
		calls.guard(this.result);
	}

	QueryRequest request() {
		return this.request;
	}

	long time() {
		return this.time;
	}

	long id() {
		return this.id;
	}

	/** Called before the query is sent. */
	void sending(SerfMessage.Query message, int members) {
		this.time = message.ltime();
		this.id = message.id();
		this.run = message.run();
		this.limit = 2 * members + SLACK;
	}

	/** Sets the action that runs on the event loop when the query ends. */
	void whenClosed(Runnable action) {
		this.onClosed = action;
	}

	/** Called when the send queue has accepted the query. */
	void queued() {
		this.calls.release(this.sent);
		this.mailbox.put(() -> this.sent.complete(null));
	}

	/** Handles a reply with the ID of this query. */
	void received(SerfMessage.QueryResponse response) {
		String from = response.from();
		if (this.closed || response.ltime() != this.time || response.isForOtherRunThan(this.run)
				|| (this.request.isDirect() && !this.request.nodes().contains(from))) {
			return;
		}
		if (response.ack()) {
			if (addFirst(this.acks, from)) {
				this.mailbox.put(() -> this.listener.acknowledged(from));
			}
		}
		else if (response.refused()) {
			refused(from, new String(WireBytes.orEmpty(response.payload()), StandardCharsets.UTF_8));
		}
		else {
			answered(from, WireBytes.orEmpty(response.payload()));
		}
	}

	/**
	 * Returns whether this is a direct query that has its reply, and its ack if it asked
	 * for one.
	 */
	boolean isComplete() {
		boolean replied = !this.answers.isEmpty() || !this.refusals.isEmpty();
		return this.request.isDirect() && replied && !(this.request.ack() && this.acks.isEmpty());
	}

	private void answered(String from, byte[] payload) {
		boolean large = payload.length > this.limits.responseSizeLimit();
		if (large && !this.answered.contains(from) && !reserve(from, payload.length)) {
			return;
		}
		if (addFirst(this.answered, from)) {
			QueryAnswer answer = new QueryAnswer(from, payload);
			this.answers.add(answer);
			this.refusals.remove(from);
			this.mailbox.put(() -> this.listener.answered(answer));
		}
	}

	/** Reserves the memory for a large answer, or records why it is rejected. */
	private boolean reserve(String from, int size) {
		int max = Math.max(this.limits.responseSizeLimit(), this.limits.streamResponseSizeLimit());
		if (size > max) {
			refused(from, tooLarge(max, size));
			return false;
		}
		if (!this.memory.take(size)) {
			refused(from, "the sender of the query has no memory for a response of " + size + " bytes");
			return false;
		}
		this.reserved += size;
		return true;
	}

	/** Describes an oversized answer in Serf's words. */
	static String tooLarge(int limit, int size) {
		return "response exceeds limit of " + limit + " bytes: it has " + size;
	}

	/** Records why the answer of a member is missing. */
	private void refused(String from, String reason) {
		String safe = SafeText.of(reason);
		if (this.refusals.size() < this.limit && this.refusals.putIfAbsent(from, safe) == null) {
			this.mailbox.put(() -> this.listener.refused(from, safe));
		}
	}

	/** Adds a member to a bounded set, and returns whether it is new there. */
	private boolean addFirst(Set<String> known, String from) {
		return known.size() < this.limit && known.add(from);
	}

	/** Called if the query was not sent. */
	void refuse(Throwable why) {
		if (!this.closed) {
			this.closed = true;
			this.onClosed.run();
			this.mailbox.put(this.listener::closed);
			this.calls.release(this.sent);
			this.calls.release(this.result);
			this.mailbox.put(() -> {
				this.sent.completeExceptionally(why);
				this.result.completeExceptionally(why);
			});
		}
	}

	/** Closes the query: no more replies are accepted. */
	void close() {
		if (!this.closed) {
			this.closed = true;
			this.onClosed.run();
			this.memory.add(-this.reserved);
			this.refusals.values().removeIf(String::isEmpty);
			QueryResult all = new QueryResult(List.copyOf(this.acks), this.answers, this.refusals);
			this.mailbox.put(this.listener::closed);
			this.calls.release(this.result);
			this.mailbox.put(() -> this.result.complete(all));
		}
	}

	@Override
	public CompletableFuture<@Nullable Void> sent() {
		return this.sent.copy();
	}

	@Override
	public CompletableFuture<QueryResult> result() {
		return this.result.copy();
	}

	@Override
	public void cancel() {
		this.onCancel.run();
	}

}
