package io.membership.channel.internal.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.channel.internal.PagedState;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.LruMap;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Finds a member that has the state of a channel, for a {@link CatchUp} or a
 * {@link Handover}. Requests are small, so they are repeated with one member after
 * another until one answers: a member may be gone, or not know this one yet. Only the
 * first answer leads to a transfer. Confined to the event loop.
 */
final class PeerSearch {

	/** The delay between requests grows by this step, up to ten steps. */
	private static final long BACKOFF_STEP_NANOS = 30_000_000L;

	private static final int MAX_BACKOFF_STEPS = 10;

	private static final int MAX_REMEMBERED_REQUESTS = 1024;

	private static final int MAX_CONCURRENT_REQUESTS = 16;

	/** Time for a transfer, after which another one is requested. */
	private static final long TRANSFER_TIMEOUT_NANOS = 3_000_000_000L;

	/**
	 * Asking all members can take longer than one search. After a timeout, a search that
	 * starts this soon after the latest refusal skips the members that have refused.
	 */
	private static final long RESUME_WINDOW_NANOS = 3_000_000_000L;

	/** How long a bystander, which may be unreachable, can delay the search. */
	private static final long BYSTANDER_WAIT_NANOS = 500_000_000L;

	private final NodeRuntime runtime;

	private final Holders holders;

	private final ExtensionHost host;

	private final StateCalls stateCalls;

	private final Supplier<List<ClusterMember>> candidates;

	private final ObjLongConsumer<ClusterMember> requestSender;

	private final BooleanSupplier mayConclude;

	private final Runnable onAllDeclined;

	/** The members that were asked, by the number of the exchange. */
	private final Map<Long, String> membersByExchange = new LruMap<>(MAX_REMEMBERED_REQUESTS);

	private final Set<String> unanswered = new HashSet<>();

	private final Set<String> declined = new HashSet<>();

	/** For each member, because the pages of one say nothing about another's copy. */
	private final Map<String, Integer> cursorsByMember = new HashMap<>();

	/** The member of the latest transfer, which is asked for the next page. */
	private @Nullable String partner;

	private boolean running;

	private boolean transferring;

	private Cancellable timer = Cancellable.NONE;

	private int requestCount;

	private int randomOffset;

	private long supportDeadlineNanos;

	private long startedAtNanos;

	private long lastRefusalAtNanos;

	/**
	 * Creates a search.
	 * @param candidates sorted; the search begins in their first half
	 * @param mayConclude returns whether the candidates are all that there are
	 */
	PeerSearch(ChannelContext context, Supplier<List<ClusterMember>> candidates,
			ObjLongConsumer<ClusterMember> requestSender, BooleanSupplier mayConclude, Runnable onAllDeclined) {
		this.runtime = context.runtime();
		this.holders = context.holders();
		this.host = context.host();
		this.stateCalls = context.stateCalls();
		this.candidates = candidates;
		this.requestSender = requestSender;
		this.mayConclude = mayConclude;
		this.onAllDeclined = onAllDeclined;
	}

	/**
	 * Starts or continues the search.
	 * @param supportWaitNanos how long to wait for candidates that are not known to
	 * support channels. They are never asked, but their support may become known late
	 */
	void start(long supportWaitNanos) {
		long now = this.runtime.nanoTime();
		if (now - this.lastRefusalAtNanos > RESUME_WINDOW_NANOS) {
			this.declined.clear();
		}
		this.supportDeadlineNanos = now + supportWaitNanos;
		if (!this.running) {
			this.running = true;
			this.startedAtNanos = now;
			this.randomOffset = this.runtime.random().nextInt(Integer.MAX_VALUE);
		}
		if (!this.transferring) {
			retryAfter(0);
		}
	}

	/** Stops asking, but remembers the refusals for a search that follows soon. */
	void suspend() {
		this.running = false;
		this.transferring = false;
		this.partner = null;
		this.timer.cancel();
		this.requestCount = 0;
		this.membersByExchange.clear();
		this.unanswered.clear();
		this.cursorsByMember.clear();
	}

	void finish() {
		suspend();
		this.declined.clear();
	}

	/** Returns whether the current search has started this exchange with this member. */
	boolean owns(long exchange, String member) {
		return member.equals(this.membersByExchange.get(exchange));
	}

	boolean isTransferring() {
		return this.transferring;
	}

	/** Accepts the answer of a member, unless a transfer is in progress. */
	boolean tryBeginTransfer(String member) {
		if (this.transferring) {
			return false;
		}
		this.partner = member;
		extendTransfer();
		return true;
	}

	/** Restarts the timeout of the transfer, because it has made progress. */
	void extendTransfer() {
		this.transferring = true;
		postponeRequests();
	}

	void postponeRequests() {
		retryAfter(TRANSFER_TIMEOUT_NANOS);
	}

