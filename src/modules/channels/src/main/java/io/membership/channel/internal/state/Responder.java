package io.membership.channel.internal.state;

import java.util.Arrays;
import java.util.Map;

import io.membership.ClusterMember;
import io.membership.channel.ReplicatedState;
import io.membership.channel.internal.PagedState;
import io.membership.channel.internal.state.CatchUp.Answer;
import io.membership.channel.internal.state.ChannelMessage.Difference;
import io.membership.channel.internal.state.ChannelMessage.Digest;
import io.membership.channel.internal.state.ChannelMessage.Request;
import io.membership.channel.internal.state.ChannelMessage.Standing;
import io.membership.channel.internal.state.ChannelMessage.Summary;
import io.membership.channel.internal.state.ChannelMessage.Unavailable;
import io.membership.channel.internal.state.MessageSender.Route;
import io.membership.internal.spi.LruMap;

/**
 * Answers the exchanges that other members begin. It takes part only once the
 * {@link CatchUp} has the state. Confined to the event loop.
 */
final class Responder {

	/** What has begun an exchange. */
	private enum Opening {

		SUMMARY, REQUEST_WITHOUT_COPY, REQUEST_WITH_COPY

	}

	private static final int MAX_REMEMBERED = 256;

	private final ChannelContext context;

	private final StateTransfer transfer;

	private final CatchUp catchUp;

	/** The exchanges in which this member has sent its digest. */
	private final OpenExchanges<Opening> answered;

	/** The latest exchanges after which a handover may continue with its next page. */
	private final Map<Long, Boolean> merged = new LruMap<>(MAX_REMEMBERED);

	/** Until the state has arrived, the length of each member's latest run of changes. */
	private final Map<String, Long> changesReceivedByMember = new LruMap<>(MAX_REMEMBERED);

	private boolean leaving;

	Responder(ChannelContext context, StateTransfer transfer, CatchUp catchUp) {
		this.context = context;
		this.transfer = transfer;
		this.catchUp = catchUp;
		this.answered = new OpenExchanges<>(context);
	}

	void onLeave() {
		this.leaving = true;
	}

	void onChangeReceived(String member) {
		if (!this.catchUp.hasState()) {
			this.changesReceivedByMember.merge(member, 1L, Long::sum);
		}
	}

	void onChangeMissed(String member) {
		this.changesReceivedByMember.remove(member);
	}

	void removeExpired() {
		this.answered.removeExpired();
	}

	void onRequest(Request request) {
		ClusterMember peer = this.context.holders().getIfSupported(request.sender());
		if (peer == null
				|| (request.previous() != Request.NO_PREVIOUS && !this.merged.containsKey(request.previous()))) {
			return;
		}
		Answer answer = this.catchUp.answer(request.hasCopy(), this.context.holders().isOlderThanSelf(peer));
		if (answer == Answer.DECLINE) {
			long received = (this.catchUp.isFetching() && this.catchUp.isComplete() && !this.leaving)
					? this.changesReceivedByMember.getOrDefault(peer.name(), 0L) : 0;
			this.transfer.send(peer,
					new Unavailable(this.context.name(), this.context.localName(), request.exchange(), true, received),
					Route.REQUESTED);
		}
		else if (answer == Answer.SERVE && this.answered.tryAdd(request.exchange(), peer.name(), true,
				request.hasCopy() ? Opening.REQUEST_WITH_COPY : Opening.REQUEST_WITHOUT_COPY)) {
			if (!request.hasCopy()) {
				this.catchUp.onServed();
			}
			serve(peer, request);
		}
	}

	private void serve(ClusterMember peer, Request request) {
		StateCalls stateCalls = this.context.stateCalls();
		if (request.hash().length > 0 && stateCalls.isPaged()) {
			this.transfer.computeDigestAndHash((digest, hash) -> sendDigest(peer, request.exchange(),
					Arrays.equals(hash, request.hash()) ? stateCalls.withCursor(digest, PagedState.END) : digest,
					Route.REQUESTED));
		}
		else {
			// Compute no hash, which can take a snapshot for each repeated request.
			this.transfer.computeDigest((digest) -> sendDigest(peer, request.exchange(), digest, Route.REQUESTED));
		}
	}

	void onSummary(Summary summary) {
		ClusterMember peer = this.context.holders().getIfSupported(summary.sender());
		if (peer == null || !this.catchUp.canExchange()) {
			return;
		}
		this.transfer.computeDigestAndHash((digest, hash) -> {
			// Send no digest if too many exchanges are open to track this one, because
			// the peer's reply would be refused.
			if (!Arrays.equals(hash, summary.hash())
					&& this.answered.tryAdd(summary.exchange(), peer.name(), false, Opening.SUMMARY)) {
				sendDigest(peer, summary.exchange(), digest, Route.PERIODIC);
			}
		});
	}

	private void sendDigest(ClusterMember peer, long exchange, byte[] digest, Route route) {
		this.transfer.send(peer, new Digest(this.context.name(), this.context.localName(), exchange, digest), route);
	}

	void onDifference(Difference remote) {
		Opening opening = this.answered.take(remote.exchange(), remote.sender()).orElse(null);
		if (opening == null) {
			return;
		}
		ClusterMember peer = this.context.holders().get(remote.sender());
		long exchange = remote.exchange();
		byte[] remoteDigest = remote.digest();
		boolean continues = opening == Opening.REQUEST_WITH_COPY
				&& remote.difference().length >= ReplicatedState.PAGE_BYTES;
		this.transfer.merge(remote, opening != Opening.SUMMARY, (overflowed) -> {
			if (continues) {
				this.merged.put(exchange, true);
			}
			if (peer != null) {
				this.transfer.computeDifference(remoteDigest,
						(_, difference) -> reply(peer, exchange, opening, standing(opening, overflowed), difference));
			}
		});
	}

	/**
	 * A request completes on the reply, so it needs even an empty one. But the local copy
	 * may have become outdated since the request.
	 */
	private void reply(ClusterMember peer, long exchange, Opening opening, Standing standing, byte[] difference) {
		boolean requested = opening != Opening.SUMMARY;
		if (requested ? this.catchUp.answer(false, false) == Answer.SERVE : difference.length > 0) {
			this.transfer.send(peer,
					Difference.last(this.context.name(), this.context.localName(), exchange, standing, difference),
					requested ? Route.REQUESTED : Route.PERIODIC);
		}
	}

	/** A handover cares whether this member stays, and a catch-up whether it has all. */
	private Standing standing(Opening opening, boolean overflowed) {
		boolean complete = !overflowed && this.catchUp.isComplete();
		if (this.leaving && (complete || opening == Opening.REQUEST_WITH_COPY)) {
			return Standing.LEAVING;
		}
		return complete ? Standing.COMPLETE : Standing.INCOMPLETE;
	}

}
