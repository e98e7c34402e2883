package io.membership.cluster.internal.query;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.internal.node.LayerContext;
import io.membership.wire.ByteReader;
import io.membership.wire.SerfMessage;
import io.membership.wire.WireBytes;
import io.membership.wire.WireException;

/**
 * Fetches answers to local queries that are too large for a packet. The responder only
 * offers such an answer; this member fetches it if it is within the size limit, the
 * memory budget allows it, and the concurrency limit is not reached. It connects only to
 * known members at their known addresses. Confined to the event loop.
 */
public final class LargeAnswers {

	/** Maximum number of concurrent fetches. */
	static final int PARALLEL = 8;

	/** How often this member tries to fetch an answer. */
	private static final int ATTEMPTS = 3;

	private static final Duration RETRY = Duration.ofMillis(500);

	private final ClusterContext context;

	private final LayerContext gossip;

	private final Members members;

	private final AnswerMemory memory;

	/** The accepted offers of each open query, by member. */
	private final Map<OutgoingQuery, Map<String, Offer>> accepted = new HashMap<>();

	private final Deque<Offer> waiting = new ArrayDeque<>();

	private int fetching;

	public LargeAnswers(ClusterContext context, LayerContext gossip, Members members, AnswerMemory memory) {
		this.context = context;
		this.gossip = gossip;
		this.members = members;
		this.memory = memory;
	}

	/** Handles an offer with the Lamport time of an open query. */
	void offered(OutgoingQuery query, SerfMessage.QueryResponse response) {
		String from = response.from();
		Map<String, Offer> offers = this.accepted.computeIfAbsent(query, (key) -> new LinkedHashMap<>());
		if (response.id() != query.id() || this.members.get(from) == null || offers.containsKey(from)
				|| query.isAnswered(from)) {
			return;
		}
		long size = size(response);
		if (size < 0 || size > limit()) {
			query.refused(from,
					"response exceeds limit of " + limit() + " bytes: it has " + Long.toUnsignedString(size));
		}
		else {
			Offer offer = new Offer(query, from, (int) size);
			offers.put(from, offer);
			this.waiting.add(offer);
			query.announced(from, (int) size);
			fetch();
		}
	}

	private int limit() {
		return this.context.config().queries().streamResponseSizeLimit();
	}

	/** Called before a query ends: it gets no more answers. */
	void close(OutgoingQuery query) {
		Map<String, Offer> offers = this.accepted.remove(query);
		if (offers != null) {
			this.waiting.removeAll(offers.values());
			offers.values().forEach((offer) -> {
				release(offer);
				if (!query.isAnswered(offer.from)) {
					offer.refuse("had not arrived when the query ended");
				}
			});
		}
	}

	private void fetch() {
		while (this.fetching < PARALLEL && !this.waiting.isEmpty()) {
			Offer offer = this.waiting.remove();
			MemberEntry entry = this.members.get(offer.from);
			if (entry == null || !this.memory.take(offer.size)) {
				giveUp(offer, "cannot be fetched: "
						+ ((entry == null) ? "the member is gone" : "the sender of the query has no memory for it"));
				continue;
			}
			offer.reserved = true;
			this.fetching++;
			this.gossip.request(entry.member(), new AnswerRequest(offer.query.time(), offer.query.id()).encode(),
					(answer) -> arrived(offer, answer), (cause) -> failed(offer, cause));
		}
	}

	private void arrived(Offer offer, byte[] answer) {
		this.fetching--;
		// the offer may be forged, but the answer came from the member itself
		int more = answer.length - offer.size;
		if (answer.length > limit() || (isOpen(offer) && more > 0 && !this.memory.take(more))) {
			giveUp(offer, "was offered, but " + answer.length + " bytes arrived");
		}
		else if (isOpen(offer)) {
			this.memory.add(Math.min(0, more));
			offer.size = answer.length;
			offer.query
				.received(new SerfMessage.QueryResponse(offer.query.time(), offer.query.id(), offer.from, 0, answer));
		}
		fetch();
	}

	private void failed(Offer offer, IOException cause) {
		this.fetching--;
		release(offer);
		offer.attempts++;
		if (offer.attempts == ATTEMPTS) {
			giveUp(offer, "could not be fetched: " + cause.getMessage());
		}
		else if (isOpen(offer)) {
			this.context.after(RETRY.multipliedBy(offer.attempts), () -> {
				if (isOpen(offer)) {
					this.waiting.add(offer);
					fetch();
				}
			});
		}
		fetch();
	}

	/** Discards an offer. The member gets another chance if it repeats the offer. */
	private void giveUp(Offer offer, String why) {
		if (isOpen(offer)) {
			release(offer);
			this.accepted.getOrDefault(offer.query, new HashMap<>()).remove(offer.from);
			offer.refuse(why);
		}
	}

	private boolean isOpen(Offer offer) {
		Map<String, Offer> offers = this.accepted.get(offer.query);
		return offers != null && offers.get(offer.from) == offer;
	}

	private void release(Offer offer) {
		if (offer.reserved) {
			offer.reserved = false;
			this.memory.add(-offer.size);
		}
	}

	/** Returns the offered size, or -1 if it is missing. */
	private static long size(SerfMessage.QueryResponse response) {
		try {
			return new ByteReader(WireBytes.orEmpty(response.payload()), 0).number();
		}
		catch (WireException ex) {
			return -1;
		}
	}

	/** An answer that a member offers. */
	private static final class Offer {

		private final OutgoingQuery query;

		private final String from;

		private int size;

		private int attempts;

		/** Whether memory is reserved for the answer. */
		private boolean reserved;

		private Offer(OutgoingQuery query, String from, int size) {
			this.query = query;
			this.from = from;
			this.size = size;
		}

		private void refuse(String why) {
			this.query.refused(this.from, "the response of " + this.size + " bytes " + why);
		}

	}

}
