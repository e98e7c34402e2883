package io.membership.spring;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

import io.membership.SafeText;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes a query as soon as all members that were alive at its start have answered. A
 * member may reply more than once, first with a refusal and later with an answer.
 */
final class AllAnswered implements QueryListener {

	private static final Logger logger = LoggerFactory.getLogger(AllAnswered.class);

	private final String query;

	private final Set<String> awaited;

	private @Nullable PendingQuery pending;

	AllAnswered(String query, Collection<String> members) {
		this.query = query;
		this.awaited = new HashSet<>(members);
	}

	/** The query to end; answers may arrive before it is known. */
	synchronized void end(PendingQuery query) {
		this.pending = query;
		endIfAll();
	}

	@Override
	public synchronized void answered(QueryAnswer answer) {
		this.awaited.remove(answer.from());
		endIfAll();
	}

	@Override
	public synchronized void refused(String from, String reason) {
		logger.atWarn()
			.addKeyValue("member", SafeText.of(from))
			.addKeyValue("reason", reason)
			.log("Member '{}' does not answer the query '{}': {}", SafeText.of(from), this.query, reason);
		this.awaited.remove(from);
		endIfAll();
	}

	private void endIfAll() {
		if (this.pending != null && this.awaited.isEmpty()) {
			this.pending.cancel();
		}
	}

}
