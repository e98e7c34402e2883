package io.membership.leadership.actuate;

import java.util.Optional;
import java.util.TreeMap;

import io.membership.leadership.session.Candidacies;
import io.membership.leadership.voter.VoterRunner;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports this member's roles and the state of its voter. Always {@code UP}, because a
 * restart helps neither a member without a role nor a voter without a majority. Never
 * blocks.
 */
public final class LeadershipHealthIndicator extends AbstractHealthIndicator implements AopInfrastructureBean {

	private final Candidacies candidacies;

	private final Optional<VoterRunner> voter;

	/**
	 * Creates the indicator.
	 * @param candidacies the roles of this member
	 * @param voter the voter of this member, if it has one
	 */
	public LeadershipHealthIndicator(Candidacies candidacies, Optional<VoterRunner> voter) {
		super("The leadership of the cluster member could not be read");
		this.candidacies = candidacies;
		this.voter = voter;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		TreeMap<String, Boolean> roles = new TreeMap<>();
		this.candidacies.roles().forEach((role, token) -> roles.put(role, token.isPresent()));
		builder.up().withDetail("roles", roles);
		this.voter.ifPresent(
				(runner) -> builder.withDetail("voter", runner.problem().isEmpty() ? "running" : runner.problem()));
	}

}
