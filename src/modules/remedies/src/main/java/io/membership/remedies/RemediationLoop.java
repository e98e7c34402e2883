package io.membership.remedies;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.membership.Membership;
import io.membership.channel.StateChannel;
import io.membership.coordination.Quorum;
import io.membership.remedies.EscalationPolicy.Plan;
import io.membership.remedies.RemediationState.Phase;
import io.membership.remedies.RemedyEvent.Kind;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Checks the cluster once per second and, on the acting member, runs the steps that are
 * due. An instance serves one run of the member. Confined to the event loop, except for
 * {@link #status()}.
 */
final class RemediationLoop {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	/** A limit is reported again only after it has been inactive for this long. */
	private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

	private final Membership membership;

	private final NodeRuntime runtime;

	/** The start of this run, in epoch milliseconds. */
	private final long begin;

	private final RemedyConfig config;

	private final Supplier<Set<String>> critical;

	private final UnhealthyMembers unhealthyMembers = new UnhealthyMembers();

	private final RemediationStore store;

	private final RemediationLog log;

	private final Reporter reporter;

	private final EscalationPolicy policy;

	private final SupportCache support;

	private final SelfCheck selfCheck;

	private final RemediationLimiter limiter;

	private final StepRunner steps;

	private final LocalRemediation local;

	/** When each limit last held back a step, by name. */
	private final Map<String, Long> lastHeldBack = new HashMap<>();

	private volatile Set<String> criticalMembers = Set.of();

	private String actor = "";

	private volatile RemedyStatus status;

	RemediationLoop(Membership membership, Quorum quorum, RemedyConfig config, List<RegisteredRemedy> remedies,
			Supplier<Set<String>> critical, Consumer<RemedyEvent> listener) {
		this.membership = membership;
		this.runtime = membership.runtime();
		this.begin = this.runtime.wallClock().toEpochMilli();
		this.config = config;
		this.critical = critical;
		long now = this.runtime.nanoTime();
		this.store = new RemediationStore(this.runtime, membership.memory().share(MemoryBudget.Use.CHANNELS),
				this::changed);
		this.log = new RemediationLog(this.store);
		this.reporter = new Reporter(membership.name(), this.runtime, this.log, listener);
		this.policy = new EscalationPolicy(config, remedies);
		this.support = new SupportCache(this.runtime, remedies);
		this.selfCheck = new SelfCheck(membership.memberlist(), quorum, config, now);
		this.limiter = new RemediationLimiter(config, now);
		this.steps = new StepRunner(membership.name(), this.runtime, config, this.log, this.reporter, this::isStillDue);
		this.local = new LocalRemediation(this.runtime, config.dryRun() ? List.of() : remedies);
		this.status = RemedyStatus.unknown(config.dryRun());
	}

	/** Returns the state to replicate. */
	RemediationStore store() {
		return this.store;
	}

	/** Starts the periodic check. */
	void start(StateChannel channel) {
		this.store.channel(channel);
		check();
	}

	RemedyStatus status() {
		return this.status;
	}

	/** Pauses or resumes remediation in the whole cluster. */
	void order(Kind kind, String reason) {
		this.log.order(this.reporter.report(kind, "", null, "", reason));
		publish();
	}

	private boolean isPaused() {
		RemedyEvent order = this.log.order();
		return order != null && order.kind() == Kind.PAUSED;
	}

	private void changed(String key, StoreValue value) {
		if (value instanceof RemediationState state) {
			if (key.equals(RemediationStore.REMEDIATION + this.membership.name())) {
				this.local.changed(state);
			}
			if (state.phase() == (this.config.dryRun() ? Phase.WAITING : Phase.ACTING)
					&& state.step() != RemedyStep.UNDO) {
				this.limiter.spend();
			}
		}
	}

	private void check() {
		this.runtime.schedule(INTERVAL.toNanos(), this::check);
		long now = this.runtime.nanoTime();
		this.runtime.blocking().execute(() -> this.criticalMembers = this.critical.get());
		observe(now);
		String localProblem = this.selfCheck.check(now);
		this.log.announce(this.membership.name(), this.begin, localProblem == null);
		List<UnhealthyMember> all = this.unhealthyMembers.inOrder();
		this.support.retain(all.stream().map(UnhealthyMember::name).collect(Collectors.toSet()));
		this.actor = all.isEmpty() ? "" : actor();
		if (this.actor.equals(this.membership.name()) && !this.steps.isActing()) {
			act(all, localProblem, now);
		}
		publish();
	}

	private void observe(long now) {
		this.unhealthyMembers.check(this.membership.allMembers(), this.criticalMembers, this.log.remediated(),
				this.log.lost(), now);
		this.limiter.check(this.unhealthyMembers, now);
	}

	/**
	 * Selects the oldest healthy member that passes its self-check, because newer members
	 * do not know of failures that happened before they joined. If none passes, the
	 * oldest member is selected and reports why steps are held back.
	 */
	private String actor() {
		return this.log.actors()
			.stream()
			.filter((name) -> !this.unhealthyMembers.isUnhealthy(name))
			.findFirst()
			.orElse("");
	}

	private void act(List<UnhealthyMember> all, @Nullable String localProblem, long now) {
		List<Plan> due = new ArrayList<>();
		for (UnhealthyMember each : all) {
			Plan plan = due(each, now);
			if (plan != null) {
				due.add(plan);
			}
		}
		// Fewest attempts first, so that an unrecoverable member cannot starve others
		due.sort(Comparator.comparing(Plan::undoes).reversed().thenComparing((plan) -> plan.before().attempts()));
		for (Plan plan : due) {
			Hold hold = hold(plan, localProblem, now);
			if (hold == null) {
				this.steps.take(plan);
				return;
			}
			report(hold, plan, now);
		}
	}

	private @Nullable Plan due(UnhealthyMember target, long now) {
		StoreEntry shared = this.log.state(target.name());
		Set<String> supporting = target.isUnhealthy() ? this.support.of(target) : Set.of();
		return (shared != null) ? this.policy.due(target, shared.state(), shared.at(), supporting, now)
				: this.policy.due(target, RemediationState.NONE, target.since(), supporting, now);
	}

	private @Nullable Hold hold(Plan plan, @Nullable String localProblem, long now) {
		if (plan.phase() == Phase.WAITING) {
			return null;
		}
		if (isPaused()) {
			return new Hold("pause", "remedies are paused");
		}
		if (localProblem != null) {
			return new Hold("doubt", "the local member failed its self-check: " + localProblem);
		}
		return plan.undoes() ? null : this.limiter.hold(plan, this.log.remediations(), this.unhealthyMembers, now);
	}

	private void report(Hold hold, Plan plan, long now) {
		Long last = this.lastHeldBack.put(hold.brake(), now);
		if (last == null || now - last > QUIET_NANOS) {
			RegisteredRemedy remedy = plan.remedy();
			this.reporter.report(Kind.HELD_BACK, plan.target().name(), plan.step(),
					(remedy != null) ? remedy.name() : "", hold.reason());
		}
	}

	/** Rechecks the conditions, which may have changed while the step was announced. */
	private boolean isStillDue(Plan plan) {
		long now = this.runtime.nanoTime();
		observe(now);
		return !isPaused() && this.selfCheck.check(now) == null && (plan.undoes() || this.limiter.storm() == null)
				&& this.unhealthyMembers.isUnhealthy(plan.target().name()) == plan.target().isUnhealthy();
	}

	private void publish() {
		List<RemedyStatus.Remediation> remediations = new ArrayList<>();
		this.log.remediations().forEach((name, each) -> {
			RemediationState state = each.state();
			if (state.phase() != Phase.OVER) {
				remediations.add(new RemedyStatus.Remediation(name, this.unhealthyMembers.problem(name),
						state.phase().text(), state.attempts(), state.used()));
			}
		});
		this.status = new RemedyStatus(this.config.dryRun(), isPaused(), this.actor, this.unhealthyMembers.members(),
				this.unhealthyMembers.unhealthy(), this.config.brakes().allowed(this.unhealthyMembers.members()),
				remediations, this.log.history());
	}

}
