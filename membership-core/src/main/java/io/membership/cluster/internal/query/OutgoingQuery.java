package io.membership.cluster.internal.query;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryLimits;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.cluster.internal.Refusal;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A query of this member and its replies. Counts only the first ack and the first answer
 * of each member. Confined to the event loop, except for the methods of the interface.
 */
final class OutgoingQuery implements PendingQuery {

	private static final Logger logger = LoggerFactory.getLogger(OutgoingQuery.class);

	/**
	 * Number of answers accepted beyond two per member, for members that join during the
	 * query.
	 */
	private static final int EXTRA_REPLIES_ALLOWED = 16;

	/** Unbounded, because the number of accepted answers is limited. */
	private static final Mailbox.Limits UNBOUNDED_MAILBOX = new Mailbox.Limits(Integer.MAX_VALUE, Long.MAX_VALUE);

	private final QueryRequest request;

	private final QueryListener listener;

	/** Calls the listener, and completes the result after all earlier calls. */
	private final Mailbox<Runnable> mailbox;

	private final Executor executor;

	private final Runnable onCancel;

	private final LoopCalls loopCalls;

	private final QueryLimits limits;

	private final MemoryBudget.Share memory;

	/** Grants the permission to warn; shared by all queries of this member. */
	private final BooleanSupplier warningPermit;

	private final CompletableFuture<@Nullable Void> sent = new CompletableFuture<>();

	private final CompletableFuture<@Nullable Void> delivered = new CompletableFuture<>();

	private final CompletableFuture<QueryResult> result = new CompletableFuture<>();

	private final Set<String> acks = new LinkedHashSet<>();

	private final Set<String> answeredMembers = new LinkedHashSet<>();

	private final List<QueryAnswer> answers = new ArrayList<>();

	/** Reasons of the members that cannot answer, by name. */
	private final Map<String, String> refusals = new LinkedHashMap<>();

	/**
	 * The members whose replies end a broadcast query; {@code null} if it runs until its
	 * timeout, or is direct.
	 */
	private final @Nullable Set<String> awaitedMembers;

	private boolean closed;

	private final List<Runnable> closeActions = new ArrayList<>(4);

	private long lamportTime;

	private long id;

	private long runId;

	private int memberCount;

	private int maxReplies;

	/** The memory that large answers take until the query ends. */
	private long reservedBytes;

	OutgoingQuery(QueryRequest request, QueryListener listener, @Nullable Set<String> awaitedMembers,
			LoopCalls loopCalls, ClusterContext context, BooleanSupplier warningPermit,
			Consumer<OutgoingQuery> onCancel) {
		this.request = request;
		this.awaitedMembers = (awaitedMembers != null) ? new HashSet<>(awaitedMembers) : null;
		this.listener = listener;
		this.executor = context.runtime().blockingExecutor();
		this.mailbox = new Mailbox<>(listener.getClass().getName(), Runnable::run, this.executor, UNBOUNDED_MAILBOX,
				Mailbox.OverflowPolicy.dropWhenFull(), context.metrics().listeners(), context.runningListeners(),
				context::now);
		this.loopCalls = loopCalls;
		this.limits = context.config().queries();
		this.memory = context.memory().share(MemoryBudget.Use.ANSWERS);
		this.warningPermit = warningPermit;
		this.onCancel = () -> onCancel.accept(this);
		loopCalls.failOnClose(this.sent);
		loopCalls.failOnClose(this.result);
	}

	/** Fails a query that was never passed to the event loop. Any thread. */
	void reject(RejectedExecutionException cause) {
		this.sent.completeExceptionally(cause);
		this.result.completeExceptionally(cause);
	}

	QueryRequest request() {
		return this.request;
	}

	long lamportTime() {
		return this.lamportTime;
	}

	long id() {
		return this.id;
	}

	/** Called before the query is sent. */
	void prepareForSend(SerfMessage.Query message, int members) {
		this.lamportTime = message.ltime();
		this.id = message.id();
		this.runId = message.run();
		this.memberCount = members;
		this.maxReplies = 2 * members + EXTRA_REPLIES_ALLOWED;
	}

	/** Adds an action that runs on the event loop when the query ends. */
	void whenClosed(Runnable action) {
		this.closeActions.add(action);
	}

	/** Called when the query has been registered, just before it is transmitted. */
	void markSent() {
		this.sent.complete(null);
	}

	/**
	 * Returns the future that completes when all members have replied, the query has
	 * ended, or its gossip has.
	 */
	CompletableFuture<@Nullable Void> delivered() {
		return this.delivered;
	}