	/** Returns where the next page of a {@link PagedState} begins. */
	int cursor(String member) {
		return this.cursorsByMember.getOrDefault(member, PagedState.START);
	}

	/** Returns the cursor, and resets it to the first page. */
	int takeCursor(String member) {
		int cursor = cursor(member);
		this.cursorsByMember.remove(member);
		return cursor;
	}

	/**
	 * Makes the next page follow the one that was transferred with this member.
	 * @return whether the cursor has moved forward
	 */
	boolean advanceCursor(String member, int cursor) {
		if (!this.running) {
			return false;
		}
		int before = cursor(member);
		this.cursorsByMember.put(member, cursor);
		this.partner = member;
		return cursor > before;
	}

	/** Ends the transfer, and asks the same member for another one. */
	void requestNextPage() {
		this.transferring = false;
		retryAfter(0);
	}

	/**
	 * Asks two new members for each one that declines, so that a large cluster in which
	 * few have the channel takes few round trips.
	 */
	void onDeclined(long exchange, String member) {
		if (!owns(exchange, member) || !this.declined.add(member)) {
			return;
		}
		this.unanswered.remove(member);
		this.lastRefusalAtNanos = this.runtime.nanoTime();
		if (!this.transferring && !finishIfAllDeclined()) {
			peersToAsk().stream()
				.filter((peer) -> !this.unanswered.contains(peer.name()))
				.limit((this.unanswered.size() + 1 < MAX_CONCURRENT_REQUESTS) ? 2 : 1)
				.toList()
				.forEach(this::ask);
		}
	}

	/** Ends the transfer with a member whose copy does not count, and asks the others. */
	void giveUpOn(String member) {
		this.declined.add(member);
		this.unanswered.remove(member);
		this.lastRefusalAtNanos = this.runtime.nanoTime();
		requestNextPage();
	}

	/** Forgets that a member has declined, because it has the state now. */
	void reconsider(String member) {
		this.declined.remove(member);
	}

	/**
	 * Asks the members that have declined again if one that has not declined is gone.
	 * They may have fetched the state from it since.
	 */
	void onMemberGone(String member) {
		if (this.unanswered.remove(member)) {
			this.declined.clear();
		}
	}

	/** Returns the names of a few members that may have the state. */
	List<String> pendingMembers() {
		return peersToAsk().stream().limit(3).map(ClusterMember::name).toList();
	}

	/** Returns whether the search would end if these members declined. */
	boolean awaitsOnly(Set<String> members) {
		return this.candidates.get()
			.stream()
			.filter(this::isAwaited)
			.map(ClusterMember::name)
			.allMatch(members::contains);
	}

	private void retryAfter(long delayNanos) {
		this.timer.cancel();
		this.timer = this.runtime.schedule(delayNanos, this::retry);
	}

	private void retry() {
		// A slow local state must not look like a silent peer, or each further transfer
		// would add a snapshot to the work that is pending.
		if (this.transferring && this.stateCalls.isDifferencePending()) {
			extendTransfer();
			return;
		}
		// After a timeout, another member gets its turn.
		this.partner = this.transferring ? null : this.partner;
		this.transferring = false;
		if (finishIfAllDeclined()) {
			return;
		}
		List<ClusterMember> peers = peersToAsk();
		if (!peers.isEmpty()) {
			int next = (this.randomOffset % ((peers.size() + 1) / 2) + this.requestCount) % peers.size();
			ask(peers.stream().filter((peer) -> peer.name().equals(this.partner)).findAny().orElse(peers.get(next)));
		}
		this.partner = null;
		retryAfter(BACKOFF_STEP_NANOS * Math.min(++this.requestCount, MAX_BACKOFF_STEPS));
	}

	private void ask(ClusterMember peer) {
		long exchange = this.runtime.random().nextLong();
		this.membersByExchange.put(exchange, peer.name());
		this.unanswered.add(peer.name());
		this.requestSender.accept(peer, exchange);
	}

	private List<ClusterMember> peersToAsk() {
		return this.candidates.get()
			.stream()
			.filter((peer) -> !this.declined.contains(peer.name()) && this.host.isSupportedBy(peer.name()))
			.toList();
	}

	/** Returns whether the search must not end without the answer of a candidate. */
	private boolean isAwaited(ClusterMember peer) {
		long now = this.runtime.nanoTime();
		return !this.declined.contains(peer.name())
				&& (this.host.isSupportedBy(peer.name()) || now - this.supportDeadlineNanos < 0)
				&& !(now - this.startedAtNanos > BYSTANDER_WAIT_NANOS && this.holders.isBystander(peer));
	}

	private boolean finishIfAllDeclined() {
		boolean allDeclined = this.mayConclude.getAsBoolean()
				&& this.candidates.get().stream().noneMatch(this::isAwaited);
		if (allDeclined) {
			finish();
			this.onAllDeclined.run();
		}
		return allDeclined;
	}

}
