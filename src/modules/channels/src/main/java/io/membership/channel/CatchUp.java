package io.membership.channel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;

import io.membership.ClusterMember;
import io.membership.gossip.internal.node.ExtensionHost;
import io.membership.internal.MemberDetails;
import io.membership.internal.runtime.LoopCalls;
import io.membership.internal.runtime.LruMap;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.RateLimit;

/**
 * Fetches the state of a channel from another member as early as possible, for
 * {@link StateChannel#catchUp}. Requests are small, so they are repeated with one member
 * after another until one answers: a member may be gone, or not know this one yet. Only
 * the first answer leads to a transfer.
 * <p>
 * A member that has never had the state keeps asking after its callers have timed out, so
 * that it does not pass its empty copy off as the state. If it turns out that no member
 * has the state, it declines requests until its copy changes. Confined to the event loop.
 */
final class CatchUp {

	/** Sorts older members first, because they are more likely to have the state. */
	static final Comparator<ClusterMember> BY_AGE = Comparator
		.comparingLong((ClusterMember each) -> MemberDetails.of(each).runId())
		.thenComparing(ClusterMember::name);

	private static final long POLL_NANOS = 10_000_000L;

	/** The delay between requests grows by this step, up to ten steps. */
	private static final long BACKOFF_STEP_NANOS = 30_000_000L;

	private static final int MAX_BACKOFF_STEPS = 10;

	private static final int MAX_REMEMBERED_REQUESTS = 1024;

	private static final long REMAINING_PAGES_TIMEOUT_NANOS = 10_000_000_000L;

	/** Time for a transfer, after which another one is requested. */
	private static final long TRANSFER_TIMEOUT_NANOS = 3_000_000_000L;

	/**
	 * Asking all members can take longer than one attempt. After a timeout, a call that
	 * comes this soon after the latest refusal skips the members that have refused.
	 */
	private static final long RESUME_WINDOW_NANOS = 3_000_000_000L;

	/**
	 * A difference of at least this size is followed by another request. It may be only
	 * one page of the state, and the state may have changed during the transfer.
	 */
	private static final int REQUEST_AGAIN_THRESHOLD_BYTES = 256 * 1024;

	private final NodeRuntime runtime;

	private final ExtensionHost host;

	private final Map<String, ClusterMember> members;

	private final ObjLongConsumer<ClusterMember> requestSender;

	/** Whether the local state is computing or merging a difference. */
	private final BooleanSupplier localWorkPending;

	private final List<LoopCalls.Result<Boolean>> pendingResults = new ArrayList<>();

	/** The members that were asked, by the number of the exchange. */
	private final Map<Long, String> membersByExchange = new LruMap<>(MAX_REMEMBERED_REQUESTS);

	/**
	 * A transfer that keeps failing, for example for its size, is costly for the peer.
	 */
	private final RateLimit backgroundTransferLimit = new RateLimit(Duration.ofSeconds(30));

	private final Set<String> membersWithoutState = new HashSet<>();

	private boolean running;

	private boolean openedAlone;

	/** Whether the local copy has ever been as complete as any other. */
	private boolean hasState;

	private boolean callerTimedOut;

	/** Incremented when a timeout ends or is replaced, so that its poll does nothing. */
	private int generation;

	private int requestCount;

	private int randomPeerOffset;

	private long nextRequestAtNanos;

	private long transferDeadlineNanos;

	private long lastRefusalAtNanos;

	CatchUp(NodeRuntime runtime, ExtensionHost host, Map<String, ClusterMember> members,
			BooleanSupplier localWorkPending, ObjLongConsumer<ClusterMember> requestSender) {
		this.runtime = runtime;
		this.host = host;
		this.members = members;
		this.localWorkPending = localWorkPending;
		this.requestSender = requestSender;
	}

	void onChannelOpened() {
		this.openedAlone = this.members.isEmpty();
	}

	/**
	 * Called for each change that is sent or received. Changes do not add up to the
	 * state, unless this member has started it or no other member has it.
	 */
	void onChange(boolean local) {
		this.hasState |= !this.running && (this.callerTimedOut || (local && this.openedAlone));
	}

