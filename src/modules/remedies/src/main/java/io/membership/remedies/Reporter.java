package io.membership.remedies;

import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

import io.membership.SafeText;
import io.membership.remedies.RemedyEvent.Kind;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reports the local member's actions to the log, the listeners and the replicated
 * history.
 */
final class Reporter {

	private static final Logger logger = LoggerFactory.getLogger(Reporter.class);

	private final String self;

	private final NodeRuntime runtime;

	private final RemediationLog log;

	private final Consumer<RemedyEvent> listener;

	Reporter(String self, NodeRuntime runtime, RemediationLog log, Consumer<RemedyEvent> listener) {
		this.self = self;
		this.runtime = runtime;
		this.log = log;
		this.listener = listener;
	}

	/**
	 * Reports an event.
	 * @param kind the kind of event
	 * @param member name of the affected member, or empty
	 * @param step the step, if there is one
	 * @param remedy name of the remedy, or empty
	 * @param reason a human-readable reason
	 * @return the event
	 */
	RemedyEvent report(Kind kind, String member, @Nullable RemedyStep step, String remedy, String reason) {
		RemedyEvent event = new RemedyEvent(kind, member, step, remedy, reason, this.self,
				this.runtime.wallClock().truncatedTo(ChronoUnit.MILLIS));
		logger.atLevel((kind == Kind.FAILED || kind == Kind.GIVEN_UP) ? Level.WARN : Level.INFO)
			.addKeyValue("member", SafeText.of(member))
			.addKeyValue("remedy", SafeText.of(remedy))
			.log("Remedies: {}", event);
		this.log.append(event);
		this.listener.accept(event);
		return event;
	}

}
