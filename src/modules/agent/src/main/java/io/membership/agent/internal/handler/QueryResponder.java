package io.membership.agent.internal.handler;

import io.membership.cluster.ReceivedQuery;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.SafeText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers a query with the output of a program. */
final class QueryResponder {

	private static final Logger logger = LoggerFactory.getLogger(QueryResponder.class);

	private QueryResponder() {
	}

	/**
	 * Sends no answer for empty output, nor for output over the limit: half an answer
	 * would be wrong.
	 */
	static void respondWithOutput(ReceivedQuery query, OutputTail output, String script) {
		if (output.totalBytes() == 0) {
			return;
		}
		if (output.isTruncated()) {
			String reason = "its output has " + output.totalBytes() + " bytes";
			logUnsentAnswer(query, script, reason);
			query.refuse("the answer is too large: " + reason);
			return;
		}
		query.respond(output.bytes()).whenComplete((done, failure) -> {
			if (failure != null) {
				Throwable cause = Futures.unwrapCompletionException(failure);
				logUnsentAnswer(query, script, String.valueOf(cause.getMessage()));
			}
		});
	}

	private static void logUnsentAnswer(ReceivedQuery query, String script, String reason) {
		logger.warn("The output of an event handler could not be sent as an answer: {} (query {}, handler {})",
				SafeText.of(reason), SafeText.of(query.name()), script);
	}

}
