package io.membership.remedies.observation;

import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.Internal;
import io.membership.remedies.Remedy;
import io.membership.remedies.RemedyStep;
import io.membership.spring.observation.ObservedTask;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;

/** Records remediation steps in an {@link ObservationRegistry}. */
@Internal
public final class MicrometerRemedyObserver implements RemedyObserver, AopInfrastructureBean {

	private static final RemedyObservationConvention DEFAULT = new DefaultRemedyObservationConvention();

	private final ObservationRegistry registry;

	private final @Nullable RemedyObservationConvention convention;

	private final @Nullable String cluster;

	/**
	 * Creates the observer.
	 * @param registry receives the observations
	 * @param convention the convention to use; {@code null} for the default
	 * @param cluster value of the key {@code cluster}; {@code null} for none
	 */
	public MicrometerRemedyObserver(ObservationRegistry registry, @Nullable RemedyObservationConvention convention,
			@Nullable String cluster) {
		this.registry = registry;
		this.convention = convention;
		this.cluster = cluster;
	}

	@Override
	public Remedy observe(Remedy remedy) {
		return new Observed(remedy);
	}

	private CompletionStage<?> step(Remedy remedy, RemedyStep step, ClusterMember member,
			Supplier<CompletionStage<?>> call) {
		Observation observation = RemedyObservation.STEP.start(this.convention, DEFAULT,
				() -> new RemedyObservationContext(remedy.name(), step, member, this.cluster), this.registry);
		return ObservedTask.run(observation, call, (stage) -> stage);
	}

	private final class Observed implements Remedy {

		private final Remedy remedy;

		private Observed(Remedy remedy) {
			this.remedy = remedy;
		}

		@Override
		public String name() {
			return this.remedy.name();
		}

		@Override
		public Set<RemedyStep> steps() {
			return this.remedy.steps();
		}

		@Override
		public boolean supports(ClusterMember member) {
			return this.remedy.supports(member);
		}

		@Override
		public CompletionStage<?> isolate(ClusterMember member) {
			return step(this.remedy, RemedyStep.ISOLATE, member, () -> this.remedy.isolate(member));
		}

		@Override
		public CompletionStage<?> recover(ClusterMember member) {
			return step(this.remedy, RemedyStep.RECOVER, member, () -> this.remedy.recover(member));
		}

		@Override
		public CompletionStage<?> undo(ClusterMember member) {
			return step(this.remedy, RemedyStep.UNDO, member, () -> this.remedy.undo(member));
		}

		@Override
		public void appliedLocally(boolean remediated) {
			this.remedy.appliedLocally(remediated);
		}

	}

}
