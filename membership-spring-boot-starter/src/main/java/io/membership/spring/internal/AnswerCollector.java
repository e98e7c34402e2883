package io.membership.spring.internal;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes on the answers to a query, and ends it as soon as all expected members have
 * replied.
 */
final class AnswerCollector implements QueryListener {

	private static final Logger logger = LoggerFactory.getLogger(AnswerCollector.class);

	private final String query;

	private final Set<String> awaited;

	private final Consumer<QueryAnswer> answers;

	private final CompletableFuture<@Nullable Void> complete = new CompletableFuture<>();

	AnswerCollector(String query, List<ClusterMember> expected, Consumer<QueryAnswer> answers) {
		this.query = query;
		this.awaited = expected.stream().map(ClusterMember::name).collect(Collectors.toCollection(HashSet::new));
		this.answers = answers;
		if (expected.isEmpty()) {
			this.complete.complete(null);
		}
	}

	/** Replies may arrive before this method is called. */
	void end(PendingQuery pending) {
		this.complete.thenRun(pending::cancel);
	}

	@Override
	public void answered(QueryAnswer answer) {
		try {
			this.answers.accept(answer);
			replied(answer.from());
		}
		catch (IllegalArgumentException ex) {
			refused(answer.from(), SafeText.of(String.valueOf(ex.getMessage())));
		}
	}

	@Override
	public void refused(String from, String reason) {
		if (!reason.isEmpty()) {
			logger.warn("Member '{}' could not answer the query '{}': {}", SafeText.of(from), this.query, reason);
		}
		replied(from);
	}

	private void replied(String from) {
		if (this.awaited.remove(from) && this.awaited.isEmpty()) {
			this.complete.complete(null);
		}
	}

}
