package io.membership.internal.spi;

import java.net.InetSocketAddress;

import io.membership.gossip.SeedProvider;

/**
 * A {@link SeedProvider} whose members find each other only if each announces itself, as
 * with multicast DNS.
 */
public interface AnnouncingSeedProvider extends SeedProvider, AutoCloseable {

	/**
	 * Announces the local member until {@link #close()}. Startup waits for this method
	 * and fails if it throws an exception. May be called again after {@code close()}.
	 * @param name name of the local member
	 * @param advertised the address at which others reach it
	 */
	void announce(String name, InetSocketAddress advertised);

	/**
	 * Counts the failures that {@link #seeds()} does not throw, for monitoring.
	 * @return how often an announcement has failed
	 */
	default long backgroundFailures() {
		return 0;
	}

	/**
	 * Returns whether the member behind a seed has stopped announcing itself. Such a seed
	 * is worth a try, but its address may now belong to a stranger. Must not block.
	 * @param seed one of the latest result of {@link #seeds()}
	 * @return whether its announcement has expired
	 */
	default boolean isExpired(String seed) {
		return false;
	}

	/** Withdraws the announcement. Idempotent. */
	@Override
	void close();

}
