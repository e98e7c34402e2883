package io.membership.leadership.internal.actuate;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;

import io.membership.leadership.internal.consensus.ConsensusVoter;
import io.membership.leadership.internal.session.Candidacies;
import io.membership.leadership.internal.voter.VoterRunner;
import io.membership.spring.internal.metrics.MeterDefinition;
import io.membership.spring.internal.metrics.MeterRegistrar;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/** Binds the meters of roles and of the voter. */
public final class LeadershipMeters implements MeterBinder, AopInfrastructureBean {

	/** Prefix of the names of all meters. */
	public static final String PREFIX = "membership.leadership.";

	private final Candidacies candidacies;

	private final Optional<VoterRunner> voter;

	private final Tags tags;

	public LeadershipMeters(Candidacies candidacies, Optional<VoterRunner> voter, Tags tags) {
		this.candidacies = candidacies;
		this.voter = voter;
		this.tags = tags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		MeterRegistrar meters = new MeterRegistrar(registry, this.tags);
		meters.gauge(LeadershipMeterDefinitions.ROLES_HELD, Tags.empty(), this.candidacies,
				(now) -> (double) now.tokensByRole().values().stream().filter(OptionalLong::isPresent).count());
		meters.counter(LeadershipMeterDefinitions.ROLES_LOST, Tags.empty(), this.candidacies,
				Candidacies::lostRoleCount);
		this.voter.ifPresent((runner) -> {
			registerVoterGauge(meters, runner, LeadershipMeterDefinitions.VOTER_RUNNING,
					(status) -> runner.problem().isEmpty() ? 1 : 0);
			registerVoterGauge(meters, runner, LeadershipMeterDefinitions.VOTER_LEADING,
					(status) -> status.leading() ? 1 : 0);
			registerVoterGauge(meters, runner, LeadershipMeterDefinitions.VOTER_TERM, ConsensusVoter.Status::term);
			meters.gauge(LeadershipMeterDefinitions.VOTERS_EXPECTED, Tags.empty(), runner, VoterRunner::groupSize);
		});
	}

	private static void registerVoterGauge(MeterRegistrar meters, VoterRunner runner, MeterDefinition meter,
			ToDoubleFunction<ConsensusVoter.Status> value) {
		meters.gauge(meter, Tags.empty(), runner, (now) -> value.applyAsDouble(now.status()));
	}

}
