package io.membership.leadership.internal.actuate;

import java.util.Optional;
import java.util.TreeMap;

import io.membership.leadership.internal.session.Candidacies;
import io.membership.leadership.internal.voter.LeaderMonitor;
import io.membership.leadership.internal.voter.VoterRunner;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports this member's roles and the state of its voter. {@code UNKNOWN} while no
 * leading voter answers or the local voter is not running, and never {@code DOWN},
 * because a restart helps neither a member without a role nor a voter without a majority.
 * Never blocks.
 */
public final class LeadershipHealthIndicator extends AbstractHealthIndicator implements AopInfrastructureBean {

	private final Candidacies candidacies;

	private final Optional<VoterRunner> voter;

	private final LeaderMonitor monitor;

	public LeadershipHealthIndicator(Candidacies candidacies, Optional<VoterRunner> voter, LeaderMonitor monitor) {
		super("The leadership of the cluster member could not be read");
		this.candidacies = candidacies;
		this.voter = voter;
		this.monitor = monitor;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		TreeMap<String, Boolean> roles = new TreeMap<>();
		this.candidacies.tokensByRole().forEach((role, token) -> roles.put(role, token.isPresent()));
		builder.up().withDetail("roles", roles);
		String problem = this.monitor.problem();
		if (this.monitor.isStandalone()) {
			builder.withDetail("standalone", true);
		}
		else if (!problem.isEmpty()) {
			builder.unknown().withDetail("problem", problem);
		}
		this.voter.filter((runner) -> !runner.problem().isEmpty()).ifPresent((runner) -> builder.unknown());
		this.voter.ifPresent(
				(runner) -> builder.withDetail("voter", runner.problem().isEmpty() ? "running" : runner.problem()));
	}

}
