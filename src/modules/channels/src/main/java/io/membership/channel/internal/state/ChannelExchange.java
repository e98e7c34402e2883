package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.PagedState;
import io.membership.channel.internal.state.CatchUp.Answer;
import io.membership.channel.internal.state.ChannelMessage.Difference;
import io.membership.channel.internal.state.ChannelMessage.Digest;
import io.membership.channel.internal.state.ChannelMessage.Request;
import io.membership.channel.internal.state.ChannelMessage.Summary;
import io.membership.channel.internal.state.ChannelMessage.Unavailable;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the differences between the states of two members and exchanges them: <pre>
 * A: summary, a hash of my digest     -&gt; B: equal to mine? then done
 * A                                   &lt;- B: otherwise my digest
 * A: what you do not know, my digest -&gt; B: merges
 * A: merges                           &lt;- B: what you do not know
 * </pre> As long as the states are the same, an exchange is one message of some dozen
 * bytes, however large the state is. Each message goes to a member whose address is known
 * from the membership, and a member accepts a digest or a difference only in an exchange
 * that is waiting for one, which limits what forged messages can do.
 * <p>
 * What one member has missed, others may have missed too, for example in a partition. So
 * a member whose state was changed by an exchange follows up with a few random members. A
 * member takes part only once its {@link CatchUp} has the state. Confined to the event
 * loop.
 */
final class ChannelExchange {

	private static final Logger logger = LoggerFactory.getLogger(ChannelExchange.class);

	private static final int MAX_AWAITED_MEMBERS = 256;

	/**
	 * Number of consecutive early exchanges that may fail before falling back to the
	 * interval.
	 */
	private static final int MAX_RETRIES = 3;

	/** Number of members that exchange their states with a new member, on average. */
	private static final double EXCHANGES_PER_NEW_MEMBER = 3;

	private static final int LARGE_DIFFERENCE_BYTES = 256 * 1024;

	private static final long EARLY_EXCHANGE_DELAY_NANOS = 300_000_000L;

	private static final long FOLLOW_UP_DELAY_NANOS = 1_000_000_000L;

	private static final long NEW_MEMBER_OR_RETRY_DELAY_NANOS = 2_000_000_000L;

	/** Limits the requests that one member receives to about a hundred per second. */
	private static final long DELAY_PER_MEMBER_NANOS = 10_000_000L;

	private final String localName;

	private final NodeRuntime runtime;

	private final Channel channel;

	private final StateCalls stateCalls;

	private final ExtensionHost host;

	private final Map<String, ClusterMember> members;

	private final RateLimit warningRateLimit = new RateLimit(Duration.ofMinutes(5));

	/** Exchanges that this member began, waiting for a digest or the last difference. */
	private final OpenExchanges initiatedExchanges;

	/** Exchanges in which this member has sent its digest. */
	private final OpenExchanges answeredExchanges;

	/**
	 * Members that are chosen before a random one, because they are new or have changes
	 * that this member lacks.
	 */
	private final Set<String> preferredPeers = new LinkedHashSet<>();

	/** Members to exchange states with when they appear. */
	private final Set<String> awaitedMembers = new LinkedHashSet<>();

	/**
	 * Members that have declined an exchange, and are avoided when choosing a random
	 * peer. One that opens the channel later begins an exchange itself.
	 */
	private final Set<String> membersWithoutChannel = new HashSet<>();

	private final CatchUp catchUp;

	private final Handover handover;

	/** The members to which a large difference is being sent. */
	private final Set<String> largeTransfers = new HashSet<>();

	/** Sends a page of the handover that waits for another large transfer. */
	private @Nullable Runnable postponedPage;

	private long latestExchange;

	private boolean earlyExchangeScheduled;

	/** The number of exchanges still to start, to spread newly merged changes. */
	private int remainingFollowUps;

	private int retries;

	private long localChangeCount;

	/** Whether an early exchange waits for the catch-up to end. */
	private boolean earlyExchangePostponed;

