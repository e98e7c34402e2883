package io.membership.catalog.internal.local;

import java.time.Instant;

import io.membership.catalog.CheckDefinition;
import io.membership.catalog.CheckResult;
import io.membership.catalog.CheckRules;
import io.membership.catalog.HealthStatus;

/**
 * A check of a local service, with its latest result. It is reused, along with its
 * timers, when the service is registered again with an equal check. Confined to the event
 * loop.
 */
final class LocalCheck {

	private final CheckDefinition definition;

	private CheckResult result;

	private boolean started;

	private long latestReportNumber;

	private int discardedResults;

	private boolean lastResultSuccessful;

	private int consecutiveResults;

	LocalCheck(CheckDefinition definition, Instant now) {
		this.definition = definition;
		this.result = new CheckResult(definition.id(), HealthStatus.CRITICAL, "not checked yet", now);
	}

	CheckDefinition definition() {
		return this.definition;
	}

	CheckResult result() {
		return this.result;
	}

	void recordResult(HealthStatus status, String output, Instant now) {
		Instant since = (this.result.status() == status) ? this.result.since() : now;
		this.result = new CheckResult(this.definition.id(), status, output, since);
		this.discardedResults = 0;
	}

	/**
	 * Counts a result and returns whether the threshold of consecutive results is
	 * reached.
	 */
	boolean countAndCheckThreshold(HealthStatus status, CheckRules rules) {
		boolean now = status != HealthStatus.CRITICAL;
		this.consecutiveResults = (now == this.lastResultSuccessful)
				? Math.min(this.consecutiveResults, Integer.MAX_VALUE - 1) + 1 : 1;
		this.lastResultSuccessful = now;
		return this.consecutiveResults >= (now ? rules.successes() : rules.failures());
	}

	/** Returns whether the check has to be started; only the first call returns true. */
	boolean tryMarkStarted() {
		boolean first = !this.started;
		this.started = true;
		return first;
	}

	long nextReportNumber() {
		return ++this.latestReportNumber;
	}

	boolean isLatestReport(long number) {
		return this.latestReportNumber == number;
	}

	/** Counts a result that was discarded because the local member was paused. */
	int incrementDiscardedResults() {
		return ++this.discardedResults;
	}

}
