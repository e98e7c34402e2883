package io.membership.gossip;

import java.time.Duration;

/**
 * Exchange of the full state with a random member, which repairs what gossip missed.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface PushPullConfig {

	/**
	 * Time between exchanges of the full state. It grows with the cluster: above 32
	 * members, each doubling adds one interval. Lower it to converge faster after packet
	 * loss; each exchange transfers the state of all members over TCP. Zero disables
	 * periodic exchanges.
	 */
	Duration interval();

	/**
	 * How long an exchange waits for the state that a {@link UserDelegate} provides
	 * before it sends the previous one. Raise it if the state takes longer to collect. A
	 * join waits for at least {@link TransportConfig#tcpTimeout()}, and a joining member
	 * is then refused instead.
	 */
	Duration userStateTimeout();

	/** Returns a copy with another {@link #interval()}. */
	PushPullConfig withInterval(Duration value);

	/** Returns a copy with another {@link #userStateTimeout()}. */
	PushPullConfig withUserStateTimeout(Duration value);

}