	ChannelExchange(String localName, NodeRuntime runtime, Channel channel, StateCalls stateCalls, ExtensionHost host,
			Map<String, ClusterMember> members) {
		this.stateCalls = stateCalls;
		this.host = host;
		this.localName = localName;
		this.runtime = runtime;
		this.channel = channel;
		this.members = members;
		this.initiatedExchanges = new OpenExchanges(runtime, channel.metrics());
		this.answeredExchanges = new OpenExchanges(runtime, channel.metrics());
		this.catchUp = new CatchUp(host, this, stateCalls, members);
		this.handover = new Handover(host, this, stateCalls, members);
	}

	CatchUp catchUp() {
		return this.catchUp;
	}

	Handover handover() {
		return this.handover;
	}

	String channelName() {
		return this.channel.name();
	}

	boolean isClosed() {
		return this.channel.isClosed();
	}

	void onLocalChange() {
		this.localChangeCount++;
		this.catchUp.onLocalChange();
	}

	boolean hasLocalChanges() {
		return this.localChangeCount > 0;
	}

	void onCatchUpEnded() {
		if (this.earlyExchangePostponed) {
			this.earlyExchangePostponed = false;
			scheduleEarlyExchange(FOLLOW_UP_DELAY_NANOS);
		}
	}

	void onMemberGone(String member) {
		this.catchUp.search().onMemberGone(member);
		this.handover.search().onMemberGone(member);
	}

	void sendRequest(ClusterMember peer, long exchange, boolean hasCopy) {
		send(peer, new Request(this.channel.name(), this.localName, exchange, hasCopy));
	}

	void start() {
		this.catchUp.start();
		long interval = this.channel.config().exchangeInterval().toNanos();
		if (interval > 0) {
			this.runtime.schedule(this.runtime.random().nextLong(interval), this::runPeriodicExchange);
		}
	}

	/** Schedules an exchange soon, with a random member. */
	void exchangeSoon() {
		scheduleEarlyExchange(EARLY_EXCHANGE_DELAY_NANOS);
	}

	/**
	 * Schedules an exchange soon, with a member that has changes which this one lacks.
	 * All other members may lack them too, so the random delay grows with the cluster to
	 * avoid flooding that member.
	 */
	void exchangeSoon(String member) {
		if (this.members.containsKey(member)) {
			this.preferredPeers.add(member);
		}
		deferExchangeIfAbsent(member);
		scheduleEarlyExchange(EARLY_EXCHANGE_DELAY_NANOS + this.members.size() * DELAY_PER_MEMBER_NANOS);
	}

	/** Schedules an exchange with a member when it appears, unless it is present. */
	void deferExchangeIfAbsent(String member) {
		if (!this.members.containsKey(member) && this.awaitedMembers.add(member)
				&& this.awaitedMembers.size() > MAX_AWAITED_MEMBERS) {
			this.awaitedMembers.remove(this.awaitedMembers.iterator().next());
		}
	}

	/**
	 * Called when a member has appeared. A member that was alone exchanges states soon.
	 * Of the others, only some do: if all did, a large cluster would flood each new
	 * member.
	 */
	void onMemberAppeared(String member, boolean wasAlone) {
		if (this.awaitedMembers.remove(member)) {
			exchangeSoon(member);
		}
		else if (wasAlone) {
			scheduleEarlyExchange(EARLY_EXCHANGE_DELAY_NANOS);
		}
		else if (this.runtime.random().nextDouble() * this.members.size() < EXCHANGES_PER_NEW_MEMBER) {
			this.preferredPeers.add(member);
			scheduleEarlyExchange(NEW_MEMBER_OR_RETRY_DELAY_NANOS);
		}
	}

	void receive(ChannelMessage message) {
		if (message instanceof Summary summary) {
			onSummary(summary);
		}
		else if (message instanceof Digest digest) {
			if (accepts(digest)) {
				replyWithDifference(digest);
			}
		}
		else if (message instanceof Difference difference) {
			receive(difference);
		}
		else if (message instanceof Request request) {
			onRequest(request);
		}
		else if (message instanceof Unavailable unavailable) {
			onUnavailable(unavailable);
		}
	}

