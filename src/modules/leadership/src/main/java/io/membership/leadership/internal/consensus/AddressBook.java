package io.membership.leadership.internal.consensus;

import java.net.InetSocketAddress;

import org.jspecify.annotations.Nullable;

/**
 * Resolves the addresses of voters. Thread-safe.
 */
@FunctionalInterface
public interface AddressBook {

	/**
	 * Returns the address of a voter.
	 * @param voter id of the voter
	 * @return its current address, or {@code null} if it is unknown
	 */
	@Nullable InetSocketAddress find(String voter);

}
