package io.membership.internal.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** Resolves host names. Thread-safe; all calls block. */
@FunctionalInterface
public interface HostResolver {

	/**
	 * Returns all addresses of a host. The result may come from a cache.
	 * @throws UnknownHostException if the name does not exist, or the lookup has failed
	 */
	InetAddress[] resolve(String host) throws IOException;

	/**
	 * Returns the addresses that a host has now.
	 * @throws UnknownHostException if the name does not exist, as far as this resolver
	 * can tell
	 * @throws IOException if the lookup got no answer; the message names the cause
	 */
	default InetAddress[] resolveFresh(String host) throws IOException {
		return resolve(host);
	}

	/**
	 * Returns the addresses that a name server has for a host now, without any cache or
	 * hosts file; none if it fails, or cannot be asked directly.
	 */
	default List<InetAddress> askNameServer(String host) {
		return List.of();
	}

}
