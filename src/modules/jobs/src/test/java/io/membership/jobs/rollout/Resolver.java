package io.membership.jobs.rollout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.membership.internal.runtime.HostResolver;
import io.membership.internal.runtime.dns.DnsLookup;
import io.membership.internal.runtime.dns.ErrorReplyException;
import io.membership.internal.runtime.dns.SearchDomains;
import io.membership.internal.runtime.dns.SystemDns;

/** The name services that a deployment can have, as a fresh lookup sees them. */
enum Resolver {

	/** Distinguishes a missing name from an outage. */
	DIRECT("nameserver 10.96.0.10"),

	/** Windows, or a runtime without JNDI. Any missing name costs the minute. */
	SYSTEM_ONLY(""),

	/**
	 * A cluster's DNS that cannot forward. A missing name costs the minute, unless the
	 * member's own name exists.
	 */
	NO_UPSTREAM("nameserver 10.96.0.10\nsearch svc lan\noptions ndots:5"),

	/**
	 * An internal Docker network, which replies SERVFAIL for a missing name. That costs
	 * the minute if the name has a dot, unless the member's own name exists.
	 */
	DOCKER("nameserver 127.0.0.11\noptions ndots:0"),

	/** Replies SERVFAIL for a missing name that has no dot, or ends with ".local". */
	SYSTEMD_RESOLVED("nameserver 127.0.0.53");

	private final SearchDomains domains;

	Resolver(String resolvConf) {
		this.domains = SearchDomains.parse(resolvConf);
	}

	/**
	 * Returns the product's name service on such a host, for the fresh lookups of a
	 * simulation.
	 * @param records throws {@link UnknownHostException} for a missing name, and any
	 * other exception during an outage
	 */
	HostResolver over(HostResolver records) {
		DnsLookup server = new DnsLookup() {

			@Override
			public synchronized List<String> resolveAddresses(String name) throws IOException {
				return answer(name, records);
			}

			@Override
			public List<Service> resolveServices(String name) {
				return List.of();
			}

		};
		HostResolver system = (host) -> {
			try {
				// The simulated name service is case-sensitive, and has no other sources.
				if (this == SYSTEM_ONLY) {
					return records.resolve(host.toLowerCase(Locale.ROOT));
				}
			}
			catch (IOException ex) {
				// The system's resolver reports an outage like a missing name.
			}
			throw new UnknownHostException(host);
		};
		return new SystemDns(system, () -> server, () -> this.domains, Path.of("no-hosts-file"));
	}

	private List<String> answer(String name, HostResolver records) throws IOException {
		try {
			if (this == NO_UPSTREAM && !name.endsWith(".svc")) {
				throw new IOException("no upstream server");
			}
			return Stream.of(records.resolve(name.replaceFirst("\\.svc$", "")))
				.map(InetAddress::getHostAddress)
				.toList();
		}
		catch (IOException ex) {
			boolean failsForMissingName = this == DOCKER
					|| (this == SYSTEMD_RESOLVED && (!name.contains(".") || name.endsWith(".local")));
			if (ex instanceof UnknownHostException && !failsForMissingName) {
				return List.of();
			}
			throw new ErrorReplyException("A records of " + name + ": DNS server failure", false, ex);
		}
	}

}
