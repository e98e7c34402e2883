package io.membership.spring.metrics;

import java.util.List;

import io.membership.spring.guard.GuardPostProcessor;
import io.membership.spring.guard.GuardedJob;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Binds the meters of {@link ClusterMeter} for each job and role that has guarded
 * methods.
 */
public final class JobMeters implements MeterBinder, AopInfrastructureBean {

	private final List<GuardPostProcessor> guards;

	private final Tags commonTags;

	/**
	 * Creates the binder.
	 * @param guards have the jobs
	 * @param commonTags tags of every meter
	 */
	public JobMeters(List<GuardPostProcessor> guards, Tags commonTags) {
		this.guards = guards;
		this.commonTags = commonTags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.guards.forEach((guard) -> guard.observe((job) -> {

			bind(new MeterRegistrar(registry, this.commonTags.and("name", job.lease().name())), job);
		}));
	}

	private static void bind(MeterRegistrar registry, GuardedJob job) {
		registry.gauge(ClusterMeter.JOB_OWNER, Tags.empty(), job, (source) -> source.lease().isHeld() ? 1 : 0);
		for (GuardedJob.Outcome outcome : GuardedJob.Outcome.values()) {
			registry.counter(ClusterMeter.JOB_RUNS, Tags.of("outcome", MeterTag.valueOf(outcome)), job,
					(source) -> source.count(outcome));
		}
	}

}
