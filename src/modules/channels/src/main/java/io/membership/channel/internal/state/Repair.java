package io.membership.channel.internal.state;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.internal.PagedState;
import io.membership.channel.internal.state.ChannelMessage.Digest;
import io.membership.channel.internal.state.ChannelMessage.Summary;
import io.membership.channel.internal.state.ChannelMessage.Unavailable;
import io.membership.channel.internal.state.MessageSender.Route;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Anti-entropy: compares the state with that of another member, periodically and soon
 * after a change may have been missed. As long as the states are the same, an exchange is
 * one message of some dozen bytes, however large the state is.
 * <p>
 * What one member has missed, others may have missed too, for example in a partition. So
 * a member whose state was changed by an exchange follows up with a few random members.
 * Confined to the event loop.
 */
final class Repair {

	private static final int MAX_AWAITED_MEMBERS = 256;

	/**
	 * Number of consecutive early exchanges that may fail before falling back to the
	 * interval.
	 */
	private static final int MAX_RETRIES = 3;

	/** Number of members that exchange their states with a new member, on average. */
	private static final double EXCHANGES_PER_NEW_MEMBER = 3;

	private static final long EARLY_EXCHANGE_DELAY_NANOS = 300_000_000L;

	private static final long FOLLOW_UP_DELAY_NANOS = 1_000_000_000L;

	private static final long NEW_MEMBER_OR_RETRY_DELAY_NANOS = 2_000_000_000L;

	/** Limits the requests that one member receives to about a hundred per second. */
	private static final long DELAY_PER_MEMBER_NANOS = 10_000_000L;

	private final ChannelContext context;

	private final NodeRuntime runtime;

	private final Holders holders;

	private final StateTransfer transfer;

	private final CatchUp catchUp;

	/** The exchanges that wait for a digest. */
	private final OpenExchanges<Route> begun;

	/**
	 * Members that are chosen before a random one, because they are new or have changes
	 * that this member lacks.
	 */
	private final SequencedSet<String> preferredPeers = new LinkedHashSet<>();

	/** Members to exchange states with when they appear. */
	private final SequencedSet<String> awaitedMembers = new LinkedHashSet<>();

	private long latestExchange;

	private boolean earlyExchangeScheduled;

	/** Whether an early exchange waits for the catch-up to end. */
	private boolean earlyExchangePostponed;

	/** The number of exchanges still to start, to spread newly merged changes. */
	private int remainingFollowUps;

	private int retries;

	Repair(ChannelContext context, StateTransfer transfer, CatchUp catchUp) {
		this.context = context;
		this.runtime = context.runtime();
		this.holders = context.holders();
		this.transfer = transfer;
		this.catchUp = catchUp;
		this.begun = new OpenExchanges<>(context);
	}

