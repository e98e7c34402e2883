package io.membership.cluster.internal.query;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.cluster.QueryLimits;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.DispatchedQuery;
import io.membership.cluster.internal.Refusal;
import io.membership.cluster.internal.TraceParent;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.keys.KeyQuery;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** A received query that this member can answer. Thread-safe. */
public final class IncomingQuery implements DispatchedQuery, KeyQuery {

	private static final Logger logger = LoggerFactory.getLogger(IncomingQuery.class);

	/** Estimated memory of a query besides its fields of variable length. */
	private static final int OVERHEAD_BYTES = 512;

	static final Duration MAX_TIMEOUT = Duration.ofDays(1);

	private final ClusterContext context;

	private final Replies replies;

	private final SerfMessage.Query message;

	private final long receivedAtNanos;

	private final long timeoutNanos;

	private final AtomicBoolean answered = new AtomicBoolean();

	/**
	 * The number of listeners that may still answer. It is temporarily negative if a
	 * listener ignores the query before the dispatcher has added the total.
	 */
	private final AtomicInteger pendingListenerCount = new AtomicInteger();

	/** What the sender gets if no listener is left that may answer. */
	private volatile Refusal unhandledRefusal;

	IncomingQuery(ClusterContext context, Replies replies, SerfMessage.Query message, long ageNanos) {
		this.context = context;
		this.replies = replies;
		this.message = message;
		this.unhandledRefusal = message.noBroadcast() ? new Refusal("it has no handler for this query", true, "")
				: new Refusal("");
		this.receivedAtNanos = context.now() - ageNanos;
		this.timeoutNanos = Math.max(0, Math.min(message.timeoutNanos(), MAX_TIMEOUT.toNanos()));
	}

	SerfMessage.Query message() {
		return this.message;
	}

	@Override
	public boolean skipIfExpired() {
		boolean expired = remaining().isZero();
		if (expired) {
			recordSkipped("its deadline has passed");
		}
		return expired;
	}

	@Override
	public boolean isAnswered() {
		return this.answered.get();
	}

	@Override
	public void recordSkipped(String reason) {
		this.context.metrics().increment(ClusterMetrics.Counter.QUERIES_SKIPPED);
		// Warn only when the count is a power of two, so that a flood of queries does not
		// flood the log.
		long skipped = this.context.metrics().count(ClusterMetrics.Counter.QUERIES_SKIPPED);
		logger.atLevel((Long.bitCount(skipped) == 1) ? Level.WARN : Level.DEBUG)
			.log("{} is skipped because {} ({} skipped so far)", this, reason, skipped);
	}

	@Override
	public int size() {
		return sizeOf(this.message);
	}

	@Override
	public long memoryLimit() {
		return this.context.memory().limit();
	}

	@Override
	public RunningListeners runningListeners() {
		return this.context.runningListeners();
	}

	static int sizeOf(SerfMessage.Query query) {
		int size = OVERHEAD_BYTES + query.name().length() + query.sourceNode().length() + query.traceParent().length()
				+ WireBytes.orEmpty(query.addr()).length + WireBytes.orEmpty(query.payload()).length;
		for (byte[] filter : query.filters()) {
			size += WireBytes.orEmpty(filter).length;
		}
		return size;
	}

	/** Adds to the listeners that may answer, and notifies the sender if none is left. */
	public void adjustPendingListeners(int count) {
		if (this.pendingListenerCount.addAndGet(count) == 0) {
			refuse(this.unhandledRefusal);
		}
	}

	/**
	 * Records that a listener will not answer, because its queue has dropped this query.
	 */
	public void onDropped() {
		this.unhandledRefusal = new Refusal("the queue of its listener is full");
		ignore();
	}

	@Override
	public void markPossiblyHandled() {
		this.unhandledRefusal = new Refusal(this.unhandledRefusal.reason());
	}

	@Override
	public void ignore() {
		adjustPendingListeners(-1);
	}

	@Override
	public long time() {
		return this.message.ltime();
	}

	@Override
	public int id() {
		return (int) this.message.id();
	}

	@Override
	public String name() {
		return this.message.name();
	}

	@Override
	public byte[] payload() {
		return WireBytes.orEmpty(this.message.payload()).clone();
	}

	@Override
	public String source() {
		return this.message.sourceNode();
	}

	@Override
	public boolean isDirect() {
		return this.message.noBroadcast();
	}

	@Override
	public Duration remaining() {
		return Duration.ofNanos(Math.max(0, this.receivedAtNanos + this.timeoutNanos - this.context.now()));
	}

	@Override
	public Optional<String> traceParent() {
		return Optional.ofNullable(TraceParent.validOrNull(this.message.traceParent()));
	}

	@Override
	public boolean fitsResponseLimit(byte[] payload) {
		return payload.length <= limits().responseSizeLimit()
				&& encodeResponse(payload).length <= limits().responseSizeLimit();
	}

	@Override
	public CompletableFuture<@Nullable Void> respond(byte[] payload) {
		// A payload far above both limits stands in for its encoding, whose copies could
		// exhaust the heap.
		int limit = Math.max(limits().responseSizeLimit(), limits().streamResponseSizeLimit());
		byte[] encoded = (payload.length > 2L * limit) ? payload : encodeResponse(payload);
		boolean packet = encoded.length <= limits().responseSizeLimit();
		boolean stream = this.message.acceptsStreamedAnswers() && limits().streamResponseSizeLimit() > 0;
		if (!packet && !(stream && payload.length <= limits().streamResponseSizeLimit())) {
			String problem = stream
					? OutgoingQuery.describeOversizedResponse(limits().streamResponseSizeLimit(), payload.length)
					: OutgoingQuery.describeOversizedResponse(limits().responseSizeLimit(), encoded.length);
			this.replies.reportOversizedAnswer(this.message, problem,
					stream ? "stream-response-size-limit" : "response-size-limit");
			return CompletableFuture.failedFuture(new IllegalArgumentException(SafeText.of(problem)));
		}
		if (!this.answered.compareAndSet(false, true)) {
			return CompletableFuture.failedFuture(new IllegalStateException("response already sent"));
		}
		if (remaining().isZero()) {
			return CompletableFuture.failedFuture(new IllegalStateException("response is past the deadline"));
		}
		SerfMessage.Query query = this.message.withTimeout(remaining().toNanos());
		CompletableFuture<@Nullable Void> sent = (packet || this.replies.fitsDirectReplyPacket(this.message, encoded))
				? this.replies.send(query, encoded) : this.replies.sendReliable(query, encoded);
		return sent.whenComplete((ok, failure) -> {
			if (failure != null) {
				this.answered.set(false);
			}
		});
	}

	@Override
	public void refuse(String reason) {
		refuse(new Refusal(reason));
	}

	@Override
	public void refuse(Refusal refusal) {
		if (!this.answered.get()) {
			this.replies.sendRefusal(this.message.withTimeout(remaining().toNanos()), new Refusal(
					SafeText.of(refusal.reason()), refusal.notRun(), SafeText.of(refusal.exceptionClassName())));
		}
	}

	private QueryLimits limits() {
		return this.context.config().queries();
	}

	private byte[] encodeResponse(byte[] payload) {
		return SerfCodec.encode(this.message.reply(this.context.name(), 0, payload));
	}

	@Override
	public String toString() {
		return "Query[" + SafeText.of(name()) + " from " + SafeText.of(source()) + "]";
	}

}
