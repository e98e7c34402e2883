package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.rules.Formulas;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireDrop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the full state with another member: each side sends its state and merges the
 * other's. Members do this when they join, and periodically with a random member, to
 * repair what gossip has missed. Confined to the event loop.
 */
public final class PushPull {

	/** Receives the result of an exchange, on the event loop. */
	public interface ExchangeListener {

		/** Called when the local state is ready, before the connection is opened. */
		default void onConnecting() {
		}

		/** Called when the other host has accepted the connection, and TLS begins. */
		default void onHandshaking() {
		}

		/**
		 * Called when the other node has accepted the connection, before it gets the
		 * state.
		 * @return whether to proceed; otherwise the exchange fails
		 */
		default boolean onConnected() {
			return true;
		}

		/**
		 * Both sides have the other's state, and this one has merged it.
		 * @param merged the result of merging the other side's state
		 */
		void onSuccess(MergeResult merged);

		/**
		 * The exchange failed, or the merge was refused.
		 */
		void onFailure(IOException cause);

		static ExchangeListener of(Consumer<MergeResult> successAction, Consumer<IOException> failureAction) {
			return new ExchangeListener() {

				@Override
				public void onSuccess(MergeResult merged) {
					successAction.accept(merged);
				}

				@Override
				public void onFailure(IOException cause) {
					failureAction.accept(cause);
				}

			};
		}

	}

	/**
	 * The state of the other side, compared with the state of this one.
	 *
	 * @param livenessDiffers whether one side considers nodes present that the other
	 * considers gone
	 * @param foundNewMembers whether the other side considers nodes present that this one
	 * did not
	 * @param reachedOnlySelf whether the only node present there is this member, with its
	 * current address and incarnation. A member is normally present in its own state, so
	 * the answer came from this member itself, for example through a load balancer
	 * @param handled completes on any thread when the application's delegates are done,
	 * with whether they have merged the state
	 */
	public record MergeResult(boolean livenessDiffers, boolean foundNewMembers, boolean reachedOnlySelf,
			CompletableFuture<Boolean> handled) {

	}

	private static final Logger logger = LoggerFactory.getLogger(PushPull.class);

	private static final int MAX_INBOUND_EXCHANGES = 128;

	private static final long FOLLOW_UP_DELAY_NANOS = 1_000_000_000L;

	private static final int FOLLOW_UP_ATTEMPTS = 3;

	private static final int REQUESTED_NODES_PER_SECOND = 500;

	private static final int MAX_CONSULTED_PEERS = 8;

	private final NodeContext context;

	private final MemberTable table;

	private final Streams streams;

	private final LocalState localState;

	private final StateMerger merger;

	private int inboundExchanges;

	private final RateLimit randomExchangeLimit = new RateLimit(Duration.ofSeconds(1));

	private @Nullable Cancellable followUpTimer;

	private final RateLimit targetedExchangeLimit = new RateLimit(Duration.ofSeconds(1));

	private final RateLimit consultationLimit = new RateLimit(Duration.ofSeconds(1));

	public PushPull(NodeContext context, MemberTable table, Streams streams, LocalState localState,
			StateMerger merger) {
		this.context = context;
		this.table = table;
		this.streams = streams;
		this.localState = localState;
		this.merger = merger;

	}

	public void start() {
		long interval = this.context.config().pushPull().interval().toNanos();
		if (interval > 0) {
			this.context.pauseDetector()
				.schedule(this.context.runtime().random().nextLong(interval), this::onExchangeTimer);
		}
	}

	/**
	 * Exchanges the state with random members immediately, unless it has just done so or
	 * a merge is in progress.
	 * @param members the number of members to contact
	 */
	public void exchangeNowWithRandomMembers(int members) {
		if (tryAcquireExchangePermit(this.randomExchangeLimit)) {
			exchangeWithRandomMembers(members, PushPull::noRetry);
		}
	}

	/**
	 * Exchanges the state with the node at an address immediately, unless it has just
	 * done so with this or another address, or a merge is in progress.
	 * @return whether the exchange has started
	 */
	public boolean exchangeNowWith(InetSocketAddress address) {
		boolean permitted = tryAcquireExchangePermit(this.targetedExchangeLimit);
		if (permitted) {
			exchangeInBackground(address, PushPull::noRetry);
		}
		return permitted;
	}

	/**
	 * Exchanges the state with two random members, because one may have missed the same
	 * update, unless it has just done so or a merge is in progress. If an exchange fails,
	 * its member may have left too, so another one is asked.
	 */
	public void consultPeers() {
		if (tryAcquireExchangePermit(this.consultationLimit)) {
			Iterator<NodeRecord> peers = pickAlivePeers(MAX_CONSULTED_PEERS).iterator();
			exchangeUntilSuccess(peers);
			exchangeUntilSuccess(peers);
		}
	}