	/**
	 * Starts the periodic exchanges.
	 * @param cleanUp runs before each of them
	 */
	void start(Runnable cleanUp) {
		long interval = this.context.config().exchangeInterval().toNanos();
		if (interval > 0) {
			this.runtime.schedule(this.runtime.random().nextLong(interval), () -> runPeriodicExchange(cleanUp));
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
		if (this.holders.get(member) != null) {
			this.preferredPeers.add(member);
		}
		deferExchangeIfAbsent(member);
		scheduleEarlyExchange(EARLY_EXCHANGE_DELAY_NANOS + this.holders.present().size() * DELAY_PER_MEMBER_NANOS);
	}

	/** Schedules an exchange with a member when it appears, unless it is present. */
	void deferExchangeIfAbsent(String member) {
		if (this.holders.get(member) == null && this.awaitedMembers.add(member)
				&& this.awaitedMembers.size() > MAX_AWAITED_MEMBERS) {
			this.awaitedMembers.removeFirst();
		}
	}

	/**
	 * A member that was alone exchanges states soon. Of the others, only some do: if all
	 * did, a large cluster would flood each new member.
	 */
	void onMemberAppeared(String member) {
		int peers = this.holders.present().size();
		if (this.awaitedMembers.remove(member)) {
			exchangeSoon(member);
		}
		else if (peers == 1) {
			exchangeSoon();
		}
		else if (this.runtime.random().nextDouble() * peers < EXCHANGES_PER_NEW_MEMBER) {
			this.preferredPeers.add(member);
			scheduleEarlyExchange(NEW_MEMBER_OR_RETRY_DELAY_NANOS);
		}
	}

	void onCatchUpEnded() {
		if (this.earlyExchangePostponed) {
			this.earlyExchangePostponed = false;
			scheduleEarlyExchange(FOLLOW_UP_DELAY_NANOS);
		}
	}

	/** Retries after a message of any exchange has not been delivered. */
	void onMessageEnded(boolean delivered) {
		if (delivered) {
			this.retries = 0;
		}
		else {
			scheduleRetry();
		}
	}

	void onDigest(Digest digest) {
		this.begun.take(digest.exchange(), digest.sender())
			.ifPresent((route) -> this.transfer.answer(digest, PagedState.START, PagedState.START, route, (_, _) -> {
			}, (reply) -> this.transfer.merge(reply, false, (_) -> {
			})));
	}

	/**
	 * Moves on to the next member, until one has the channel or all have declined. The
	 * next member may have just opened the channel too. Its state is then equal and it
	 * does not reply, so without follow-ups the search would end before it reaches a
	 * member that has the state.
	 * @param first whether that member has not declined before
	 */
	void onDeclined(Unavailable reply, boolean first) {
		if (reply.exchange() == this.latestExchange && this.begun.take(reply.exchange(), reply.sender()).isPresent()
				&& first) {
			scheduleFollowUps();
			beginExchange(Route.EARLY);
		}
	}

	void scheduleFollowUps() {
		// Gossip takes about log2 of the cluster size in rounds to reach all members.
		this.remainingFollowUps = Integer.SIZE - Integer.numberOfLeadingZeros(this.holders.present().size());
		scheduleEarlyExchange(FOLLOW_UP_DELAY_NANOS);
	}

	private void scheduleEarlyExchange(long withinNanos) {
		if (this.earlyExchangeScheduled || this.context.isClosed()) {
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
			beginExchange(Route.EARLY);
			if (!this.preferredPeers.isEmpty()) {
				exchangeSoon();
			}
			else if (this.remainingFollowUps > 0) {
				this.remainingFollowUps--;
				scheduleEarlyExchange(FOLLOW_UP_DELAY_NANOS);
			}
		});
	}

	private void scheduleRetry() {
		if (this.retries++ < MAX_RETRIES) {
			scheduleEarlyExchange(NEW_MEMBER_OR_RETRY_DELAY_NANOS);
		}
	}

	private void runPeriodicExchange(Runnable cleanUp) {
		if (this.context.isClosed()) {
			return;
		}
		long interval = this.context.host()
			.scaleInterval(this.context.config().exchangeInterval().toNanos(), this.holders.present().size() + 1);
		// Wait 0.5 to 1.5 times the interval, so that members do not synchronize.
		this.runtime.schedule(interval / 2 + this.runtime.random().nextLong(interval),
				() -> runPeriodicExchange(cleanUp));
		cleanUp.run();
		this.catchUp.retryIfIncomplete();
		this.begun.removeExpired();
		this.retries = 0;
		if (this.catchUp.canExchange()) {
			beginExchange(Route.PERIODIC);
		}
	}

	private void beginExchange(Route route) {
		ClusterMember preferred = takePreferredPeer();
		if (this.holders.present().isEmpty() || this.context.isClosed()) {
			return;
		}
		if (preferred != null && this.context.host().isSupportedBy(preferred.name())) {
			beginExchange(preferred, route);
			return;
		}
		List<ClusterMember> peers = this.holders.likely();
		if (peers.isEmpty()) {
			// With memberlist's protocol, a peer's support for channels is unknown after
			// a Go member has relayed its alive message, until the peer answers a request
			// for it. Retry rather than wait for the periodic exchange.
			scheduleRetry();
		}
		else {
			beginExchange(peers.get(this.runtime.random().nextInt(peers.size())), route);
		}
	}

	/**
	 * Takes the first preferred peer that is still present, and discards the absent ones
	 * before it.
	 */
	private @Nullable ClusterMember takePreferredPeer() {
		while (!this.preferredPeers.isEmpty()) {
			ClusterMember member = this.holders.get(this.preferredPeers.removeFirst());
			if (member != null) {
				return member;
			}
		}
		return null;
	}

	private void beginExchange(ClusterMember peer, Route route) {
		long exchange = this.runtime.random().nextLong();
		this.latestExchange = exchange;
		this.begun.tryAdd(exchange, peer.name(), false, route);
		this.context.metrics().increment(Counter.EXCHANGES);
		this.transfer.computeDigestAndHash((_, hash) -> this.transfer.send(peer,
				new Summary(this.context.name(), this.context.localName(), exchange, hash), route));
	}

}
