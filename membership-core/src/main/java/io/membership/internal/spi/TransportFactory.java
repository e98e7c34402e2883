package io.membership.internal.spi;

import java.io.IOException;

import io.membership.internal.runtime.HostResolver;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.runtime.dns.SystemDns;

/**
 * Creates bound transports, one for each member. Thread-safe.
 */
public interface TransportFactory {

	/**
	 * Binds TCP and, if packets use it, UDP to the same address and port.
	 * @param options the address to bind, and limits
	 * @return a bound transport, not started yet
	 * @throws IOException if the address or port cannot be bound; the message names both
	 */
	Transport bind(TransportOptions options) throws IOException;

	/**
	 * Returns the maximum size of the heap that the members of this factory share with
	 * the application.
	 * @return the size in bytes
	 */
	default long maxMemory() {
		return Runtime.getRuntime().maxMemory();
	}

	/**
	 * Returns the resolver for the seeds of a new member.
	 * @return the resolver of the network that the transports use
	 */
	default HostResolver newHostResolver() {
		return new SystemDns();
	}

	/**
	 * Returns whether the transports exist only in a simulation, where no host can reach
	 * them.
	 * @return whether the members need no key, whatever their addresses are
	 */
	default boolean isSimulated() {
		return false;
	}

}
