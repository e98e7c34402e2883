package io.membership.cluster.internal.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.SerfMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This member's queries that still accept answers. Confined to the event loop. */
public final class PendingQueries {

	private static final Logger logger = LoggerFactory.getLogger(PendingQueries.class);

	private final String localName;

	/**
	 * Queries by ID. The Lamport time cannot be the key, because direct queries do not
	 * advance the clock.
	 */
	private final Map<Long, OutgoingQuery> queriesById = new HashMap<>();

	public PendingQueries(String localName) {
		this.localName = localName;
	}

	int size() {
		return this.queriesById.size();
	}

	void add(OutgoingQuery query) {
		this.queriesById.put(query.id(), query);
	}

	/** Returns a query that accepts answers. */
	@Nullable OutgoingQuery get(long id) {
		return this.queriesById.get(id);
	}

	/** Accepts no more answers for a query and completes it. */
	void close(OutgoingQuery query) {
		this.queriesById.remove(query.id(), query);
		query.close();
	}

	/** Completes all queries with their replies so far. */
	public void closeAll() {
		List.copyOf(this.queriesById.values()).forEach(this::close);
	}

	/**
	 * Stops waiting for a member that has joined again, because its new run may never
	 * receive the earlier queries.
	 */
	public void onMemberJoined(String name) {
		this.queriesById.values().forEach((query) -> query.stopWaitingFor(name));
	}

	/** Returns whether this member sent the query and still accepts answers to it. */
	boolean contains(SerfMessage.Query query) {
		OutgoingQuery own = this.queriesById.get(query.id());
		return own != null && own.lamportTime() == query.ltime() && query.sourceNode().equals(this.localName);
	}

	/** Handles a received answer or ack. */
	public void receive(SerfMessage.QueryResponse response) {
		OutgoingQuery query = this.queriesById.get(response.id());
		if (query == null) {
			logger.trace("Answer of {} to a query that is not pending", SafeText.of(response.from()));
		}
		else {
			query.onResponse(response);
			if (query.isComplete()) {
				close(query);
			}
		}
	}

}
