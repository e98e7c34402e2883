package io.membership.jobs.internal.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Conditions under which this member runs jobs and owns keys.
 *
 * @param size Number of members that must be reachable, including this one. With 1, each
 * side of a network partition runs every job. Set it to a majority of a fixed number of
 * members, so that at most one side does.
 * @param grace Time that a member waits before it takes over the jobs of a member that
 * has stopped responding, and before it gives up its quorum. Raise it to ride out longer
 * interruptions; failovers then take longer.
 * @param readiness Whether to add the health component membershipQuorum, for the
 * readiness group. Never add it to the liveness group, because a restart does not bring
 * other members back.
 */
@ConfigurationProperties("membership.quorum")
public record QuorumProperties(@DefaultValue("1") int size, @DefaultValue("10s") Duration grace,
		@DefaultValue("false") boolean readiness) {

}