	private boolean accepts(Digest digest) {
		if (this.catchUp.search().owns(digest.exchange(), digest.sender())) {
			return this.catchUp.tryBeginTransfer(digest.sender());
		}
		if (this.handover.search().owns(digest.exchange(), digest.sender())) {
			return this.handover.search().tryBeginTransfer(digest.sender());
		}
		return this.initiatedExchanges.take(digest.exchange(), digest.sender()) != null;
	}

	/** Moves on to the next member, until one has the channel or all have declined. */
	private void onUnavailable(Unavailable reply) {
		this.catchUp.search().onDeclined(reply.exchange(), reply.sender());
		this.handover.onDeclined(reply.exchange(), reply.sender());
		if (reply.exchange() == this.latestExchange
				&& this.initiatedExchanges.take(reply.exchange(), reply.sender()) != null
				&& this.members.containsKey(reply.sender()) && this.membersWithoutChannel.add(reply.sender())) {
			// The next member may have just opened the channel too. Its state is then
			// equal and it does not reply, so without follow-ups the search would end
			// before it reaches a member that has the state.
			scheduleFollowUps();
			beginExchange();
		}
	}

	/** Forgets that a member has declined, because it has changed or used the channel. */
	void reconsiderPeer(String member) {
		this.membersWithoutChannel.remove(member);
	}

	private void scheduleEarlyExchange(long withinNanos) {
		if (this.earlyExchangeScheduled || this.channel.isClosed()) {
			return;
		}
		this.earlyExchangeScheduled = true;
		this.runtime.schedule(withinNanos / 10 + this.runtime.random().nextLong(withinNanos), () -> {
			this.earlyExchangeScheduled = false;
			if (!this.catchUp.isCurrent()) {
				// Wait for the catch-up, or both would transfer the whole state.
				this.earlyExchangePostponed = true;
				return;
			}
			beginExchange();
			if (!this.preferredPeers.isEmpty()) {
				scheduleEarlyExchange(EARLY_EXCHANGE_DELAY_NANOS);
			}
			else if (this.remainingFollowUps > 0) {
				this.remainingFollowUps--;
				scheduleEarlyExchange(FOLLOW_UP_DELAY_NANOS);
			}
		});
	}

	private void runPeriodicExchange() {
		if (this.channel.isClosed()) {
			return;
		}
		long interval = this.host.scaleInterval(this.channel.config().exchangeInterval().toNanos(),
				this.members.size() + 1);
		// Wait 0.5 to 1.5 times the interval, so that members do not synchronize.
		this.runtime.schedule(interval / 2 + this.runtime.random().nextLong(interval), this::runPeriodicExchange);
		this.initiatedExchanges.removeExpired();
		this.answeredExchanges.removeExpired();
		this.retries = 0;
		if (canExchange()) {
			beginExchange();
		}
	}

	/**
	 * Returns whether the digest describes the state. It does not include what is in
	 * transit, so a peer would send the same entries again.
	 */
	private boolean canExchange() {
		return this.catchUp.hasState() && !this.catchUp.search().isTransferring();
	}

	private void beginExchange() {
		ClusterMember peer = takePreferredPeer();
		if (this.members.isEmpty() || this.channel.isClosed()) {
			return;
		}
		if (peer != null && supportsChannels(peer)) {
			beginExchange(peer);
			return;
		}
		List<ClusterMember> peers = this.members.values().stream().filter(this::supportsChannels).toList();
		if (peers.isEmpty()) {
			// With memberlist's protocol, a peer's support for channels is unknown after
			// a Go member has relayed its alive message, until the peer answers a request
			// for it. Retry rather than wait for the periodic exchange.
			scheduleRetry();
		}
		else {
			List<ClusterMember> likely = peers.stream()
				.filter((each) -> !this.membersWithoutChannel.contains(each.name()))
				.toList();
			List<ClusterMember> choices = likely.isEmpty() ? peers : likely;
			beginExchange(choices.get(this.runtime.random().nextInt(choices.size())));
		}
	}

	private boolean supportsChannels(ClusterMember peer) {
		return this.host.isSupportedBy(peer.name());
	}

	private void scheduleRetry() {
		if (this.retries++ < MAX_RETRIES) {
			scheduleEarlyExchange(NEW_MEMBER_OR_RETRY_DELAY_NANOS);
		}
	}

