package io.membership.remedies;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;

import io.membership.remedies.EscalationPolicy.Plan;
import org.jspecify.annotations.Nullable;

/**
 * Limits how often and for how many members remedies run, so that they cannot turn a
 * fault into an outage. Every member counts the steps of all others, so the limits still
 * apply after a failover. Time is passed in by the caller.
 */
final class RemediationLimiter {

	private final RemedyConfig.Brakes config;

	private final long longestStep;

	private double tokens;

	private long refilled;

	private boolean stormy;

	private long storm;

	private int unhealthy;

	private int members;

	RemediationLimiter(RemedyConfig config, long now) {
		this.config = config.brakes();
		this.longestStep = config.longestStep().toNanos();
		this.tokens = 1;
		this.refilled = now;
	}

	/**
	 * Updates storm detection and refills the token bucket.
	 * @param unhealthyMembers the members
	 * @param now the time
	 */
	void check(UnhealthyMembers unhealthyMembers, long now) {
		this.unhealthy = unhealthyMembers.unhealthy();
		this.members = unhealthyMembers.members();
		if (tooMany()) {
			this.stormy = true;
			this.storm = now;
		}
		else if (this.stormy && now - this.storm >= this.config.stormDelay().toNanos()) {
			this.stormy = false;
		}
		double more = (double) (now - this.refilled) / this.config.refill().toNanos();
		this.tokens = Math.min(this.config.burst(), this.tokens + more);
		this.refilled = now;
	}

	/** Consumes a token. Called when any member starts a step. */
	void spend() {
		this.tokens = Math.max(0, this.tokens - 1);
	}

	private boolean tooMany() {
		return this.unhealthy > this.config.allowed(this.members);
	}

	/** Returns why all remediation is suspended, or {@code null} if it is not. */
	@Nullable Hold storm() {
		if (tooMany()) {
			return new Hold("max-unhealthy", this.unhealthy + " of " + this.members + " members are unhealthy, and "
					+ this.config.allowed(this.members) + " are allowed");
		}
		return this.stormy ? new Hold("storm-delay",
				"too many members were unhealthy less than " + text(this.config.stormDelay()) + " ago") : null;
	}

	/**
	 * Returns why a step must not be taken now.
	 * @param plan the step
	 * @param remediations the current remediations, by member name
	 * @param unhealthyMembers the members
	 * @param now the time
	 * @return the reason; {@code null} if nothing prevents it
	 */
	@Nullable Hold hold(Plan plan, Map<String, StoreEntry> remediations, UnhealthyMembers unhealthyMembers, long now) {
		Hold storm = storm();
		if (storm != null) {
			return storm;
		}
		long others = remediations.entrySet()
			.stream()
			.filter((each) -> !each.getKey().equals(plan.target().name())
					&& isBusy(each.getKey(), each.getValue(), unhealthyMembers, now))
			.count();
		if (others >= this.config.atOnce()) {
			return new Hold("at-once", "members being remediated: " + others + "; at most " + this.config.atOnce()
					+ " are allowed concurrently");
		}
		if (this.tokens < 1 && plan.step() != null) {
			return new Hold("burst",
					"the burst limit is reached; one more step is allowed every " + text(this.config.refill()));
		}
		return null;
	}

	/**
	 * Returns whether a remediation counts toward the concurrency limit. It stops
	 * counting when its step or back-off has expired, so that it cannot block others.
	 */
	private boolean isBusy(String name, StoreEntry entry, UnhealthyMembers unhealthyMembers, long now) {
		long elapsed = now - entry.at();
		return switch (entry.state().phase()) {
			case ACTING -> elapsed < this.longestStep;
			case WAITING -> unhealthyMembers.isUnhealthy(name) && elapsed < this.config.backOff().toNanos();
			case GIVEN_UP, OVER -> false;
		};
	}

	private static String text(Duration duration) {
		return duration.toString().substring(2).toLowerCase(Locale.ROOT);
	}

}