	private void exchangeUntilSuccess(Iterator<NodeRecord> peers) {
		if (peers.hasNext()) {
			exchange(peers.next().address(), false,
					ExchangeListener.of((merged) -> noRetry(), (cause) -> exchangeUntilSuccess(peers)));
		}
	}

	/**
	 * Returns whether an unscheduled exchange may start now. A member that is short of
	 * CPU time requests one after each pause, and merging a large state slows it down
	 * further. So none starts during a merge, and the minimum interval grows with the
	 * member table.
	 */
	private boolean tryAcquireExchangePermit(RateLimit limit) {
		return !this.merger.isMerging()
				&& limit.tryAcquire(this.context.now(), 1 + this.table.size() / REQUESTED_NODES_PER_SECOND);
	}

	/**
	 * Repeats the exchange shortly after the latest join, which catches up on the changes
	 * that overlapped it. If that fails, or the two sides disagree about who is present,
	 * the peer may be new or gone itself, so another one is asked.
	 */
	void scheduleFollowUpExchange() {
		scheduleFollowUpExchange(FOLLOW_UP_ATTEMPTS);
	}

	private void scheduleFollowUpExchange(int attempts) {
		long delay = FOLLOW_UP_DELAY_NANOS + this.context.runtime().random().nextLong(FOLLOW_UP_DELAY_NANOS);
		if (this.followUpTimer != null) {
			this.followUpTimer.cancel();
		}
		this.followUpTimer = this.context.pauseDetector().schedule(delay, () -> {
			this.followUpTimer = null;
			exchangeWithRandomMembers(1, () -> {
				// A join in the meantime has scheduled its own follow-up.
				if (attempts > 1 && this.followUpTimer == null) {
					scheduleFollowUpExchange(attempts - 1);
				}
			});
		});
	}

	/**
	 * Requests the state of a node without sending the local one, so that neither side
	 * merges anything. Go members answer this like any other push/pull.
	 */
	public void fetchRemoteState(InetSocketAddress address, Streams.ReplyHandler handler) {
		this.streams.exchange(address, new Message.PushPull(false, List.of(), new byte[0]),
				this.context.config().transport().tcpTimeout(), handler);
	}

	/** Exchanges the state with a node. */
	public void exchange(InetSocketAddress with, boolean join, ExchangeListener outcome) {
		this.localState.collect(join, (state) -> sendState(with, state, outcome), null);
	}

	private void sendState(InetSocketAddress to, Message.PushPull state, ExchangeListener outcome) {
		outcome.onConnecting();
		this.streams.exchange(to, withoutUnreachableSelf(state), this.context.config().transport().tcpTimeout(),
				new Streams.ReplyHandler() {

					@Override
					public void onHandshaking() {
						outcome.onHandshaking();
					}

					@Override
					public boolean onConnected() {
						return outcome.onConnected();
					}

					@Override
					public void onReply(Message reply) {
						mergeReply(to, state, reply, withMetrics(outcome));
					}

					@Override
					public void onFailure(IOException cause) {
						if (cause instanceof WireException refusal && refusal.reason() == WireDrop.TOO_LARGE) {
							logRejectedMerge(to.getAddress().getHostAddress(), refusal);
						}
						withMetrics(outcome).onFailure(cause);
					}

				});
	}

	private void mergeReply(InetSocketAddress from, Message.PushPull sent, Message reply, ExchangeListener outcome) {
		if (!(reply instanceof Message.PushPull remote)) {
			outcome.onFailure(new IOException("expected a push/pull reply, got " + reply.type()));
		}
		else if (!sent.join() && rejectIfFromOtherCluster(remote, Addresses.format(from))) {
			outcome.onFailure(new IOException("the node has no member in common with this cluster"));
		}
		else {
			StateMerger.Source source = new StateMerger.Source(from, true, sent.nodes().size() == 1);
			this.merger.merge(remote, source, sent.join(), outcome);
		}
	}

