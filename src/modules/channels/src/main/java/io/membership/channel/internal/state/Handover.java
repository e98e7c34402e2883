package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.channel.ReplicatedState;
import io.membership.channel.internal.PagedState;
import io.membership.channel.internal.state.ChannelMessage.Difference;
import io.membership.channel.internal.state.ChannelMessage.Digest;
import io.membership.channel.internal.state.ChannelMessage.Request;
import io.membership.channel.internal.state.ChannelMessage.Standing;
import io.membership.channel.internal.state.ChannelMessage.Unavailable;
import io.membership.channel.internal.state.MessageSender.Route;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.LruMap;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that a holder with a complete copy has merged the local one, for a flush and
 * before this member leaves. It uses the exchange of a catch-up, whose last message is
 * sent only after the requester's difference has been merged. Confined to the event loop,
 * where its futures complete.
 */
final class Handover {

	/** A member that has asked for the state this recently may still be fetching it. */
	private static final long FETCHING_WINDOW_NANOS = 10_000_000_000L;

	/**
	 * Each request is answered with a digest, so repeating it within a round trip would
	 * clog the link to a distant member.
	 */
	private static final long REPEAT_DELAY_NANOS = 1_000_000_000L;

	private static final int MAX_REMEMBERED = 256;

	private final ChannelContext context;

	private final StateTransfer transfer;

	private final ChangeSender changes;

	private final PeerSearch search;

	private final Map<String, Long> requestedAtNanosByMember = new LruMap<>(MAX_REMEMBERED);

	/** The callers whose changes the current round covers. */
	private final List<CompletableFuture<Boolean>> waiting = new ArrayList<>();

	/** The callers that came later, and need another round. */
	private final List<CompletableFuture<Boolean>> queued = new ArrayList<>();

	/** Where the page of each exchange of this round begins. */
	private final Map<Long, Integer> cursorsByExchange = new LruMap<>(MAX_REMEMBERED);

	/** The members that have yet to answer a request for the current page. */
	private final Map<String, Long> askedAtNanosByMember = new LruMap<>(MAX_REMEMBERED);

	/** The exchanges that began after all had acknowledged the changes of this round. */
	private final Map<Long, Boolean> acknowledgedExchanges = new LruMap<>(MAX_REMEMBERED);

	/** The members that are still fetching, but have received all of those changes. */
	private final Set<String> fetchersWithChanges = new HashSet<>();

	/** Those acknowledgments, once a member that is still fetching makes them matter. */
	private @Nullable CompletableFuture<?> acknowledged;

	/** A holder that has had no room for the state in this round. */
	private @Nullable String incompleteHolder;

	private boolean leaving;

	/** The end of the furthest page of this round. A repeated page is no progress. */
	private int furthestCursor;

	/** The exchange of the latest page that more pages follow. */
	private long confirmedExchange;

	private long confirmedPages;

	private long pageConfirmedAtNanos;

	/** Counts the local changes, and the deferrals as changes of their own. */
	private long changeCount;

	private long latestDeferredChange;

	private long latestChangeOfRound;

	private long latestConfirmedChange;

	private boolean latestRoundMerged;

	Handover(ChannelContext context, StateTransfer transfer, ChangeSender changes) {
		this.context = context;
		this.transfer = transfer;
		this.changes = changes;
		this.search = new PeerSearch(context, this::candidates, this::sendRequest, () -> true, this::onAllDeclined);
	}

	/**
	 * In a rolling update, the younger members are the ones that stay. A sole holder does
	 * not ask the whole cluster at each flush: a member that has opened the channel since
	 * it declined still gets the changes through the topic.
	 */
	private List<ClusterMember> candidates() {
		Holders holders = this.context.holders();
		boolean asksAll = this.leaving || hasDeferredChanges();
		return holders.present()
			.stream()
			.filter((peer) -> peer.status() != MemberStatus.LEAVING
					&& (asksAll || !holders.hasJustDeclined(peer.name())))
			.sorted(Holders.BY_AGE.reversed())
			.toList();
	}

	void onLocalChange() {
		this.changeCount++;
	}

	void onChangeDeferred() {
		this.latestDeferredChange = ++this.changeCount;
	}

	/** Returns whether a change has been made since the last handover began. */
	boolean hasUnconfirmedChanges() {
		return this.latestConfirmedChange < this.changeCount;
	}

	/** Returns whether a change that the topic does not carry may be known only here. */
	boolean hasDeferredChanges() {
		return this.latestConfirmedChange < this.latestDeferredChange;
	}

	/** Returns the result of the latest handover that has succeeded. */
	CompletableFuture<Boolean> latestResult() {
		return CompletableFuture.completedFuture(this.latestRoundMerged);
	}

