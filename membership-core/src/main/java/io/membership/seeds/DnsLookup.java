package io.membership.seeds;

import java.io.IOException;
import java.util.List;

/** Queries a name server; all calls block. */
interface DnsLookup {

	/**
	 * A host that offers a service.
	 *
	 * @param host its name, without a dot at the end
	 * @param port the port
	 * @param priority lower values come first
	 */
	record Service(String host, int port, int priority) {
	}

	/** Addresses of a host, as literals. */
	List<String> resolveAddresses(String host) throws IOException;

	/** Returns the hosts and ports of a service. */
	List<Service> resolveServices(String name) throws IOException;

}