	/** Called when the difference of any exchange has been merged. */
	void onExchangeMerged() {
		this.hasState |= !this.running;
	}

	/** Returns whether this member has failed to fetch the state, and still lacks it. */
	boolean hasFailed() {
		return this.callerTimedOut && !this.hasState;
	}

	/**
	 * Starts to catch up. If other callers are already waiting, their timeout applies.
	 */
	void start(long timeoutNanos, LoopCalls.Result<Boolean> result) {
		this.pendingResults.add(result);
		if (this.running && this.pendingResults.size() == 1) {
			forgetOldRefusals();
			this.nextRequestAtNanos = this.transferDeadlineNanos;
			pollUntilFinished(++this.generation, this.runtime.nanoTime(), timeoutNanos);
		}
		else {
			start(timeoutNanos);
		}
	}

	/**
	 * Called for a full page from any exchange. Takes over the transfer, so that no other
	 * exchange fetches the same entries while the page is being merged.
	 */
	void onPageReceived() {
		start(REMAINING_PAGES_TIMEOUT_NANOS);
		restartTransferTimeout();
	}

	private void restartTransferTimeout() {
		this.transferDeadlineNanos = this.runtime.nanoTime() + TRANSFER_TIMEOUT_NANOS;
		this.nextRequestAtNanos = this.transferDeadlineNanos;
	}

	/**
	 * Asks for the next page if this one has changed the state. Otherwise, ends the
	 * attempt unless a caller is waiting for it, because another request could fetch the
	 * same page again.
	 */
	void onPageMerged(boolean changed) {
		if (changed) {
			start(REMAINING_PAGES_TIMEOUT_NANOS);
			onDifferenceMerged(ReplicatedState.PAGE_BYTES);
		}
		else if (this.pendingResults.isEmpty()) {
			complete(false);
		}
	}

	private void start(long timeoutNanos) {
		if (!this.running) {
			this.running = true;
			long now = this.runtime.nanoTime();
			forgetOldRefusals();
			this.nextRequestAtNanos = now;
			this.transferDeadlineNanos = now;
			this.randomPeerOffset = this.runtime.random().nextInt(Integer.MAX_VALUE);
			pollUntilFinished(this.generation, now, timeoutNanos);
		}
	}

	private void forgetOldRefusals() {
		if (this.runtime.nanoTime() - this.lastRefusalAtNanos > RESUME_WINDOW_NANOS) {
			this.membersWithoutState.clear();
		}
	}

	boolean hasState() {
		return this.hasState;
	}

	boolean isRunning() {
		return this.running;
	}

	/** Returns whether this member is fetching a state that it has never had. */
	boolean isAwaitingFirstState() {
		return this.running && !this.hasState;
	}

	/**
	 * Returns whether this member needs a state itself. That includes a repeated call, by
	 * which the caller says that its copy is outdated. Members with jobs that return from
	 * a partition together would otherwise catch up from each other, and repeat runs.
	 */
	boolean isAwaitingState() {
		return isAwaitingFirstState() || !this.pendingResults.isEmpty();
	}

	private boolean isInBackground() {
		return hasFailed() && this.pendingResults.isEmpty();
	}

	boolean isTransferring() {
		return isRunning() && this.runtime.nanoTime() - this.transferDeadlineNanos < 0;
	}

	/** Returns whether the current attempt started this exchange with this member. */
	boolean ownsExchange(long exchange, String member) {
		return member.equals(this.membersByExchange.get(exchange));
	}

	/** Starts a transfer and returns {@code true}, unless it is too early for one. */
	boolean tryBeginTransfer() {
		if (isTransferring()) {
			return false;
		}
		if (isInBackground() && !this.backgroundTransferLimit.tryAcquire(this.runtime.nanoTime())) {
			this.nextRequestAtNanos = this.runtime.nanoTime() + TRANSFER_TIMEOUT_NANOS;
			return false;
		}
		restartTransferTimeout();
		return true;
	}