	void onLeave() {
		this.leaving = true;
	}

	/**
	 * Hands the local copy over.
	 * @return completes with {@code false} if no other member has the state yet, and
	 * fails if none of the holders has merged the copy in time
	 */
	CompletableFuture<Boolean> start(Duration timeout) {
		if (this.context.isClosed()) {
			return CompletableFuture.failedFuture(failure("it was closed"));
		}
		CompletableFuture<Boolean> result = new CompletableFuture<>();
		this.queued.add(result);
		failWithoutProgress(result, timeout.toNanos(), timeout.toNanos());
		beginRoundIfIdle();
		return result;
	}

	/** Each confirmed page restarts the timeout, so that a large map can be flushed. */
	private void failWithoutProgress(CompletableFuture<Boolean> result, long delayNanos, long timeoutNanos) {
		long pagesBefore = this.confirmedPages;
		Cancellable timer = this.context.runtime().schedule(delayNanos, () -> {
			if (this.confirmedPages > pagesBefore) {
				long idle = this.context.runtime().nanoTime() - this.pageConfirmedAtNanos;
				failWithoutProgress(result, Math.max(0, timeoutNanos - idle), timeoutNanos);
				return;
			}
			this.waiting.removeIf(result::equals);
			this.queued.removeIf(result::equals);
			beginRoundIfIdle();
			result.completeExceptionally(new TimeoutException("No other member has confirmed the changes of channel '"
					+ this.context.name() + "' in time. If the state or another member is slow, raise "
					+ "membership.leave.timeout. " + this.context.adviseOnSize()));
		});
		result.whenComplete((_, _) -> timer.cancel());
	}

	void close() {
		this.waiting.addAll(this.queued);
		this.queued.clear();
		failRound("it was closed");
	}

	void onMemberGone(String member) {
		this.search.onMemberGone(member);
	}

	void onRequest(String member) {
		this.requestedAtNanosByMember.put(member, this.context.runtime().nanoTime());
	}

	/** Keeps asking a member that declines only because it is still fetching. */
	void onDeclined(Unavailable reply) {
		this.askedAtNanosByMember.remove(reply.sender());
		Long requestedAt = this.requestedAtNanosByMember.get(reply.sender());
		if (requestedAt == null || this.context.runtime().nanoTime() - requestedAt > FETCHING_WINDOW_NANOS) {
			this.search.onDeclined(reply.exchange(), reply.sender());
		}
		else if (!this.leaving && !hasDeferredChanges() && this.search.owns(reply.exchange(), reply.sender())
				&& reply.changesReceived() >= this.changeCount - this.latestConfirmedChange) {
			onFetcherHasChanges(reply);
		}
	}

	/**
	 * A flush does not wait for a fetch if the topic has delivered every unconfirmed
	 * change to that member. An acknowledgment alone does not show that, because a member
	 * also acknowledges what it discards. The member stays a candidate, because it may
	 * finish its fetch before another holder responds.
	 */
	private void onFetcherHasChanges(Unavailable reply) {
		if (this.acknowledged == null) {
			this.acknowledged = this.changes.whenAcknowledged();
		}
		if (this.acknowledgedExchanges.containsKey(reply.exchange())) {
			this.fetchersWithChanges.add(reply.sender());
			if (this.search.awaitsOnly(this.fetchersWithChanges) && this.incompleteHolder == null
					&& this.context.holders().unreachable().isEmpty()) {
				endRound(false);
			}
		}
	}

	/**
	 * A request may reach a new process of the same name, which lacks the earlier pages.
	 * So it names the exchange that it continues, and such a process ignores it. A
	 * repeated request starts at the first page.
	 */
	private void sendRequest(ClusterMember peer, long exchange) {
		long now = this.context.runtime().nanoTime();
		Long askedAt = this.askedAtNanosByMember.get(peer.name());
		if (askedAt == null || now - askedAt >= REPEAT_DELAY_NANOS) {
			this.askedAtNanosByMember.put(peer.name(), now);
			int cursor = this.search.takeCursor(peer.name());
			this.cursorsByExchange.put(exchange, cursor);
			if (this.acknowledged != null && this.acknowledged.isDone()) {
				this.acknowledgedExchanges.put(exchange, true);
			}
			if (cursor == PagedState.START && this.context.stateCalls().isPaged() && !this.leaving) {
				this.transfer.requestWithHash(peer, exchange);
			}
			else {
				this.transfer.request(peer, exchange, true,
						(cursor != PagedState.START) ? this.confirmedExchange : Request.NO_PREVIOUS);
			}
		}
	}

