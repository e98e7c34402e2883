package io.membership.spring.autoconfigure.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Conditions under which this member sees enough of its cluster to act for it.
 *
 * @param size Number of members that must be reachable, including this one; 0 uses the
 * share. Set it to more than half of the members where their number is fixed, so that a
 * small part of a split cluster never has a quorum, even after restarts.
 * @param share Percentage of the expected members; more than this must be reachable. With
 * 50, the half with the oldest member wins a tie. Lower it to keep working after more
 * failures; below 50, both parts of a split cluster can have a quorum. Raise it to stop
 * work earlier. With 0, a single member is enough.
 * @param grace Time after the first member has stopped answering for which a missing
 * quorum does not count as lost. The jobs of a member that stops responding move after
 * the same time. Raise it if short interruptions should not stop any work; failovers then
 * take longer.
 * @param window Time after which the half of a cluster that has lost a tie takes over. A
 * smaller side waits for as long as the failed members are listed, and at least this
 * long. Raise it if the network can be split for longer.
 * @param readiness Whether to add the health component membershipQuorum, for the
 * readiness group. Never add it to the liveness group, because a restart does not bring
 * other members back.
 * @since 0.1.0
 */
public record QuorumProperties(@DefaultValue("0") int size, @DefaultValue("50") int share,
		@DefaultValue("10s") Duration grace, @DefaultValue("1h") Duration window,
		@DefaultValue("false") boolean readiness) {

}
