package io.membership.channel.internal.state;

import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.channel.ReplicatedState;
import io.membership.channel.internal.PagedState;
import io.membership.channel.internal.state.ChannelMessage.Difference;
import io.membership.channel.internal.state.ChannelMessage.Digest;
import io.membership.channel.internal.state.ChannelMessage.Request;
import io.membership.channel.internal.state.MessageSender.Route;

/**
 * Sends and merges the differences between two copies, for each kind of exchange: <pre>
 * A: a summary or a request           -&gt; B
 * A                                   &lt;- B: my digest
 * A: what you do not know, my digest -&gt; B: merges
 * A: merges                           &lt;- B: what you do not know
 * </pre> {@link CatchUp}, {@link Handover} and {@link Repair} play A, and the
 * {@link Responder} plays B. Each message goes to a member whose address is known from
 * the membership, and a member accepts a digest or a difference only in an exchange that
 * is waiting for one, which limits what forged messages can do. Confined to the event
 * loop.
 */
final class StateTransfer {

	/** Follows the differences of all exchanges. */
	interface Listener {

		/** A full page has arrived, and is about to be merged. */
		void onPageReceived();

		void onMerged(Merged merged);

		/** A step was dropped, because too many wait for the state. */
		void onDropped();

	}

	/**
	 * The outcome of a merge.
	 *
	 * @param sender the member that has sent the difference
	 * @param page whether it was a full page, whose successors this member has to fetch
	 * @param nextCursor where the next page of a {@link PagedState} begins
	 * @param overflowed whether the state has had no room for a part of it
	 * @param changed whether the state has changed
	 * @param changedByPeer whether no local change can explain that
	 */
	record Merged(String sender, boolean page, int nextCursor, boolean overflowed, boolean changed,
			boolean changedByPeer) {
	}

	private final ChannelContext context;

	private final StateCalls stateCalls;

	private final MessageSender sender;

	private final Listener listener;

	/** The exchanges of this member that wait for their last difference. */
	private final OpenExchanges<Consumer<Difference>> awaitingReply;

	private long localChangeCount;

	StateTransfer(ChannelContext context, MessageSender sender, Listener listener) {
		this.context = context;
		this.stateCalls = context.stateCalls();
		this.sender = sender;
		this.listener = listener;
		this.awaitingReply = new OpenExchanges<>(context);
	}

	void onLocalChange() {
		this.localChangeCount++;
	}

	long localChangeCount() {
		return this.localChangeCount;
	}

	void send(ClusterMember peer, ChannelMessage message, Route route) {
		this.sender.send(peer, message, route);
	}

	/** Begins an exchange that the peer answers even if the copies are equal. */
	void request(ClusterMember peer, long exchange, boolean hasCopy, long previous) {
		send(peer, new Request(this.context.name(), this.context.localName(), exchange, hasCopy, previous),
				Route.REQUESTED);
	}

	/** Like {@link #request}, but equal copies of a paged state exchange no digests. */
	void requestWithHash(ClusterMember peer, long exchange) {
		computeDigestAndHash((_, hash) -> send(peer,
				new Request(this.context.name(), this.context.localName(), exchange, true, Request.NO_PREVIOUS, hash),
				Route.REQUESTED));
	}

	/**
	 * Answers the digest of a peer with what it lacks.
	 * @param sendFrom the cursor of the page to send
	 * @param receiveFrom the cursor of the page to ask for
	 * @param onSending receives the local digest and the difference
	 * @param onReply receives the peer's difference, if it sends one
	 */
	void answer(Digest remote, int sendFrom, int receiveFrom, Route route, BiConsumer<byte[], byte[]> onSending,
			Consumer<Difference> onReply) {
		ClusterMember peer = this.context.holders().get(remote.sender());
		if (peer == null) {
			return;
		}
		long exchange = remote.exchange();
		this.awaitingReply.tryAdd(exchange, peer.name(), false, onReply);
		computeDifference(this.stateCalls.withCursor(remote.digest(), sendFrom), (digest, difference) -> {
			onSending.accept(digest, difference);
			send(peer, new Difference(this.context.name(), this.context.localName(), exchange, false,
					this.stateCalls.withCursor(digest, receiveFrom), difference), route);
		});
	}

	void onReply(Difference reply) {
		this.awaitingReply.take(reply.exchange(), reply.sender()).ifPresent((then) -> then.accept(reply));
	}

	void removeExpired() {
		this.awaitingReply.removeExpired();
	}

	/**
	 * Merges a difference.
	 * @param requested whether a member is waiting for the exchange
	 * @param then receives whether the state has had no room for a part of it. It
	 * outlives the difference, so it must not capture the message
	 */
	void merge(Difference remote, boolean requested, Consumer<Boolean> then) {
		String from = remote.sender();
		byte[] difference = remote.difference();
		// A handover sends its further pages itself, so fetching them would double them.
		boolean page = difference.length >= ReplicatedState.PAGE_BYTES
				&& !(this.stateCalls.isPaged() && requested && !remote.last());
		int nextCursor = this.stateCalls.cursorAfter(difference);
		long overflowsBefore = this.stateCalls.overflowCount();
		long localChangesBefore = this.localChangeCount;
		Consumer<Boolean> merged = (changed) -> {
			boolean overflowed = this.stateCalls.overflowCount() != overflowsBefore;
			then.accept(overflowed);
			// A write by another thread makes any merge look like a change.
			this.listener.onMerged(new Merged(from, page, nextCursor, overflowed, changed,
					changed && (this.context.config().onEventLoop() || this.localChangeCount == localChangesBefore)));
		};
		if (page) {
			this.listener.onPageReceived();
		}
		if (difference.length == 0) {
			merged.accept(false);
		}
		else {
			this.stateCalls.merge(difference, remote.digest().length, requested, merged, this.listener::onDropped);
		}
	}

	/** Passes on the local digest, and what the owner of a remote one lacks. */
	void computeDifference(byte[] remoteDigest, BiConsumer<byte[], byte[]> then) {
		this.stateCalls.computeDifference(remoteDigest, then, this.listener::onDropped);
	}

	/** Passes on the local digest and its hash, which can take a snapshot. */
	void computeDigestAndHash(BiConsumer<byte[], byte[]> then) {
		this.stateCalls.compute((replica) -> {
			byte[] digest = replica.digest();
			return Map.entry(digest, this.stateCalls.hashState(replica, digest));
		}, (both) -> then.accept(both.getKey(), both.getValue()), this.listener::onDropped);
	}

	void computeDigest(Consumer<byte[]> then) {
		this.stateCalls.compute(ReplicatedState::digest, then, this.listener::onDropped);
	}

}
