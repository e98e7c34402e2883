package io.membership.remedies;

import java.time.Duration;
import java.util.function.Predicate;

import io.membership.remedies.EscalationPolicy.Plan;
import io.membership.remedies.RemediationState.Phase;
import io.membership.remedies.RemedyEvent.Kind;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Runs steps one at a time. Each step is announced to all members before it starts, so
 * that a successor does not repeat it. If the local member crashes after the
 * announcement, the step may never run: execution is at most once. Only an undo is
 * retried until it succeeds. Confined to the event loop.
 */
final class StepRunner {

	/** Maximum time to wait for an announcement to be disseminated. */
	private static final Duration DISSEMINATION_TIMEOUT = Duration.ofSeconds(10);

	private final String self;

	private final NodeRuntime runtime;

	private final RemedyConfig config;

	private final RemediationLog log;

	private final Reporter reporter;

	private final Predicate<Plan> stillDue;

	/** The step being announced or run. */
	private @Nullable RemediationState current;

	/**
	 * Creates a runner.
	 * @param self the name of the local member
	 * @param runtime the event loop
	 * @param config the settings
	 * @param log where to announce steps
	 * @param reporter reports each step
	 * @param stillDue checked immediately before an announced step runs
	 */
	StepRunner(String self, NodeRuntime runtime, RemedyConfig config, RemediationLog log, Reporter reporter,
			Predicate<Plan> stillDue) {
		this.self = self;
		this.runtime = runtime;
		this.config = config;
		this.log = log;
		this.reporter = reporter;
		this.stillDue = stillDue;
	}

	boolean isActing() {
		return this.current != null;
	}

	void take(Plan plan) {
		String member = plan.target().name();
		RemediationState before = plan.before();
		RemedyStep step = plan.step();
		RegisteredRemedy remedy = plan.remedy();
		if (step != null && remedy != null) {
			begin(plan, step, remedy);
		}
		else if (plan.phase() == Phase.WAITING) {
			put(member, before.in(Phase.WAITING));
			failed(member, before, "the outcome of the step run by " + before.actor() + " is unknown"
					+ ((before.step() == RemedyStep.UNDO) ? "" : "; it is not repeated"));
		}
		else if (plan.phase() == Phase.GIVEN_UP) {
			put(member, before.in(Phase.GIVEN_UP));
			this.reporter.report(this.config.dryRun() ? Kind.PLANNED : Kind.GIVEN_UP, member, null, "",
					"giving up after " + before.attempts() + " attempts: " + plan.reason());
		}
		else {
			put(member, before.end());
			if (!this.config.dryRun()) {
				this.reporter.report(Kind.UNDONE, member, null, "", plan.reason());
			}
		}
	}

	private void begin(Plan plan, RemedyStep step, RegisteredRemedy remedy) {
		String member = plan.target().name();
		RemediationState begun = plan.before().begin(step, remedy.name(), this.self);
		if (this.config.dryRun()) {
			put(member, begun.done());
			this.reporter.report(Kind.PLANNED, member, step, remedy.name(), plan.reason());
			return;
		}
		this.current = begun;
		Runnable announced = new Runnable() {

			private boolean done;

			@Override
			public void run() {
				if (!this.done) {
					this.done = true;
					announced(plan, begun, step, remedy);
				}
			}

		};
		this.log.update(member, begun, () -> this.runtime.execute(announced));
		this.runtime.schedule(DISSEMINATION_TIMEOUT.toNanos(), announced);
	}

	private void announced(Plan plan, RemediationState begun, RemedyStep step, RegisteredRemedy remedy) {
		String member = plan.target().name();
		if (!isShared(member, begun)) {
			// Another member announced a step concurrently
			this.current = null;
		}
		else if (!this.stillDue.test(plan)) {
			put(member, plan.before());
			this.current = null;
		}
		else {
			this.reporter.report(Kind.STARTED, member, step, remedy.name(), plan.reason());
			StepCall.start(this.runtime, this.config, remedy, step, plan.target().member(),
					(problem) -> ended(member, begun, problem));
		}
	}

	private void ended(String member, RemediationState begun, @Nullable String problem) {
		this.current = null;
		if (isShared(member, begun)) {
			put(member, (problem != null) ? begun.in(Phase.WAITING) : begun.done());
		}
		if (problem != null) {
			failed(member, begun, problem);
		}
		else {
			this.reporter.report(Kind.DONE, member, begun.step(), begun.remedy(), "");
		}
	}

	/**
	 * Reports a failed step, and alerts the operator if a healthy member remains
	 * isolated.
	 */
	private void failed(String member, RemediationState failed, String problem) {
		this.reporter.report(Kind.FAILED, member, failed.step(), failed.remedy(), problem);
		if (failed.undos() == this.config.attempts()) {
			this.reporter.report(Kind.GIVEN_UP, member, RemedyStep.UNDO, failed.remedy(),
					"it is healthy but still isolated after " + failed.undos() + " undo attempts; retrying");
		}
	}

	private boolean isShared(String member, RemediationState state) {
		StoreEntry entry = this.log.state(member);
		return entry != null && entry.value() == state;
	}

	private void put(String member, RemediationState state) {
		this.log.update(member, state, null);
	}

}
