package io.membership.leadership.actuate;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;

import io.membership.leadership.consensus.ConsensusVoter;
import io.membership.leadership.session.Candidacies;
import io.membership.leadership.voter.VoterRunner;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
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

	/**
	 * Creates the binder.
	 * @param candidacies the roles of this member
	 * @param voter the voter of this member, if it has one
	 * @param tags tags of all meters
	 */
	public LeadershipMeters(Candidacies candidacies, Optional<VoterRunner> voter, Tags tags) {
		this.candidacies = candidacies;
		this.voter = voter;
		this.tags = tags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Gauge
			.builder(PREFIX + "roles", this.candidacies,
					(now) -> now.roles().values().stream().filter(OptionalLong::isPresent).count())
			.tags(this.tags)
			.description("Roles that this member leads.")
			.register(registry);
		FunctionCounter.builder(PREFIX + "lost", this.candidacies, Candidacies::lost)
			.tags(this.tags)
			.description("Roles that this member has lost because no leader of the voters renewed its lease.")
			.register(registry);
		this.voter.ifPresent((runner) -> {
			gauge(registry, runner, "voter.running", "1 while the voter of this member is in the group, otherwise 0.",
					(status) -> runner.isSeated() ? 1 : 0);
			gauge(registry, runner, "voter.leading", "1 while the voter of this member leads the voters, otherwise 0.",
					(status) -> status.leading() ? 1 : 0);
			gauge(registry, runner, "voter.term",
					"Number of the latest election, which rises with each one. Frequent elections indicate a fault.",
					ConsensusVoter.Status::term);
			Gauge.builder(PREFIX + "voter.expected", runner, VoterRunner::expected)
				.tags(this.tags)
				.description("Number of voters that the group should have.")
				.register(registry);
		});
	}

	private void gauge(MeterRegistry registry, VoterRunner runner, String name, String description,
			ToDoubleFunction<ConsensusVoter.Status> value) {
		Gauge
			.builder(PREFIX + name, runner,
					(now) -> now.voter().map(ConsensusVoter::status).map(value::applyAsDouble).orElse(0.0))
			.tags(this.tags)
			.description(description)
			.register(registry);
	}

}
