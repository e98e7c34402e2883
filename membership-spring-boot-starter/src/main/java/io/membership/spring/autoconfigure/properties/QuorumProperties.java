package io.membership.spring.autoconfigure.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Conditions under which this member sees enough of its cluster to act for it.
 *
 * @param size Number of members that must be reachable, including this one; 0 uses the
 * share. Set it to more than half of the members where their number is fixed, so that a
 * small part of a split cluster never has a quorum, even after restarts.
 * @param share Percentage of the members that have not left; more than this must be
 * reachable. Failed members count, too. Lower it to keep working after more failures;
 * below 50, both parts of a split cluster can have a quorum. Raise it to stop work
 * earlier. With 0, a single member is enough.
 * @param grace Time for which a quorum must be missing before it counts as lost. Raise it
 * if short interruptions should not stop any work; both parts of a split cluster then act
 * for longer.
 * @param window Minimum time for which a failed member counts as missing. It keeps
 * counting for as long as it is listed. Raise it if the network can be split for longer;
 * lower it where many members crash and come back under new names.
 * @param readiness Whether to add the health component membershipQuorum, for the
 * readiness group. Never add it to the liveness group, because a restart does not bring
 * other members back.
 * @since 0.1.0
 */
public record QuorumProperties(@DefaultValue("0") int size, @DefaultValue("50") int share,
		@DefaultValue("10s") Duration grace, @DefaultValue("1h") Duration window,
		@DefaultValue("false") boolean readiness) {

}