	/** Handles a reply with the ID of this query. */
	void onResponse(SerfMessage.QueryResponse response) {
		String from = response.from();
		if (this.closed || response.ltime() != this.lamportTime || response.isForOtherRunThan(this.runId)
				|| (this.request.isDirect() && !this.request.nodes().contains(from))) {
			return;
		}
		if (response.isAck()) {
			if (addIfNewWithinLimit(this.acks, from)) {
				this.mailbox.put(() -> this.listener.acknowledged(from));
			}
			return;
		}
		stopWaitingFor(from);
		if (response.isRefusal()) {
			recordRefusal(from, new String(WireBytes.orEmpty(response.payload()), StandardCharsets.UTF_8),
					(response.flags() & SerfMessage.QueryResponse.FLAG_NOT_RUN) != 0, response.thrown());
		}
		else {
			onAnswer(from, WireBytes.orEmpty(response.payload()));
		}
		if (this.answers.size() + this.refusals.size() >= this.memberCount) {
			this.delivered.complete(null);
		}
	}

	/** Returns a copy of the members whose replies will end this broadcast query. */
	List<String> awaitedMembers() {
		return (this.awaitedMembers != null) ? List.copyOf(this.awaitedMembers) : List.of();
	}

	void stopWaitingFor(String member) {
		if (this.awaitedMembers != null) {
			this.awaitedMembers.remove(member);
		}
	}

	/**
	 * Returns whether no awaited member remains, or this is a direct query that has its
	 * reply, and its ack if it asked for one.
	 */
	boolean isComplete() {
		if (this.awaitedMembers != null) {
			return this.awaitedMembers.isEmpty();
		}
		boolean replied = !this.answers.isEmpty() || !this.refusals.isEmpty();
		return this.request.isDirect() && replied && !(this.request.ack() && this.acks.isEmpty());
	}

	private void onAnswer(String from, byte[] payload) {
		boolean large = payload.length > this.limits.responseSizeLimit();
		if (large && !this.answeredMembers.contains(from) && !reserveMemoryOrRecordRefusal(from, payload.length)) {
			return;
		}
		if (addIfNewWithinLimit(this.answeredMembers, from)) {
			QueryAnswer answer = new QueryAnswer(from, payload);
			this.answers.add(answer);
			this.refusals.remove(from);
			this.mailbox.put(() -> this.listener.answered(answer));
		}
	}

	/** Reserves the memory for a large answer, or records why it is rejected. */
	private boolean reserveMemoryOrRecordRefusal(String from, int size) {
		int max = Math.max(this.limits.responseSizeLimit(), this.limits.streamResponseSizeLimit());
		if (size > max) {
			rejectAnswer(from, describeOversizedResponse(max, size), "membership.queries.stream-response-size-limit");
			return false;
		}
		if (!this.memory.tryReserve(size)) {
			rejectAnswer(from, "the sender of the query has no memory for a response of " + size + " bytes",
					"membership.limits.memory");
			return false;
		}
		this.reservedBytes += size;
		return true;
	}

	private void rejectAnswer(String from, String reason, String property) {
		if (this.warningPermit.getAsBoolean()) {
			logger.warn(
					"The answer of '{}' to the query '{}' is rejected: {}. Ask for less, or raise {} on this member",
					SafeText.of(from), SafeText.of(this.request.name()), reason, property);
		}
		recordRefusal(from, reason, false, "");
	}

	/** Describes an oversized answer in Serf's words. */
	static String describeOversizedResponse(int limit, int size) {
		return "response exceeds limit of " + limit + " bytes: it has " + size;
	}

	/** Records why the answer of a member is missing. */
	private void recordRefusal(String from, String reason, boolean notRun, String thrown) {
		String safe = SafeText.of(reason);
		if (this.refusals.size() < this.maxReplies && this.refusals.putIfAbsent(from, safe) == null) {
			this.mailbox.put(() -> this.listener.refused(from, safe));
			if (this.listener instanceof Refusal.Listener detailed) {
				Refusal refusal = new Refusal(safe, notRun, SafeText.of(thrown));
				this.mailbox.put(() -> detailed.onRefusal(refusal));
			}
		}
	}

	/** Adds a member to a bounded set, and returns whether it is new there. */
	private boolean addIfNewWithinLimit(Set<String> known, String from) {
		return known.size() < this.maxReplies && known.add(from);
	}

	/** Called if a large query could not be sent. */
	void fail(Throwable why) {
		if (!this.closed) {
			this.closed = true;
			this.closeActions.forEach(Runnable::run);
			this.mailbox.put(this.listener::closed);
			this.loopCalls.untrack(this.result);
			this.mailbox.put(() -> this.result.completeExceptionally(why));
		}
	}

	/** Closes the query: no more replies are accepted. */
	void close() {
		if (!this.closed) {
			this.closed = true;
			this.closeActions.forEach(Runnable::run);
			this.delivered.complete(null);
			this.memory.adjustUsed(-this.reservedBytes);
			this.refusals.values().removeIf(String::isEmpty);
			QueryResult all = new QueryResult(List.copyOf(this.acks), this.answers, this.refusals);
			this.mailbox.put(this.listener::closed);
			this.loopCalls.untrack(this.result);
			this.mailbox.put(() -> this.result.complete(all));
		}
	}

	@Override
	public CompletableFuture<@Nullable Void> sent() {
		return Futures.copyAsync(this.sent, this.executor);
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
