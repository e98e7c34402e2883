package io.membership.gossip;

import java.time.Duration;
import java.util.Set;

/**
 * Failure detection (SWIM, with the local health of Lifeguard).
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface ProbeConfig {

	/**
	 * Time between probes; each probes one member. Lower it to detect failures faster; a
	 * loaded network or machine then causes more false suspicions. Suspicion timeouts are
	 * a multiple of it. Use the same value on all members.
	 */
	Duration interval();

	/**
	 * How long a probe relies on its direct ping before it tries other paths. If it is
	 * too low, ordinary delays cause extra traffic; if it is too high, the other paths
	 * have little time left to prevent a suspicion. Must be shorter than
	 * {@link #interval()}.
	 */
	Duration timeout();

	/**
	 * Number of other members that are asked to ping a member that does not answer. Raise
	 * it to rule out a bad route between two members; each failed probe then causes more
	 * traffic. 0 disables indirect probes.
	 */
	int indirectChecks();

	/**
	 * Whether the member also pings over TCP when a direct ping by UDP is not answered.
	 * It keeps members alive where UDP is blocked, and logs a warning. Set it to false if
	 * only working UDP should count.
	 */
	boolean tcpFallback();

	/**
	 * Names of members that are never pinged over TCP, for example because a firewall
	 * blocks TCP to them.
	 */
	Set<String> tcpFallbackDisabledFor();

	/**
	 * Limit for slowing down while this member is itself slow: the probe interval is
	 * multiplied by its health score plus 1, and the score stays below this limit. Raise
	 * it on overloaded hosts to avoid false suspicions; such a member then detects
	 * failures more slowly. 1 disables the slowdown.
	 */
	int awarenessMaxMultiplier();

	/**
	 * Whether to use socket-based failure detection, which detects a process exit from
	 * the way the peer's host ends two idle connections (except on Windows or behind a
	 * proxy). Set it to false to save these connections; this member then neither watches
	 * others nor is watched, so its own exit takes seconds to detect.
	 */
	boolean exitWatch();

	/** Returns a copy with another {@link #interval()}. */
	ProbeConfig withInterval(Duration value);

	/** Returns a copy with another {@link #timeout()}. */
	ProbeConfig withTimeout(Duration value);

	/** Returns a copy with another {@link #indirectChecks()}. */
	ProbeConfig withIndirectChecks(int value);

	/** Returns a copy with another {@link #tcpFallback()}. */
	ProbeConfig withTcpFallback(boolean value);

	/** Returns a copy with another {@link #tcpFallbackDisabledFor()}. */
	ProbeConfig withTcpFallbackDisabledFor(Set<String> value);

	/** Returns a copy with another {@link #awarenessMaxMultiplier()}. */
	ProbeConfig withAwarenessMaxMultiplier(int value);

	/** Returns a copy with another {@link #exitWatch()}. */
	ProbeConfig withExitWatch(boolean value);

}
