package io.membership.jobs.internal.actuate;

import java.util.List;

import io.membership.jobs.Quorum;
import io.membership.jobs.internal.guard.GuardPostProcessor;
import io.membership.jobs.internal.guard.GuardedJob;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.spring.internal.spi.MeterRegistrar;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/** Binds the meters of the quorum, and of each job that has guarded methods. */
public final class JobMeters implements MeterBinder, AopInfrastructureBean {

	/**
	 * Has a prefix because Prometheus reserves the label {@code job}, and monitoring
	 * setups often add their own {@code name} label.
	 */
	private static final String JOB_TAG = "membership.job";

	private static final MeterDefinition QUORUM = MeterDefinition.gauge("membership.quorum", null,
			"1 if this member has a quorum, 0 if it has lost it or has had none since its start.");

	private static final MeterDefinition OWNER = MeterDefinition
		.gauge("membership.job.owner", null, "1 if this member owns the job, otherwise 0.")
		.withTag(JOB_TAG);

	private static final MeterDefinition RUNS = MeterDefinition.counter("membership.job.runs", null,
			"Executions of the job's methods: started on time, started late, skipped by all members, or interrupted.")
		.withTag(JOB_TAG)
		.withTag("outcome", GuardedJob.Outcome.class);

	/** The reference documentation is generated from this list. */
	public static final List<MeterDefinition> DEFINITIONS = List.of(QUORUM, OWNER, RUNS);

	private final Quorum quorum;

	private final GuardPostProcessor guard;

	private final Tags commonTags;

	public JobMeters(Quorum quorum, GuardPostProcessor guard, Tags commonTags) {
		this.quorum = quorum;
		this.guard = guard;
		this.commonTags = commonTags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		new MeterRegistrar(registry, this.commonTags).gauge(QUORUM, Tags.empty(), this.quorum,
				(source) -> source.isPresent() ? 1 : 0);
		this.guard.addJobObserver(
				(job) -> bindJobMeters(new MeterRegistrar(registry, this.commonTags.and(JOB_TAG, job.name())), job));
	}

	private static void bindJobMeters(MeterRegistrar registry, GuardedJob job) {
		registry.gauge(OWNER, Tags.empty(), job, (source) -> source.isOwnedLocally() ? 1 : 0);
		for (GuardedJob.Outcome outcome : GuardedJob.Outcome.values()) {
			registry.counter(RUNS, MeterRegistrar.tag("outcome", outcome), job, (source) -> source.runCount(outcome));
		}
	}

}
