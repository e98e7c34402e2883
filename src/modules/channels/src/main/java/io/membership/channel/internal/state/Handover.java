package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.channel.internal.PagedState;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.LruMap;
import io.membership.internal.spi.NodeRuntime;

/**
 * Ensures that another member has merged the local copy, for a flush of deferred changes
 * and before this member leaves. It uses the exchange of a catch-up, whose last message
 * is sent only after the requester's difference has been merged. Confined to the event
 * loop, where its futures complete.
 */
final class Handover {

	/** A difference that was sent. The last one completes what its receiver lacks. */
	private record Page(boolean last, int nextCursor) {
	}

	/** A member that has asked for the state this recently may still be fetching it. */
	private static final long FETCHING_WINDOW_NANOS = 10_000_000_000L;

	private static final int MAX_REMEMBERED_REQUESTERS = 256;

	private final NodeRuntime runtime;

	private final ChannelExchange exchange;

	private final PeerSearch search;

	private final Map<String, Long> requestedAtNanosByMember = new LruMap<>(MAX_REMEMBERED_REQUESTERS);

	/** The callers whose changes the current round covers. */
	private final List<CompletableFuture<Boolean>> waiting = new ArrayList<>();

	/** The callers that came later, and need another round. */
	private final List<CompletableFuture<Boolean>> queued = new ArrayList<>();

	/** What the exchanges of this round have sent. */
	private final Map<Long, Page> pagesByExchange = new LruMap<>(MAX_REMEMBERED_REQUESTERS);

	/** Where the page of each exchange of this round begins. */
	private final Map<Long, Integer> cursorsByExchange = new LruMap<>(MAX_REMEMBERED_REQUESTERS);

	private long deferredCount;

	private long deferredBeforeRound;

	private long confirmedCount;

	Handover(ExtensionHost host, ChannelExchange exchange, StateCalls stateCalls, Map<String, ClusterMember> members) {
		this.runtime = host.runtime();
		this.exchange = exchange;
		// In a rolling update, the younger members are the ones that stay.
		this.search = new PeerSearch(host, stateCalls,
				() -> members.values()
					.stream()
					.filter((member) -> member.status() != MemberStatus.LEAVING)
					.sorted(PeerSearch.BY_AGE.reversed())
					.toList(),
				this::sendRequest, () -> endRound(false));
	}

	PeerSearch search() {
		return this.search;
	}

	/**
	 * Only the request that directly follows a page continues after it. A repeated one
	 * may reach a new process of the same name, which lacks the earlier pages.
	 */
	private void sendRequest(ClusterMember peer, long exchange) {
		this.cursorsByExchange.put(exchange, this.search.takeCursor(peer.name()));
		this.exchange.sendRequest(peer, exchange, true);
	}

	int cursor(long exchange) {
		return this.cursorsByExchange.getOrDefault(exchange, PagedState.START);
	}

	void onChangeDeferred() {
		this.deferredCount++;
	}

	/** Returns whether a deferred change may be known only to this member. */
	boolean hasDeferredChanges() {
		return this.confirmedCount < this.deferredCount;
	}

	/**
	 * Hands the local copy over.
	 * @return completes with {@code false} if no other member has the channel, and fails
	 * if none has merged the copy in time
	 */
	CompletableFuture<Boolean> start(Duration timeout) {
		CompletableFuture<Boolean> result = new CompletableFuture<>();
		this.queued.add(result);
		this.runtime.schedule(timeout.toNanos(), () -> {
			if (!result.isDone()) {
				this.waiting.removeIf(result::equals);
				this.queued.removeIf(result::equals);
				beginRoundIfIdle();
				result
					.completeExceptionally(new TimeoutException("No other member has confirmed the changes of channel '"
							+ this.exchange.channelName() + "' within " + timeout + ". " + this.exchange.adviseOnSize()
							+ " If the state is slow, raise membership.leave.timeout."));
			}
		});
		beginRoundIfIdle();
		return result;
	}

	void close() {
		this.waiting.addAll(this.queued);
		this.queued.clear();
		failRound("it was closed");
	}

	void onRequest(String member) {
		this.requestedAtNanosByMember.put(member, this.runtime.nanoTime());
	}

	/** Keeps asking a member that declines only because it is still fetching. */
	void onDeclined(long exchange, String member) {
		Long requestedAt = this.requestedAtNanosByMember.get(member);
		if (requestedAt == null || this.runtime.nanoTime() - requestedAt > FETCHING_WINDOW_NANOS) {
			this.search.onDeclined(exchange, member);
		}
	}

	void onDifferenceSent(long exchange, boolean complete, int nextCursor) {
		this.pagesByExchange.put(exchange, new Page(complete, nextCursor));
		this.search.extendTransfer();
	}

	boolean isLastPage(long exchange) {
		Page page = this.pagesByExchange.get(exchange);
		return page != null && page.last();
	}

	/**
	 * Called when the peer has merged the difference. One that is leaving does not count,
	 * because its own handover may have been computed before the merge.
	 */
	void onConfirmed(long exchange, String peer, boolean peerIsLeaving) {
		if (peerIsLeaving) {
			this.pagesByExchange.remove(exchange);
			this.search.onDeclined(exchange, peer);
			this.search.requestNextPage();
		}
		else if (isLastPage(exchange)) {
			endRound(true);
		}
		else {
			Page page = this.pagesByExchange.get(exchange);
			if (page != null) {
				this.search.advanceCursor(peer, page.nextCursor());
			}
			this.search.requestNextPage();
		}
	}

	private void endRound(boolean merged) {
		if (!merged && !this.pagesByExchange.isEmpty()) {
			failRound("the members that had it open are gone");
			return;
		}
		this.confirmedCount = this.deferredBeforeRound;
		takeWaiting().forEach((result) -> result.complete(merged));
	}

	private void failRound(String reason) {
		takeWaiting().forEach((result) -> result
			.completeExceptionally(new IllegalStateException("No other member has confirmed the changes of channel '"
					+ this.exchange.channelName() + "': " + reason)));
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
		this.pagesByExchange.clear();
		this.cursorsByExchange.clear();
		if (!this.queued.isEmpty()) {
			this.waiting.addAll(this.queued);
			this.queued.clear();
			this.deferredBeforeRound = this.deferredCount;
			this.search.start(0);
		}
	}

}
