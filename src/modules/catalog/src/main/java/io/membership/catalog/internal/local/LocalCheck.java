package io.membership.catalog.internal.local;

import java.time.Instant;

import io.membership.catalog.CheckDefinition;
import io.membership.catalog.CheckResult;
import io.membership.catalog.CheckRules;
import io.membership.catalog.HealthStatus;

/**
 * A check of a service of this member, with its latest result. A registration that
 * contains an equal check takes it over, with its timers. Event-loop only.
 */
final class LocalCheck {

	private final CheckDefinition definition;

	private CheckResult result;

	private boolean started;

	private long reports;

	private int voidResults;

	private boolean good;

	private int inARow;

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

	void result(HealthStatus status, String output, Instant now) {
		Instant since = (this.result.status() == status) ? this.result.since() : now;
		this.result = new CheckResult(this.definition.id(), status, output, since);
		this.voidResults = 0;
	}

	/** Counts a result, and returns whether there are enough like it in a row. */
	boolean isConfirmed(HealthStatus status, CheckRules rules) {
		boolean now = status != HealthStatus.CRITICAL;
		this.inARow = (now == this.good) ? Math.min(this.inARow, Integer.MAX_VALUE - 1) + 1 : 1;
		this.good = now;
		return this.inARow >= (now ? rules.successes() : rules.failures());
	}

	/** Returns whether the check has to be started; only the first call returns true. */
	boolean start() {
		boolean first = !this.started;
		this.started = true;
		return first;
	}

	/** Returns the number of a new report of the application. */
	long newReport() {
		return ++this.reports;
	}

	boolean isLatestReport(long number) {
		return this.reports == number;
	}

	/** Counts a result that says more about this member than about the service. */
	int countVoidResult() {
		return ++this.voidResults;
	}

}