	/**
	 * Takes the first preferred peer that is still present, and discards the absent ones
	 * before it.
	 */
	private @Nullable ClusterMember takePreferredPeer() {
		Iterator<String> names = this.preferredPeers.iterator();
		while (names.hasNext()) {
			ClusterMember member = this.members.get(names.next());
			names.remove();
			if (member != null) {
				return member;
			}
		}
		return null;
	}

	private void beginExchange(ClusterMember peer) {
		long exchange = this.runtime.random().nextLong();
		this.latestExchange = exchange;
		this.initiatedExchanges.tryAdd(exchange, peer.name(), null);
		this.channel.metrics().increment(Counter.EXCHANGES);
		computeDigest((digest, hash) -> send(peer, new Summary(this.channel.name(), this.localName, exchange, hash)));
	}

	private void onRequest(Request request) {
		ClusterMember peer = this.members.get(request.sender());
		if (peer == null || !supportsChannels(peer)) {
			return;
		}
		this.handover.onRequest(peer.name());
		Answer answer = this.catchUp.answer(request.hasCopy(), this.channel.isLocalMemberYoungerThan(peer));
		if (answer == Answer.DECLINE) {
			send(peer, new Unavailable(this.channel.name(), this.localName, request.exchange()));
		}
		else if (answer == Answer.SERVE && this.answeredExchanges.tryAdd(request.exchange(), peer.name(), request)) {
			if (!request.hasCopy()) {
				this.catchUp.onServed();
			}
			// Compute no hash, which can take a snapshot for each repeated request.
			this.stateCalls.call(0, (replica) -> {
				Digest reply = new Digest(this.channel.name(), this.localName, request.exchange(), replica.digest());
				this.channel.runOnEventLoop(() -> send(peer, reply));
			}, this::exchangeSoon);
		}
	}

	private void onSummary(Summary summary) {
		reconsiderPeer(summary.sender());
		deferExchangeIfAbsent(summary.sender());
		ClusterMember peer = this.members.get(summary.sender());
		this.catchUp.search().reconsider(summary.sender());
		this.catchUp.onChannelUsed();
		if (peer == null || !supportsChannels(peer) || !canExchange()) {
			return;
		}
		computeDigest((digest, hash) -> {
			// Send no digest if too many exchanges are open to track this one, because
			// the peer's reply would be refused.
			if (!Arrays.equals(hash, summary.hash())
					&& this.answeredExchanges.tryAdd(summary.exchange(), peer.name(), null)) {
				send(peer, new Digest(this.channel.name(), this.localName, summary.exchange(), digest));
			}
		});
	}

	private void replyWithDifference(Digest remote) {
		ClusterMember peer = this.members.get(remote.sender());
		if (peer == null) {
			return;
		}
		this.initiatedExchanges.tryAdd(remote.exchange(), peer.name(), null);
		// The pages of a handover go only to the peer. Those of a catch-up come only from
		// it, unless this member may have made changes without any receiver.
		PeerSearch pull = this.catchUp.search();
		int sendFrom = PagedState.START;
		int receiveFrom = PagedState.START;
		if (this.handover.search().owns(remote.exchange(), peer.name())) {
			sendFrom = this.handover.cursor(remote.exchange());
			receiveFrom = PagedState.END;
		}
		else if (pull.owns(remote.exchange(), peer.name())) {
			sendFrom = this.catchUp.hasState() ? PagedState.END : PagedState.START;
			receiveFrom = pull.cursor(peer.name());
		}
		sendDifference(peer, remote, sendFrom, receiveFrom);
	}

	private void sendDifference(ClusterMember peer, Digest remote, int sendFrom, int receiveFrom) {
		computeDifference(this.stateCalls.withCursor(remote.digest(), sendFrom), (digest, difference) -> {
			if (this.handover.search().owns(remote.exchange(), peer.name())) {
				this.handover.onDifferenceSent(remote.exchange(),
						difference.length < ReplicatedState.PAGE_BYTES || digest.length == 0,
						this.stateCalls.cursorAfter(difference));
			}
			else if (this.catchUp.search().owns(remote.exchange(), peer.name())) {
				this.catchUp.search().extendTransfer();
				// A fetch carries only one page of the changes that had no receiver.
				if (this.stateCalls.isPaged() && receiveFrom == PagedState.START && !this.catchUp.hasState()
						&& difference.length >= ReplicatedState.PAGE_BYTES) {
					this.handover.onChangeDeferred();
				}
			}
			send(peer, new Difference(this.channel.name(), this.localName, remote.exchange(), false,
					this.stateCalls.withCursor(digest, receiveFrom), difference));
		});
	}

