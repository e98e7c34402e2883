package io.membership.jobs.internal.actuate;

import io.membership.jobs.Quorum;
import io.membership.jobs.QuorumState;
import io.membership.jobs.QuorumStatus;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * Takes the application out of service while the local member has no quorum. For the
 * readiness group only: a restart does not bring other members back.
 */
public final class QuorumHealthIndicator extends AbstractHealthIndicator implements AopInfrastructureBean {

	private final Quorum quorum;

	public QuorumHealthIndicator(Quorum quorum) {
		super("The quorum of the cluster member could not be read");
		this.quorum = quorum;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		QuorumStatus status = this.quorum.status();
		builder.status((status.state() == QuorumState.PRESENT) ? Status.UP : Status.OUT_OF_SERVICE);
		builder.withDetail("state", status.state())
			.withDetail("answering", status.answering())
			.withDetail("required", status.required());
	}

}
