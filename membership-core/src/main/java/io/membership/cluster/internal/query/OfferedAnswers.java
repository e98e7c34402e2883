package io.membership.cluster.internal.query;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.SafeText;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.runtime.LoopCalls;
import io.membership.wire.ByteWriter;
import io.membership.wire.SerfCodec;
import io.membership.wire.SerfMessage;
import org.jspecify.annotations.Nullable;

/**
 * Holds local answers that are too large for a packet until the query's sender fetches
 * them. Each answer is offered repeatedly by UDP, since packets can be lost, and returned
 * on request, so the sender decides when it has room. Confined to the event loop, except
 * for {@link #offer}.
 */
public final class OfferedAnswers {

	private static final Duration FIRST_REPEAT = Duration.ofMillis(200);

	private static final Duration LAST_REPEAT = Duration.ofSeconds(5);

	/** How often an answer can be fetched, in case a connection breaks. */
	private static final int FETCHES = 3;

	/** How long an answer that was fetched can be fetched again. */
	private static final Duration KEPT = Duration.ofSeconds(15);

	private final ClusterContext context;

	private final Replies replies;

	private final PendingQueries pending;

	private final LoopCalls calls;

	private final AnswerMemory memory;

	private final Map<AnswerRequest, Offer> offers = new HashMap<>();

	public OfferedAnswers(ClusterContext context, Replies replies, PendingQueries pending, LoopCalls calls,
			AnswerMemory memory) {
		this.context = context;
		this.replies = replies;
		this.pending = pending;
		this.calls = calls;
		this.memory = memory;
	}

	/**
	 * Offers an answer to the sender of a query. Any thread.
	 * @param query the query
	 * @param payload the answer; must not change
	 * @param remaining the time until the deadline
	 * @return completes off the event loop when the answer was fetched; fails if it was
	 * not until the deadline, or there is no memory for it
	 */
	CompletableFuture<@Nullable Void> offer(SerfMessage.Query query, byte[] payload, Duration remaining) {
		return this.calls.call((fetched) -> {
			if (this.pending.contains(query)) {
				this.pending
					.receive(new SerfMessage.QueryResponse(query.ltime(), query.id(), this.context.name(), 0, payload));
				fetched.complete(null);
				return;
			}
			if (!this.memory.take(payload.length)) {
				String reason = "no memory for an answer of " + payload.length + " bytes";
				this.replies.refuse(query, reason);
				fetched.fail(new IOException("There is " + reason + "; raise membership.limits.memory"));
				return;
			}
			Offer offer = new Offer(query, payload, fetched);
			Offer before = this.offers.put(offer.key, offer);
			if (before != null) {
				this.memory.add(-before.payload.length);
			}
			offer.send(FIRST_REPEAT);
			this.context.after(remaining, () -> offer.end(new IOException(
					"'" + SafeText.of(query.sourceNode()) + "' did not fetch the answer before the deadline")));
		});
	}

	/** Returns the answer that another member fetches; {@code null} if there is none. */
	public byte @Nullable [] fetch(byte[] request) {
		AnswerRequest key = AnswerRequest.decode(request);
		Offer offer = (key != null) ? this.offers.get(key) : null;
		return (offer != null) ? offer.fetch() : null;
	}

	private final class Offer {

		private final AnswerRequest key;

		private final SerfMessage.Query query;

		private final byte[] payload;

		private final LoopCalls.Result<@Nullable Void> fetched;

		private final Runnable eviction = this::remove;

		private int fetches;

		private Offer(SerfMessage.Query query, byte[] payload, LoopCalls.Result<@Nullable Void> fetched) {
			this.key = new AnswerRequest(query.ltime(), query.id());
			this.query = query;
			this.payload = payload;
			this.fetched = fetched;
		}

		/** Sends the offer, and repeats it until the answer is fetched. */
		private void send(Duration repeat) {
			if (this.fetches > 0 || OfferedAnswers.this.offers.get(this.key) != this) {
				return;
			}
			byte[] size = new ByteWriter().number(this.payload.length).toByteArray();
			OfferedAnswers.this.replies
				.send(this.query,
						SerfCodec.encode(new SerfMessage.QueryResponse(this.query.ltime(), this.query.id(),
								OfferedAnswers.this.context.name(), SerfMessage.QueryResponse.FLAG_OFFER, size)))
				.whenComplete((sent, failure) -> {
					if (failure != null) {
						OfferedAnswers.this.context.runtime().execute(() -> end(failure));
					}
				});
			Duration next = repeat.multipliedBy(2);
			OfferedAnswers.this.context.after(repeat,
					() -> send((next.compareTo(LAST_REPEAT) < 0) ? next : LAST_REPEAT));
		}

		private byte[] fetch() {
			this.fetches++;
			this.fetched.complete(null);
			if (this.fetches == FETCHES) {
				remove();
			}
			else if (this.fetches == 1) {
				OfferedAnswers.this.memory.cache(this.eviction);
				OfferedAnswers.this.context.after(KEPT, this::remove);
			}
			return this.payload;
		}

		private void end(Throwable cause) {
			this.fetched.fail(cause);
			remove();
		}

		private void remove() {
			OfferedAnswers.this.memory.uncache(this.eviction);
			if (OfferedAnswers.this.offers.remove(this.key, this)) {
				OfferedAnswers.this.memory.add(-this.payload.length);
			}
		}

	}

}
