package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.internal.PagedState;
import io.membership.channel.internal.state.ChannelMessage.Difference;
import io.membership.channel.internal.state.ChannelMessage.Digest;
import io.membership.channel.internal.state.ChannelMessage.Request;
import io.membership.channel.internal.state.ChannelMessage.Standing;
import io.membership.channel.internal.state.ChannelMessage.Unavailable;
import io.membership.channel.internal.state.MessageSender.Route;
import io.membership.internal.spi.ArrivalException;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the state of a channel when it is opened and for {@link StateChannel#catchUp},
 * and decides whether this member may pass its copy on. <pre>
 * ARRIVING    the member has found its cluster, or is the first   FETCHING
 * FETCHING    a state is merged, or all members decline           CURRENT
 *             no progress for a minute, or a call has timed out   STALLED
 *             the state does not fit                              STALLED
 * STALLED     a state is merged                                   CURRENT
 *             all members decline                                 LOST
 * LOST        this member makes a change                          CURRENT
 *             another member uses the channel                     STALLED
 * CURRENT     an exchange has brought a full page                 PAGING
 *             periodically, while entries are missing             PAGING
 * PAGING      the last page is merged, or none for ten seconds    CURRENT
 * REFRESHING  as for FETCHING, or the call has timed out          CURRENT
 * </pre> A call leads to REFRESHING if this member has the state, and otherwise to
 * FETCHING. Confined to the event loop, where its futures complete.
 *
 * @see #answer
 */
final class CatchUp {

	/** Follows the catch-up. */
	interface Listener {

		void onCatchUpEnded();

		/** The local copy has changes that the fetch has not carried. */
		void onChangeDeferred();

	}

	private enum State {

		/** Waits for the member list, without which nobody can be asked. */
		ARRIVING,

		/** Asks for a state that this member has not had in this run. */
		FETCHING,

		/** Has failed to fetch the state in time, and keeps trying at a low rate. */
		STALLED,

		/** Has failed to fetch the state, and the members that had it are gone. */
		LOST,

		/** Has the state. If no other member had one, that is the local copy. */
		CURRENT,

		/** Has the state, and fetches the remaining pages of a large difference. */
		PAGING,

		/** Has a copy that a caller considers outdated, as jobs do after a partition. */
		REFRESHING

	}

	enum Answer {

		SERVE, DECLINE, IGNORE

	}

	/** What the fetch at the opening has found, until a caller has learned it. */
	private enum Unreported {

		NOTHING, FETCHED, FOUNDED, FOUNDED_AND_SERVED

	}

	private static final Logger logger = LoggerFactory.getLogger(CatchUp.class);

	private static final long FETCH_TIMEOUT_NANOS = 60_000_000_000L;

	private static final long WAIT_LOG_DELAY_NANOS = 10_000_000_000L;

	private static final long REMAINING_PAGES_TIMEOUT_NANOS = 10_000_000_000L;

	/** Time to learn whether a member that a Go member has relayed supports channels. */
	private static final long SUPPORT_WAIT_NANOS = 5_000_000_000L;

	/**
	 * A first difference of at least this size is followed by another request, because
	 * the state may have changed during the transfer.
	 */
	private static final int REQUEST_AGAIN_THRESHOLD_BYTES = 256 * 1024;

	private final NodeRuntime runtime;

	private final ExtensionHost host;

	private final ChannelContext context;

	private final StateTransfer transfer;

	private final Listener listener;

	private final PeerSearch search;

	private final CompletableFuture<@Nullable Void> fetched = new CompletableFuture<>();

	/**
	 * A transfer that keeps failing, for example for its size, is costly for the peer.
	 */
	private final RateLimit stalledTransferLimit = new RateLimit(Duration.ofSeconds(30));

	/** Volatile for {@link #hasState()}, which other threads call. */
	private volatile State state = State.ARRIVING;

	private Unreported unreported = Unreported.NOTHING;

	/** The result for the callers that are waiting. */
	private @Nullable CompletableFuture<Boolean> call;

	private int mergedDifferences;

	/** Whether this search has merged a copy that lacks entries. */
	private boolean mergedIncompleteCopy;

	/** The overflows whose entries a search that ends now has fetched again. */
	private long overflowsBeforeSearch;

	/** The overflows that no longer matter. */
	private volatile long repairedOverflows;

	private Cancellable pagingTimeout = Cancellable.NONE;

	private Cancellable fetchTimeout = Cancellable.NONE;

	/** Explains a failure even while that holder has rejoined, as it keeps doing. */
	private @Nullable String lastHiddenHolder;

	CatchUp(ChannelContext context, StateTransfer transfer, Listener listener) {
		this.runtime = context.runtime();
		this.host = context.host();
		this.context = context;
		this.transfer = transfer;
		this.listener = listener;
		// Older members are more likely to have the state. A member that has lost its
		// name sees none of them.
		this.search = new PeerSearch(context,
				() -> context.holders().present().stream().sorted(Holders.BY_AGE).toList(),
				(peer, number) -> transfer.request(peer, number, hasState(), Request.NO_PREVIOUS),
				() -> hiddenHolder().isEmpty() && !context.host().isRejoining(), this::onAllDeclined);
	}

	/** Only a member without a copy would take an empty state for the cluster's. */
	private Optional<String> hiddenHolder() {
		Optional<String> hidden = hasState() ? Optional.empty() : this.context.holders().hidden();
		if (hidden.isPresent() && this.search.pendingMembers().isEmpty()) {
			this.lastHiddenHolder = hidden.get();
		}
		return hidden;
	}

	/**
	 * Returns how to answer a request. Of two members that both wait, one must decline so
	 * that the other can move on, and the other must stay silent so that the first keeps
	 * asking. The one that has a copy moves on, or else the older one.
	 */
	Answer answer(boolean requesterHasCopy, boolean requesterIsOlder) {
		return switch (this.state) {
			case CURRENT, PAGING -> Answer.SERVE;
			case FETCHING -> (requesterHasCopy || requesterIsOlder) ? Answer.DECLINE : Answer.IGNORE;
			case REFRESHING -> (requesterHasCopy && requesterIsOlder) ? Answer.DECLINE : Answer.IGNORE;
			case ARRIVING, STALLED, LOST -> Answer.DECLINE;
		};
	}

	/** Returns whether this member may take part in exchanges. */
	boolean hasState() {
		State current = this.state;
		return current == State.CURRENT || current == State.PAGING || current == State.REFRESHING;
	}

	/** Returns whether this member has the state, and is not fetching any of it. */
	boolean isCurrent() {
		return this.state == State.CURRENT;
	}

	/** Returns whether this member is asking for the state, and has not failed yet. */
	boolean isFetching() {
		return this.state == State.FETCHING;
	}

	/** Returns whether no entry is missing for lack of room. Any thread. */
	boolean isComplete() {
		return this.context.stateCalls().overflowCount() == this.repairedOverflows;
	}

	/**
	 * Fetches the entries for which there was no room. A repair cannot tell whether they
	 * have arrived, because its peer may lack the same ones.
	 */
	void retryIfIncomplete() {
		if (this.state == State.CURRENT && !isComplete()) {
			this.overflowsBeforeSearch = this.context.stateCalls().overflowCount();
			startPaging();
		}
	}

	/**
	 * Returns whether the digest describes the state. It does not include what is in
	 * transit, so a peer would send the same entries again.
	 */
	boolean canExchange() {
		return hasState() && !this.search.isTransferring();
	}

	/**
	 * Completes when this member has the state, or knows that no member has it. Fails
	 * with an {@link ArrivalException} if neither happens in time.
	 */
	CompletableFuture<@Nullable Void> whenFetched() {
		return hasState() ? CompletableFuture.completedFuture(null) : this.fetched;
	}

	void start() {
		this.overflowsBeforeSearch = this.context.stateCalls().overflowCount();
		this.host.arrival().whenDecided().whenComplete((arrival, failure) -> {
			if (failure != null) {
				this.fetched.completeExceptionally(failure);
			}
		});
		this.host.arrival().whenEstablished().thenRun(() -> {
			if (this.state == State.ARRIVING && !this.context.isClosed()) {
				this.state = State.FETCHING;
				this.search.start(SUPPORT_WAIT_NANOS);
			}
			restartFetchTimeout();
			this.runtime.schedule(WAIT_LOG_DELAY_NANOS, this::logWait);
		});
	}

	private void logWait() {
		if (this.state == State.FETCHING) {
			logger.info("This member is still waiting for the state of channel '{}'{}", this.context.name(),
					describeAwaited());
		}
	}

	private void restartFetchTimeout() {
		this.fetchTimeout.cancel();
		this.fetchTimeout = this.runtime.schedule(FETCH_TIMEOUT_NANOS, this::onFetchTimeout);
	}

	/** Fetches the state for a caller. If others are waiting, their timeout applies. */
	CompletableFuture<Boolean> call(long timeoutNanos) {
		if (this.call != null) {
			return this.call;
		}
		CompletableFuture<Boolean> result = new CompletableFuture<>();
		this.call = result;
		this.host.arrival().whenDecided().whenComplete((arrival, failure) -> {
			if (failure != null) {
				this.call = null;
				result.completeExceptionally(failure);
			}
			else if (!result.isDone()) {
				this.state = hasState() ? State.REFRESHING : State.FETCHING;
				this.search.start(Math.min(SUPPORT_WAIT_NANOS, timeoutNanos / 2));
				this.runtime.schedule(timeoutNanos, () -> onCallTimeout(result));
			}
		});
		return result;
	}

	void close() {
		this.search.finish();
		this.state = State.ARRIVING;
		this.fetched.complete(null);
		completeCall(false);
	}

	void onLocalChange() {
		if (this.state == State.LOST) {
			becomeCurrent();
		}
		else if (this.unreported == Unreported.FOUNDED) {
			this.unreported = Unreported.NOTHING;
		}
	}

	/** Called when another member has sent a change or begun an exchange. */
	void onChannelUsed() {
		if (this.state == State.LOST) {
			this.state = State.STALLED;
			this.search.start(0);
		}
	}

	/** Called when this member has sent its copy to one that had none. */
	void onServed() {
		if (this.unreported == Unreported.FOUNDED) {
			this.unreported = Unreported.FOUNDED_AND_SERVED;
		}
	}

	/** Called when a member that has the state begins a repair. */
	void onSummary(String member) {
		this.search.reconsider(member);
		onChannelUsed();
	}

	void onDeclined(Unavailable reply) {
		this.search.onDeclined(reply.exchange(), reply.sender());
	}

	void onMemberGone(String member) {
		this.search.onMemberGone(member);
	}

	/**
	 * Asks for a page if the digest answers a request of this search. The pages come only
	 * from the peer, unless this member may have made changes without any receiver.
	 */
	boolean onDigest(Digest digest) {
		long exchange = digest.exchange();
		String peer = digest.sender();
		if (!this.search.owns(exchange, peer)) {
			return false;
		}
		if (tryBeginTransfer(peer)) {
			int cursor = this.search.cursor(peer);
			this.transfer.answer(digest, hasState() ? PagedState.END : PagedState.START, cursor, Route.REQUESTED,
					(_, difference) -> onSending(exchange, peer, cursor, difference.length), this::onReply);
		}
		return true;
	}

	private void onSending(long exchange, String peer, int cursor, int bytes) {
		if (this.search.owns(exchange, peer)) {
			this.search.extendTransfer();
			// A fetch carries only one page of the changes that had no receiver.
			if (this.context.stateCalls().isPaged() && cursor == PagedState.START && !hasState()
					&& bytes >= ReplicatedState.PAGE_BYTES) {
				this.listener.onChangeDeferred();
			}
		}
	}

	private void onReply(Difference reply) {
		long exchange = reply.exchange();
		String peer = reply.sender();
		int size = reply.difference().length;
		Standing standing = reply.standing();
		this.transfer.merge(reply, this.search.owns(exchange, peer), (overflowed) -> {
			if (!this.search.owns(exchange, peer)) {
				return;
			}
			if (overflowed) {
				onOverflow();
			}
			else if (standing == Standing.INCOMPLETE && size < ReplicatedState.PAGE_BYTES) {
				// What each lacks, another may have.
				this.mergedIncompleteCopy = true;
				this.search.giveUpOn(peer);
			}
			else {
				if (standing == Standing.COMPLETE && size < ReplicatedState.PAGE_BYTES) {
					this.repairedOverflows = this.overflowsBeforeSearch;
				}
				// A state without a digest is always sent whole. Report its size as zero,
				// or a large one would be fetched again and again.
				onDifferenceMerged(this.context.stateCalls().hasDigest() ? size : 0);
			}
		});
	}

	/** What no member has is no longer missing. */
	private void onAllDeclined() {
		if (this.context.holders().unreachable().isEmpty()) {
			this.repairedOverflows = this.overflowsBeforeSearch;
		}
		finish(this.mergedIncompleteCopy);
	}

	/** Accepts the answer of a member, unless it is too early for a transfer. */
	private boolean tryBeginTransfer(String member) {
		this.lastHiddenHolder = null;
		if (this.state == State.STALLED && !this.search.isTransferring()
				&& !this.stalledTransferLimit.tryAcquire(this.runtime.nanoTime())) {
			this.search.postponeRequests();
			return false;
		}
		return this.search.tryBeginTransfer(member);
	}

	/** Completes after a transfer, or asks for more after a large one. */
	private void onDifferenceMerged(int bytes) {
		if (bytes < ((this.mergedDifferences++ == 0) ? REQUEST_AGAIN_THRESHOLD_BYTES : ReplicatedState.PAGE_BYTES)) {
			finish(true);
			return;
		}
		if (bytes < ReplicatedState.PAGE_BYTES) {
			this.stalledTransferLimit.reset();
		}
		this.search.requestNextPage();
	}

	/** Fails the fetch, because this member has had no room for a part of the state. */
	private void onOverflow() {
		if (this.state == State.FETCHING || this.state == State.STALLED) {
			this.state = State.STALLED;
			this.fetched.completeExceptionally(new ArrivalException(
					"The state of channel '" + this.context.name() + "' is larger than this member can hold.",
					"Give it the same heap and membership.limits.memory as the other members."));
		}
		else if (this.state == State.PAGING) {
			finish(false);
		}
	}

	/**
	 * Called for a full page from any exchange. Takes over the transfer, so that no other
	 * exchange fetches the same entries while the page is being merged.
	 */
	void onPageReceived() {
		if (this.state == State.CURRENT) {
			startPaging();
		}
		if (this.state != State.ARRIVING && this.state != State.LOST) {
			this.search.extendTransfer();
		}
	}

	private void startPaging() {
		this.state = State.PAGING;
		this.search.start(0);
		restartPagingTimeout();
	}

	private void restartPagingTimeout() {
		this.pagingTimeout.cancel();
		this.pagingTimeout = this.runtime.schedule(REMAINING_PAGES_TIMEOUT_NANOS, () -> {
			if (this.state == State.PAGING) {
				finish(false);
			}
		});
	}

	/**
	 * Asks for the next page if this one has changed the state or advanced the cursor.
	 * Otherwise, another request could fetch the same page again, so only a member that
	 * waits sends one.
	 */
	void onPageMerged(StateTransfer.Merged page) {
		StateCalls stateCalls = this.context.stateCalls();
		// A state without a digest has no next page.
		boolean progressed = stateCalls.isPaged() ? !page.overflowed() : page.changed() && stateCalls.hasDigest();
		// Only a cursor guarantees that the pages end, so only its progress buys time.
		if (progressed && stateCalls.isPaged() && this.search.advanceCursor(page.sender(), page.nextCursor())) {
			restartPagingTimeout();
			restartFetchTimeout();
		}
		if (progressed && this.state != State.ARRIVING && this.state != State.LOST) {
			onPageReceived();
			this.stalledTransferLimit.reset();
			this.search.requestNextPage();
		}
		else if (this.state == State.PAGING) {
			finish(false);
		}
	}

	private void finish(boolean merged) {
		this.search.finish();
		this.lastHiddenHolder = null;
		this.mergedDifferences = 0;
		this.mergedIncompleteCopy = false;
		if (!hasState()) {
			this.unreported = merged ? Unreported.FETCHED : Unreported.FOUNDED;
		}
		if (this.state == State.STALLED && !merged) {
			this.state = State.LOST;
		}
		else {
			becomeCurrent();
		}
		this.fetched.complete(null);
		// A founder that has served the others gets only its own copy back. Its caller
		// must still learn that the cluster had no state, so that it can load one.
		completeCall(
				this.unreported == Unreported.FETCHED || (merged && this.unreported != Unreported.FOUNDED_AND_SERVED));
	}

	private void becomeCurrent() {
		this.state = State.CURRENT;
		this.listener.onCatchUpEnded();
	}

	private void completeCall(boolean merged) {
		CompletableFuture<Boolean> result = this.call;
		if (result != null) {
			this.call = null;
			this.unreported = Unreported.NOTHING;
			result.complete(merged);
		}
	}

	private void onCallTimeout(CompletableFuture<Boolean> result) {
		if (result.isDone()) {
			return;
		}
		String explanation = explainMissingState("in time").getMessage();
		this.call = null;
		if (hasState()) {
			this.search.suspend();
			becomeCurrent();
		}
		else {
			this.state = State.STALLED;
		}
		result.completeExceptionally(new TimeoutException(explanation));
	}

	private void onFetchTimeout() {
		if (this.host.isRejoining()) {
			restartFetchTimeout();
			return;
		}
		if (this.state == State.FETCHING && this.call == null) {
			this.state = State.STALLED;
		}
		if (this.state == State.FETCHING || this.state == State.STALLED) {
			ArrivalException failure = explainMissingState("within a minute");
			logger.warn("{}", failure.getMessage());
			this.fetched.completeExceptionally(failure);
		}
	}

	private Optional<String> recentlyHiddenHolder() {
		return hiddenHolder().or(() -> Optional.ofNullable(this.lastHiddenHolder));
	}

	private String describeAwaited() {
		return recentlyHiddenHolder().map((holder) -> ". " + holder)
			.orElseGet(() -> " from " + SafeText.of(this.search.pendingMembers().toString()) + ".");
	}

	private ArrivalException explainMissingState(String when) {
		String problem = "The state of channel '" + this.context.name() + "' has not arrived " + when
				+ describeAwaited();
		if (recentlyHiddenHolder().isPresent()) {
			return new ArrivalException(problem, "Make that address reachable, or correct membership.advertise-address "
					+ "of that member. If it has the only copy, stopping it loses the state.");
		}
		return new ArrivalException(problem,
				this.host.isUnreachable()
						? "Other members cannot reach this member at its advertised address. Start the application "
								+ "after its host has a network address, or set membership.advertise-address."
						: this.context.adviseOnSize() + " Otherwise, see the logs of both sides for a state that "
								+ "fails or blocks, and check that they can open TCP connections to each other.");
	}

}
