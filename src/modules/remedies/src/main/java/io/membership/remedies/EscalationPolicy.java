package io.membership.remedies;

import java.time.Duration;
import java.util.List;
import java.util.Set;

import io.membership.remedies.RemediationState.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step for a member. An unhealthy member is isolated with each remedy in
 * turn, then recovered with exponential back-off, and finally given up. When it is
 * healthy again, the remedies are undone in reverse order, each retried until it
 * succeeds. Stateless.
 */
final class EscalationPolicy {

	/**
	 * The next step of a remediation.
	 *
	 * @param target the member
	 * @param phase the phase that the remediation enters
	 * @param step the step to take; {@code null} for none
	 * @param remedy the remedy to take it with; {@code null} for none
	 * @param before the state before the step
	 */
	record Plan(UnhealthyMember target, Phase phase, @Nullable RemedyStep step, @Nullable RegisteredRemedy remedy,
			RemediationState before) {

		/** Returns whether the plan restores a member that is healthy again. */
		boolean undoes() {
			return !this.target.isUnhealthy();
		}

		/** Returns a human-readable reason for the step. */
		String reason() {
			return undoes() ? "it is healthy again" : this.target.problem();
		}

	}

	private final RemedyConfig config;

	private final List<RegisteredRemedy> remedies;

	EscalationPolicy(RemedyConfig config, List<RegisteredRemedy> remedies) {
		this.config = config;
		this.remedies = remedies;
	}

	/**
	 * Returns the step that is due.
	 * @param target the member
	 * @param shared the member's replicated remediation state
	 * @param changed when that state last changed
	 * @param supporting names of the remedies that support the member
	 * @param now the time
	 * @return the plan; {@code null} if nothing is due
	 */
	@Nullable Plan due(UnhealthyMember target, RemediationState shared, long changed, Set<String> supporting, long now) {
		if (shared.phase() == Phase.ACTING) {
			return has(now - changed, this.config.longestStep()) ? new Plan(target, Phase.WAITING, null, null, shared)
					: null;
		}
		if (!target.isUnhealthy()) {
			boolean backingOff = shared.undos() > 0 && !has(now - changed, this.config.backOff(shared.undos()));
			return (shared.phase() != Phase.OVER && !backingOff && has(now - target.since(), this.config.undoAfter()))
					? undo(target, shared) : null;
		}
		if (shared.phase() == Phase.GIVEN_UP) {
			return null;
		}
		boolean reset = shared.phase() == Phase.OVER
				&& has(target.since() - changed, this.config.brakes().maxBackOff());
		RemediationState state = reset ? shared.withoutAttempts() : shared;
		List<RegisteredRemedy> candidates = this.remedies.stream()
			.filter((each) -> supporting.contains(each.name()))
			.toList();
		return candidates.isEmpty() ? null : escalate(target, state, now - changed, candidates, now - target.since());
	}

	private @Nullable Plan escalate(UnhealthyMember target, RemediationState state, long waited,
			List<RegisteredRemedy> candidates, long unhealthy) {
		for (RegisteredRemedy each : candidates) {
			if (each.has(RemedyStep.ISOLATE) && !state.used().contains(each.name())) {
				return has(unhealthy, this.config.isolateAfter())
						? new Plan(target, Phase.ACTING, RemedyStep.ISOLATE, each, state) : null;
			}
		}
		List<RegisteredRemedy> recovering = candidates.stream().filter((each) -> each.has(RemedyStep.RECOVER)).toList();
		boolean first = state.attempts() == 0 && !recovering.isEmpty();
		if (!has(unhealthy, this.config.recoverAfter())
				|| (!first && !has(waited, this.config.backOff(state.attempts())))) {
			return null;
		}
		if (recovering.isEmpty() || state.attempts() >= this.config.attempts()) {
			return new Plan(target, Phase.GIVEN_UP, null, null, state);
		}
		return new Plan(target, Phase.ACTING, RemedyStep.RECOVER, recovering.get(state.attempts() % recovering.size()),
				state);
	}

	private Plan undo(UnhealthyMember target, RemediationState state) {
		for (int i = state.used().size() - 1; i >= 0; i--) {
			String name = state.used().get(i);
			for (RegisteredRemedy each : this.remedies) {
				if (each.name().equals(name) && each.has(RemedyStep.UNDO)) {
					return new Plan(target, Phase.ACTING, RemedyStep.UNDO, each, state);
				}
			}
		}
		return new Plan(target, Phase.OVER, null, null, state);
	}

	private static boolean has(long elapsed, Duration needed) {
		return elapsed >= needed.toNanos();
	}

}