	private void receive(Difference remote) {
		OpenExchanges.Waiting waiting = (remote.last() ? this.initiatedExchanges : this.answeredExchanges)
			.take(remote.exchange(), remote.sender());
		if (waiting == null) {
			return;
		}
		if (remote.last() && this.handover.search().owns(remote.exchange(), remote.sender())) {
			onHandoverReply(remote);
			return;
		}
		// The callback outlives the difference, so it must not capture the message.
		String sender = remote.sender();
		long exchange = remote.exchange();
		boolean last = remote.last();
		byte[] remoteDigest = remote.digest();
		int size = remote.difference().length;
		ClusterMember peer = this.members.get(sender);
		Consumer<Boolean> then = (overflowed) -> {
			boolean fetching = last && this.catchUp.search().owns(exchange, sender);
			if (fetching && overflowed) {
				this.catchUp.onOverflow();
			}
			else if (fetching) {
				// A state without a digest is always sent whole. Report its size as zero,
				// or the catch-up would fetch a large one again and again.
				this.catchUp.onDifferenceMerged(this.stateCalls.hasDigest() ? size : 0);
			}
			// The reply would confirm a handover that has lost entries.
			else if (!last && peer != null && !(overflowed && waiting.requesterHasCopy())) {
				computeDifference(remoteDigest, (digest, difference) -> {
					// A catch-up completes on this reply, so it needs even an empty one.
					// The local copy may have become outdated since the request.
					if (waiting.forCatchUp() ? this.catchUp.answer(false, false) == Answer.SERVE
							: difference.length > 0) {
						send(peer, Difference.last(this.channel.name(), this.localName, exchange,
								this.channel.isLeaving(), difference));
					}
				});
			}
		};
		if (size > 0) {
			mergeDifference(remote, waiting.forCatchUp(), then);
		}
		else {
			then.accept(false);
		}
	}

	/**
	 * Merges the reply only if more pages follow, which could otherwise repeat the
	 * entries in which the peer is ahead. Other exchanges fetch the rest, if this member
	 * stays.
	 */
	private void onHandoverReply(Difference reply) {
		long exchange = reply.exchange();
		String sender = reply.sender();
		boolean leaving = reply.isFromLeavingMember();
		Runnable confirm = () -> {
			if (this.handover.search().owns(exchange, sender)) {
				this.handover.onConfirmed(exchange, sender, leaving);
			}
		};
		if (leaving || this.handover.isLastPage(exchange) || reply.difference().length == 0) {
			confirm.run();
		}
		else {
			this.stateCalls.merge(reply.difference(), 0, true, (changed) -> confirm.run(), confirm);
		}
	}

	/**
	 * Merges a difference, and asks for more after a full page.
	 * @param peerRequested whether a request of the sender has begun the exchange
	 * @param then receives whether the state has had no room for a part of it
	 */
	private void mergeDifference(Difference remote, boolean peerRequested, Consumer<Boolean> then) {
		String sender = remote.sender();
		byte[] difference = remote.difference();
		boolean forCatchUp = peerRequested || this.catchUp.search().owns(remote.exchange(), sender);
		boolean paged = this.stateCalls.isPaged();
		// A handover sends its further pages itself, so fetching them would double them.
		boolean page = difference.length >= ReplicatedState.PAGE_BYTES && !(paged && peerRequested);
		int nextCursor = this.stateCalls.cursorAfter(difference);
		long overflowsBefore = this.stateCalls.overflowCount();
		if (page) {
			this.catchUp.onPageReceived();
		}
		long localChangesBefore = this.localChangeCount;
		this.stateCalls.merge(difference, remote.digest().length, forCatchUp, (changed) -> {
			boolean overflowed = this.stateCalls.overflowCount() != overflowsBefore;
			then.accept(overflowed);
			if (page && paged) {
				if (!overflowed) {
					this.catchUp.search().advanceCursor(sender, nextCursor);
				}
				this.catchUp.onPageMerged(!overflowed);
			}
			else if (page) {
				// A state without a digest has no next page. Another request would fetch
				// the whole state again.
				this.catchUp.onPageMerged(changed && this.stateCalls.hasDigest());
			}
			// A write by another thread makes any merge look like a change. Under steady
			// writes, each follow-up would then cause more of them.
			if (changed && (this.channel.config().onEventLoop() || this.localChangeCount == localChangesBefore)) {
				scheduleFollowUps();
			}
		}, this::exchangeSoon);
	}

