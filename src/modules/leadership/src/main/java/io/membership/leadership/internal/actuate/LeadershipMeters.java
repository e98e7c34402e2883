package io.membership.leadership.internal.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

import io.membership.leadership.internal.consensus.ConsensusEngine;
import io.membership.leadership.internal.session.Candidacies;
import io.membership.leadership.internal.voter.StandaloneVoter;
import io.membership.leadership.internal.voter.VoterRunner;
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

	private final StandaloneVoter standalone;

	private final ConsensusEngine engine;

	private final Tags tags;

	public LeadershipMeters(Candidacies candidacies, Optional<VoterRunner> voter, StandaloneVoter standalone,
			ConsensusEngine engine, Tags tags) {
		this.candidacies = candidacies;
		this.voter = voter;
		this.standalone = standalone;
		this.engine = engine;
		this.tags = tags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		MeterRegistrar meters = new MeterRegistrar(registry, this.tags);
		meters.gauge(LeadershipMeterDefinitions.ROLES_HELD, Tags.empty(), this.candidacies,
				(now) -> (double) now.tokensByRole().values().stream().filter(OptionalLong::isPresent).count());
		meters.counter(LeadershipMeterDefinitions.ROLES_LOST, Tags.empty(), this.candidacies,
				Candidacies::lostRoleCount);
		// on every member, so that an alert can fire when no voter is left to report it
		meters.gauge(LeadershipMeterDefinitions.VOTER_LEADING, Tags.empty(), this.standalone,
				(now) -> grantsRoles() ? 1 : 0);
		if (this.engine.certificateExpiry().isPresent()) {
			meters.gauge(LeadershipMeterDefinitions.CERTIFICATE_EXPIRY, Tags.empty(), this.engine,
					LeadershipMeters::secondsUntilExpiry);
		}
		this.voter.ifPresent((runner) -> {
			meters.gauge(LeadershipMeterDefinitions.VOTER_RUNNING, Tags.empty(), runner,
					(now) -> now.problem().isEmpty() ? 1 : 0);
			meters.gauge(LeadershipMeterDefinitions.VOTER_TERM, Tags.empty(), runner, (now) -> now.status().term());
			meters.gauge(LeadershipMeterDefinitions.VOTERS_EXPECTED, Tags.empty(), runner, VoterRunner::groupSize);
		});
	}

	private boolean grantsRoles() {
		return this.voter.map((runner) -> runner.status().leading()).orElseGet(this.standalone::isActive);
	}

	private static double secondsUntilExpiry(ConsensusEngine engine) {
		return engine.certificateExpiry()
			.map((expiry) -> (double) Duration.between(Instant.now(), expiry).toSeconds())
			.orElse(Double.NaN);
	}

}
