package io.membership.spring.internal;

import java.util.function.Consumer;

import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.internal.spi.SafeText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes on the answers to a query, and logs why a member's answer is missing. */
record AnswerCollector(String queryName, Consumer<QueryAnswer> answerConsumer) implements QueryListener {

	private static final Logger logger = LoggerFactory.getLogger(AnswerCollector.class);

	@Override
	public void answered(QueryAnswer answer) {
		try {
			this.answerConsumer.accept(answer);
		}
		catch (IllegalArgumentException ex) {
			refused(answer.from(), SafeText.of(String.valueOf(ex.getMessage())));
		}
	}

	@Override
	public void refused(String from, String reason) {
		if (!reason.isEmpty()) {
			logger.warn("Member '{}' could not answer the query '{}': {}", SafeText.of(from), this.queryName, reason);
		}
	}

}