	private void scheduleFollowUps() {
		// Gossip takes about log2 of the cluster size in rounds to reach all members.
		this.remainingFollowUps = Integer.SIZE - Integer.numberOfLeadingZeros(this.members.size());
		scheduleEarlyExchange(FOLLOW_UP_DELAY_NANOS);
	}

	private void computeDifference(byte[] remoteDigest, BiConsumer<byte[], byte[]> then) {
		this.stateCalls.computeDifference(remoteDigest, then, this::exchangeSoon);
	}

	private void computeDigest(BiConsumer<byte[], byte[]> then) {
		this.stateCalls.call(0, (replica) -> {
			byte[] digest = replica.digest();
			byte[] hash = this.stateCalls.hashState(replica, digest);
			this.channel.runOnEventLoop(() -> then.accept(digest, hash));
		}, this::exchangeSoon);
	}

	/** Counts and logs a change or a message that exceeds the channel's limit. */
	boolean refuseIfOversized(int bytes) {
		int limit = this.channel.config().maxStateBytes();
		if (bytes > limit) {
			this.channel.metrics().increment(Counter.REFUSED);
			if (this.warningRateLimit.tryAcquire(this.runtime.nanoTime())) {
				logger.warn(
						"Channel {} cannot stay in sync: {} bytes are over the limit of {}. Raise "
								+ "StateChannelConfig.maxStateBytes, up to 19 MiB, or transfer smaller differences",
						this.channel.name(), bytes, limit);
			}
		}
		return bytes > limit;
	}

	/** Names the setting that limits the size of a state on this member. */
	String adviseOnSize() {
		long memory = this.host.memory().share(MemoryBudget.Use.STREAMS).limit();
		int configured = this.channel.config().maxStateBytes();
		return "If the state is larger than " + Math.min(memory, configured) + " bytes, "
				+ ((memory < configured) ? "raise membership.limits.memory."
						: "raise StateChannelConfig.maxStateBytes, up to 19 MiB, or transfer it in pages.");
	}

	private void send(ClusterMember to, ChannelMessage message) {
		byte[] encoded = ChannelMessage.encode(message);
		if (refuseIfOversized(encoded.length)) {
			return;
		}
		// Concurrent exchanges carry the same entries, and share the receiver's memory.
		boolean large = encoded.length >= LARGE_DIFFERENCE_BYTES && message instanceof Difference;
		if (large && !this.largeTransfers.add(to.name())) {
			if (this.handover.search().owns(message.exchange(), to.name())) {
				// A retry would take most of the time that a leave has.
				this.postponedPage = () -> send(to, message);
			}
			else {
				scheduleRetry();
			}
			return;
		}
		Runnable ended = () -> {
			if (large) {
				onLargeTransferEnded(to.name());
			}
		};
		ChannelCounters metrics = this.channel.metrics();
		metrics.add(Counter.BYTES_SENT, encoded.length);
		this.host.sendOnStream(to.address(), new ExtensionMessage(ExtensionMessage.Kind.CHANNEL, encoded), () -> {
			ended.run();
			this.retries = 0;
		}, (failure) -> {
			ended.run();
			metrics.increment(Counter.EXCHANGES_FAILED);
			scheduleRetry();
		});
	}

	private void onLargeTransferEnded(String member) {
		this.largeTransfers.remove(member);
		Runnable page = this.postponedPage;
		this.postponedPage = null;
		if (page != null) {
			page.run();
		}
	}

}