	void onUnavailable(long exchange, String member) {
		if (ownsExchange(exchange, member) && this.membersWithoutState.add(member)) {
			this.lastRefusalAtNanos = this.runtime.nanoTime();
			this.nextRequestAtNanos = this.transferDeadlineNanos;
		}
	}

	/**
	 * Asks the members that have declined again if one that has not declined is gone.
	 * They may have fetched the state from it since.
	 */
	void onMemberGone(String member) {
		if (this.membersByExchange.containsValue(member) && !this.membersWithoutState.contains(member)) {
			this.membersWithoutState.clear();
		}
	}

	/** Completes after a transfer, or asks for more after a large one. */
	void onDifferenceMerged(int bytes) {
		if (bytes < REQUEST_AGAIN_THRESHOLD_BYTES) {
			complete(true);
			return;
		}
		this.backgroundTransferLimit.reset();
		this.transferDeadlineNanos = this.runtime.nanoTime();
		this.nextRequestAtNanos = this.transferDeadlineNanos;
	}

	/** Ends the attempt in progress, if any. */
	void complete(boolean merged) {
		// A caller that learns that no member has the state provides it itself.
		this.hasState |= merged || !this.pendingResults.isEmpty();
		this.membersWithoutState.clear();
		endAttempt();
		takePendingResults().forEach((result) -> result.complete(merged));
	}

	private void pollUntilFinished(int polled, long since, long timeoutNanos) {
		if (polled != this.generation) {
			return;
		}
		this.runtime.schedule(POLL_NANOS, () -> pollUntilFinished(polled, since, timeoutNanos));
		long now = this.runtime.nanoTime();
		boolean waitsForJoin = !this.host.arrival().state().isEstablished();
		// A slow local state must not look like a silent peer, or each further transfer
		// would add a snapshot to the work that is pending.
		if (this.localWorkPending.getAsBoolean()) {
			restartTransferTimeout();
		}
		if (now - since >= timeoutNanos && !isInBackground()) {
			onTimeout();
		}
		// Give up when every member has declined or does not support channels. The latter
		// are never asked, so waiting for them would always time out. They still get half
		// of the timeout, because their support may become known late.
		else if (this.members.keySet()
			.stream()
			.allMatch((name) -> this.membersWithoutState.contains(name)
					|| (!this.host.isSupportedBy(name) && now - since >= timeoutNanos / 2))) {
			if (!waitsForJoin) {
				complete(false);
			}
		}
		// While joining, wait for the member list before asking. The state could
		// otherwise reject the entries of members that are not known yet.
		else if (now - this.nextRequestAtNanos >= 0 && !waitsForJoin) {
			requestFromNextPeer(now);
		}
	}

	private void onTimeout() {
		this.callerTimedOut |= !this.pendingResults.isEmpty();
		if (!hasFailed()) {
			endAttempt();
		}
		takePendingResults().forEach(
				(result) -> result.fail(new TimeoutException("No member has sent the state of the channel in time")));
	}

	/** Asks the members in turn, beginning with a random one of the older half. */
	private void requestFromNextPeer(long now) {
		List<ClusterMember> peers = this.members.values()
			.stream()
			.filter((peer) -> !this.membersWithoutState.contains(peer.name()) && this.host.isSupportedBy(peer.name()))
			.sorted(BY_AGE)
			.toList();
		if (!peers.isEmpty()) {
			ClusterMember peer = peers
				.get((this.randomPeerOffset % ((peers.size() + 1) / 2) + this.requestCount) % peers.size());
			long exchange = this.runtime.random().nextLong();
			this.membersByExchange.put(exchange, peer.name());
			this.requestSender.accept(peer, exchange);
		}
		this.requestCount++;
		this.nextRequestAtNanos = now + BACKOFF_STEP_NANOS * Math.min(this.requestCount, MAX_BACKOFF_STEPS);
	}

	private void endAttempt() {
		this.running = false;
		this.generation++;
		this.membersByExchange.clear();
		this.requestCount = 0;
	}

	private List<LoopCalls.Result<Boolean>> takePendingResults() {
		List<LoopCalls.Result<Boolean>> taken = List.copyOf(this.pendingResults);
		this.pendingResults.clear();
		return taken;
	}

}