	/** Sends a page if the digest answers a request of this round, and asks for none. */
	boolean onDigest(Digest digest) {
		long exchange = digest.exchange();
		if (!this.search.owns(exchange, digest.sender())) {
			return false;
		}
		this.askedAtNanosByMember.remove(digest.sender());
		Integer cursor = this.cursorsByExchange.get(exchange);
		if (cursor != null && this.search.tryBeginTransfer(digest.sender())) {
			Page page = new Page();
			this.transfer.answer(digest, cursor, PagedState.END, Route.REQUESTED, (own, difference) -> {
				page.last = difference.length < ReplicatedState.PAGE_BYTES || own.length == 0;
				page.nextCursor = this.context.stateCalls().cursorAfter(difference);
				if (this.search.owns(exchange, digest.sender())) {
					this.search.extendTransfer();
				}
			}, (reply) -> onReply(reply, page));
		}
		return true;
	}

	/**
	 * Merges the reply only if more pages follow, which could otherwise repeat the
	 * entries in which the peer is ahead. Other exchanges fetch the rest, if this member
	 * stays.
	 */
	private void onReply(Difference reply, Page page) {
		long exchange = reply.exchange();
		String peer = reply.sender();
		Standing standing = reply.standing();
		Runnable confirm = () -> {
			if (this.search.owns(exchange, peer)) {
				onPageMerged(peer, exchange, standing, page);
			}
		};
		if (standing != Standing.COMPLETE || page.last || reply.difference().length == 0) {
			confirm.run();
		}
		else {
			this.context.stateCalls().merge(reply.difference(), 0, true, (_) -> confirm.run(), confirm);
		}
	}

	/**
	 * A peer that is leaving does not count, because its own handover may have been
	 * computed before the merge.
	 */
	private void onPageMerged(String peer, long exchange, Standing standing, Page page) {
		if (standing != Standing.COMPLETE) {
			this.incompleteHolder = (standing == Standing.INCOMPLETE) ? peer : this.incompleteHolder;
			this.search.giveUpOn(peer);
		}
		else if (page.last) {
			// The queued callers have spent their time waiting for this round.
			recordProgress();
			endRound(true);
		}
		else {
			// A late answer to an earlier request would start at the first page again,
			// which steady writes keep different.
			this.cursorsByExchange.clear();
			this.askedAtNanosByMember.clear();
			if (page.nextCursor > this.furthestCursor) {
				this.furthestCursor = page.nextCursor;
				recordProgress();
			}
			this.confirmedExchange = exchange;
			this.search.advanceCursor(peer, page.nextCursor);
			this.search.requestNextPage();
		}
	}

	private void recordProgress() {
		this.confirmedPages++;
		this.pageConfirmedAtNanos = this.context.runtime().nanoTime();
	}

	private void onAllDeclined() {
		Optional<String> unreachable = this.context.holders().unreachable();
		if (this.incompleteHolder != null) {
			failRound("member '" + SafeText.of(this.incompleteHolder) + "' has no room for all of its state. "
					+ "Give all members the same heap and membership.limits.memory");
		}
		else if (unreachable.isPresent()) {
			failRound("member '" + SafeText.of(unreachable.get()) + "' holds it too, but cannot be reached. "
					+ "It is awaited for five minutes, unless you remove it");
		}
		else {
			endRound(false);
		}
	}

	private void endRound(boolean merged) {
		this.latestConfirmedChange = this.latestChangeOfRound;
		this.latestRoundMerged = merged;
		takeWaiting().forEach((result) -> result.complete(merged));
	}

	private void failRound(String reason) {
		takeWaiting().forEach((result) -> result.completeExceptionally(failure(reason)));
	}

	private IllegalStateException failure(String reason) {
		return new IllegalStateException(
				"No other member has confirmed the changes of channel '" + this.context.name() + "': " + reason);
	}

	private List<CompletableFuture<Boolean>> takeWaiting() {
		List<CompletableFuture<Boolean>> taken = List.copyOf(this.waiting);
		this.waiting.clear();
		beginRoundIfIdle();
		return taken;
	}

	private void beginRoundIfIdle() {
		if (!this.waiting.isEmpty()) {
			return;
		}
		this.search.finish();
		this.cursorsByExchange.clear();
		this.askedAtNanosByMember.clear();
		this.acknowledgedExchanges.clear();
		this.fetchersWithChanges.clear();
		this.acknowledged = null;
		this.incompleteHolder = null;
		this.furthestCursor = PagedState.START;
		if (!this.queued.isEmpty()) {
			this.waiting.addAll(this.queued);
			this.queued.clear();
			this.latestChangeOfRound = this.changeCount;
			this.search.start(0);
		}
	}

	/** A difference that was sent. The last one completes what its receiver lacks. */
	private static final class Page {

		private boolean last;

		private int nextCursor;

	}

}
