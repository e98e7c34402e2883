package io.membership.spring.internal.properties;

import java.time.Duration;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Failure detection.
 *
 * @param interval Time between probes; each probes one member. Lower it to detect
 * failures faster; a loaded network or machine then causes more false suspicions.
 * Suspicion timeouts are a multiple of it. Use the same value on all members.
 * @param timeout How long a probe relies on its direct ping before it tries other paths.
 * If it is too low, ordinary delays cause extra traffic; if it is too high, the other
 * paths have little time left to prevent a suspicion. Must be shorter than interval.
 * @param indirectChecks Number of other members that are asked to ping a member that does
 * not answer. Raise it to rule out a bad route between two members; each failed probe
 * then causes more traffic. 0 disables indirect probes.
 * @param tcpFallback Whether the member also pings over TCP when a direct ping by UDP is
 * not answered. It keeps members alive where UDP is blocked, and logs a warning. Set it
 * to false if only working UDP should count.
 * @param tcpFallbackDisabledFor Comma-separated list of names of members that are never
 * pinged over TCP, for example because a firewall blocks TCP to them.
 * @param awarenessMaxMultiplier Limit for slowing down while this member is itself slow:
 * the probe interval is multiplied by its health score plus 1, and the score stays below
 * this limit. Raise it on overloaded hosts to avoid false suspicions; such a member then
 * detects failures more slowly. 1 disables the slowdown.
 * @param exitWatch Whether to use socket-based failure detection, which detects a process
 * exit from the way the peer's host ends two idle connections (except on Windows or
 * behind a proxy). Set it to false to save these connections; failures then take seconds
 * to detect.
 */
public record ProbeProperties(@Nullable Duration interval, @Nullable Duration timeout, @Nullable Integer indirectChecks,
		@DefaultValue("true") boolean tcpFallback, @DefaultValue Set<String> tcpFallbackDisabledFor,
		@DefaultValue("8") int awarenessMaxMultiplier, @DefaultValue("true") boolean exitWatch) {

}
