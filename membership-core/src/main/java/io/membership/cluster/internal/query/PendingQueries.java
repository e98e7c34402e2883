package io.membership.cluster.internal.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.internal.SafeText;
import io.membership.internal.wire.SerfMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This member's queries that still accept answers. Confined to the event loop. */
public final class PendingQueries {

	private static final Logger logger = LoggerFactory.getLogger(PendingQueries.class);

	private final String self;

	/** Queries by ID. Direct queries share their Lamport time. */
	private final Map<Long, OutgoingQuery> pending = new HashMap<>();

	public PendingQueries(String self) {
		this.self = self;
	}

	void add(OutgoingQuery query) {
		this.pending.put(query.id(), query);
	}

	/** Returns a query that accepts answers. */
	@Nullable OutgoingQuery get(long id) {
		return this.pending.get(id);
	}

	/** Accepts no more answers for a query and completes it. */
	void close(OutgoingQuery query) {
		this.pending.remove(query.id(), query);
		query.close();
	}

	/** Completes all queries with their replies so far. */
	public void closeAll() {
		List.copyOf(this.pending.values()).forEach(this::close);
	}

	/** Returns whether a query is one of this member and accepts answers. */
	boolean contains(SerfMessage.Query query) {
		OutgoingQuery own = this.pending.get(query.id());
		return own != null && own.time() == query.ltime() && query.sourceNode().equals(this.self);
	}

	/** Handles a received answer or ack. */
	public void receive(SerfMessage.QueryResponse response) {
		OutgoingQuery query = this.pending.get(response.id());
		if (query == null) {
			logger.trace("Answer of {} to a query that is not pending", SafeText.of(response.from()));
		}
		else {
			query.received(response);
			if (query.isComplete()) {
				close(query);
			}
		}
	}

}