	/**
	 * Answers an exchange that another node has started.
	 * @param from the address of its connection
	 * @param remote the state of that node
	 * @param answer receives the reply to send
	 * @param refused called instead when too many exchanges run at the same time, the
	 * node is in another cluster, or the application provides no state for a join
	 * @param done called when the state of that node is no longer needed
	 */
	public void respond(InetSocketAddress from, Message.PushPull remote, Consumer<Message.PushPull> answer,
			Runnable refused, Runnable done) {
		String peer = from.getAddress().getHostAddress();
		if (!remote.join() && rejectIfFromOtherCluster(remote, peer)) {
			refused.run();
			done.run();
			return;
		}
		if (this.inboundExchanges >= MAX_INBOUND_EXCHANGES) {
			this.context.refusals().recordDrop(TransportDrop.STREAM_LIMIT, peer);
			refused.run();
			done.run();
			return;
		}
		this.inboundExchanges++;
		this.localState.collect(remote.join(), (state) -> {
			this.inboundExchanges--;

			// An empty request comes from fetchRemoteState, which checks who is at this
			// address and merges nothing. So the reply lists this member even if it is
			// unreachable.
			answer.accept(remote.nodes().isEmpty() ? state : withoutUnreachableSelf(state));
			mergeRequest(from, remote, done);
		}, !remote.join() ? null : () -> {
			this.inboundExchanges--;
			refused.run();
			done.run();
		});
	}

	private void mergeRequest(InetSocketAddress from, Message.PushPull remote, Runnable done) {
		ExchangeListener outcome = ExchangeListener.of((merged) -> {
			// An empty request only fetches the state, so it does not count as an
			// exchange.
			if (!remote.nodes().isEmpty()) {
				this.context.metrics().recordPushPullSuccess(this.context.now());
			}
			done.run();
		}, (cause) -> {
			logRejectedMerge(from.getAddress().getHostAddress(), cause);
			done.run();
		});
		this.merger.merge(remote, new StateMerger.Source(from, false, false), remote.join(), outcome);
	}

	/**
	 * Omits this member from a state while its peers cannot reach it. Otherwise, a peer
	 * that has already forgotten its failure would add it as alive again.
	 */
	private Message.PushPull withoutUnreachableSelf(Message.PushPull state) {
		return !this.context.addressStatus().isUnreachable() ? state
				: new Message.PushPull(state.join(),
						state.nodes().stream().filter((node) -> !this.context.isSelf(node.name())).toList(),
						state.userState(), state.searching(), state.application());
	}

	/**
	 * Only a join may connect two clusters. A state that has an address in common with
	 * the local one, but no member, comes from another cluster to which that address was
	 * reassigned.
	 */
	private boolean rejectIfFromOtherCluster(Message.PushPull remote, String peer) {
		List<InetSocketAddress> addresses = new ArrayList<>();
		for (Message.NodeState node : remote.nodes()) {
			InetSocketAddress address = AddressRules.ofWire(node.addr(), node.port());
			NodeRecord known = this.table.get(node.name());
			if (known != null && known.isAt(address)) {
				return false;
			}
			if (address != null) {
				addresses.add(address);
			}
		}
		boolean foreign = this.table.containsAnyAddress(addresses);
		if (foreign) {
			this.context.refusals().recordDrop(GossipDrop.ADDRESS_REUSED, peer);
		}
		return foreign;
	}

	private void logRejectedMerge(String peer, IOException cause) {
		if (cause instanceof FrameRefusedException refusal) {
			this.context.refusals().rememberAndLogRefusal(refusal.reason(), peer, String.valueOf(cause.getMessage()));
		}
		else {
			logger.warn("The state of {} was not merged: {}", peer, cause.getMessage());
		}
	}

	private void onExchangeTimer() {
		long interval = Formulas.pushPullIntervalNanos(this.context.config().pushPull().interval().toNanos(),
				this.table.clusterSize());
		this.context.pauseDetector().schedule(interval, this::onExchangeTimer);
		exchangeWithRandomMembers(1, PushPull::noRetry);
	}

	private void exchangeWithRandomMembers(int members, Runnable retry) {
		pickAlivePeers(members).forEach((node) -> exchangeInBackground(node.address(), retry));
	}

	private List<NodeRecord> pickAlivePeers(int count) {
		return this.table.pickRandom(count,
				(node) -> node.status() == MemberStatus.ALIVE && !this.context.isSelf(node.name));
	}

	private void exchangeInBackground(InetSocketAddress address, Runnable retry) {
		exchange(address, false, ExchangeListener.of((merged) -> {
			if (merged.livenessDiffers()) {
				retry.run();
			}
		}, (cause) -> {
			logger.debug("Push/pull failed with {}: {}", Addresses.format(address), cause.getMessage());
			retry.run();
		}));
	}

	private static void noRetry() {
	}

	private ExchangeListener withMetrics(ExchangeListener outcome) {
		return ExchangeListener.of((merged) -> {
			this.context.metrics().increment(Counter.PUSH_PULLS);
			this.context.metrics().recordPushPullSuccess(this.context.now());

			outcome.onSuccess(merged);
		}, (cause) -> {
			this.context.metrics().increment(Counter.PUSH_PULLS_FAILED);

			outcome.onFailure(cause);
		});
	}

}
