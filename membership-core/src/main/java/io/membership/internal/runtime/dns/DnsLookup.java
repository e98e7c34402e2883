package io.membership.internal.runtime.dns;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Queries a name server; all calls block. */
public interface DnsLookup {

	/** The names that may be asked for. */
	Pattern NAME_PATTERN = Pattern.compile("[A-Za-z0-9_]([A-Za-z0-9_.-]{0,251}[A-Za-z0-9_.])?");

	/**
	 * A host that offers a service.
	 *
	 * @param host its name, without a dot at the end
	 * @param port the port
	 * @param priority lower values come first
	 */
	record Service(String host, int port, int priority) {
	}

	/** Returns the addresses of a host as literals; none if the name does not exist. */
	List<String> resolveAddresses(String host) throws IOException;

	/** Returns the hosts and ports of a service. */
	List<Service> resolveServices(String name) throws IOException;

}
