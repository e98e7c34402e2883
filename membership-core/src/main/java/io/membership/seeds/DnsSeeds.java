package io.membership.seeds;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import io.membership.Addresses;
import io.membership.gossip.SeedProvider;
import io.membership.internal.runtime.dns.DnsLookup;
import io.membership.internal.runtime.dns.InconclusiveLookupException;
import io.membership.internal.runtime.dns.JndiDns;
import io.membership.internal.runtime.dns.NameSearch;
import io.membership.internal.runtime.dns.SearchDomains;
import io.membership.internal.runtime.dns.SystemDns;
import io.membership.internal.spi.SafeText;
import io.membership.seeds.internal.Lookups;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds members by DNS, with a new lookup at each attempt: all A and AAAA records of a
 * name, such as a headless service, or the hosts and ports of its SRV records. The JVM's
 * address cache does not apply. A name that does not exist yields no seeds, and a name
 * server that fails causes an exception.
 * <p>
 * Unless name servers are configured, the system's resolver is also asked for addresses.
 * It is the only source on Windows and without the module {@code jdk.naming.dns}, where a
 * failure looks like a name that does not exist, so both cause an exception. A new member
 * then waits for a minute before it starts a cluster.
 *
 * @since 0.1.0
 */
public final class DnsSeeds implements SeedProvider {

	private static final Logger logger = LoggerFactory.getLogger(DnsSeeds.class);

	private static final String SERVICE_PREFIX = "_gossip._tcp.";

	/** Hosts of a service that are resolved concurrently. */
	private static final int MAX_CONCURRENT_LOOKUPS = 64;

	private static final Duration LOOKUP_TIMEOUT = Duration.ofMinutes(1);

	private static final Pattern NAME_SERVER_PATTERN = Pattern
		.compile("[A-Za-z0-9][A-Za-z0-9.-]*(:\\d{1,5})?|\\[[0-9A-Fa-f:.]+](:\\d{1,5})?");

	private final String name;

	private final int port;

	private final boolean useSrvRecords;

	private final DnsLookup lookup;

	private final Supplier<SearchDomains> searchDomains;

	private final AtomicBoolean warnedAboutNoRecords = new AtomicBoolean();

	DnsSeeds(String name, int port, boolean useSrvRecords, DnsLookup lookup, Supplier<SearchDomains> searchDomains) {
		if (!DnsLookup.NAME_PATTERN.matcher(name).matches()) {
			throw new IllegalArgumentException(
					"'" + SafeText.of(name) + "' is not a valid DNS name; use one such as members.example.org");
		}
		if (port < 0 || port > 65535) {
			throw new IllegalArgumentException("The port " + port + " is out of range; use 0 to 65535");
		}
		this.name = name;
		this.port = port;
		this.useSrvRecords = useSrvRecords;
		this.lookup = lookup;
		this.searchDomains = searchDomains;
	}

	/**
	 * All addresses of a host name.
	 * @param name the name
	 * @param port the port that all of them have; 0 for that of this member
	 * @param servers name servers to ask, as host or host:port; empty for the system's
	 * @return a provider
	 * @throws IllegalArgumentException if the name, the port or a server is invalid
	 */
	public static DnsSeeds ofAddresses(String name, int port, List<String> servers) {
		// If no name servers are configured, the lookup applies the search domains
		// itself.
		return new DnsSeeds(name, port, false, createLookup(servers),
				servers.isEmpty() ? () -> SearchDomains.parse("") : searchDomainsFor(servers));
	}

	/**
	 * Hosts and ports from SRV records.
	 * @param name the name, to which the search domains apply. Unless it begins with an
	 * underscore, it is tried with the prefix {@code _gossip._tcp.} and then without.
	 * Loki's prefixes {@code dnssrv+} and {@code dnssrvnoa+} are removed
	 * @param servers name servers to ask, as host or host:port; empty for the system's
	 * @return a provider
	 * @throws IllegalArgumentException if the name or a server is invalid
	 */
	public static DnsSeeds ofServices(String name, List<String> servers) {
		String plain = name.replaceFirst("^dnssrv(noa)?\\+", "");
		if (plain.matches("[^:]+:\\d+")) {
			throw new IllegalArgumentException(
					"SRV records contain the port; use " + SafeText.of(plain.substring(0, plain.indexOf(':'))));
		}
		return new DnsSeeds(plain, 0, true, createLookup(servers), searchDomainsFor(servers));
	}

	@Override
	public List<String> seeds() throws IOException {
		// Try the prefixed name first, because Kubernetes answers the plain name with all
		// ports of a service, not only the gossip port.
		boolean prefixed = this.useSrvRecords && !this.name.startsWith("_");
		NameSearch search = new NameSearch(this.searchDomains.get(),
				prefixed ? List.of(SERVICE_PREFIX + this.name, this.name) : List.of(this.name));
		List<String> seeds = this.useSrvRecords ? resolveTargets(search.find(this.lookup::resolveServices))
				: search.find((candidate) -> resolveAddresses(candidate, this.port));
		if (!this.warnedAboutNoRecords.getAndSet(seeds.isEmpty()) && seeds.isEmpty()) {
			logger.warn("DNS has no {}, so this name yields no seeds. Tried {}", description(),
					SafeText.of(String.join(", ", search.candidates())));
		}
		return seeds;
	}

	private List<String> resolveAddresses(String host, int hostPort) throws IOException {
		return this.lookup.resolveAddresses(host).stream().map((address) -> formatSeed(address, hostPort)).toList();
	}

	private List<String> resolveTargets(List<DnsLookup.Service> targets) throws IOException {
		List<DnsLookup.Service> services = new ArrayList<>(targets);
		services.sort(Comparator.comparingInt(DnsLookup.Service::priority));
		AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
		ExecutorService threads = Executors.newFixedThreadPool(MAX_CONCURRENT_LOOKUPS,
				Thread.ofPlatform().daemon().name("membership-dns").factory());
		try {
			List<CompletableFuture<List<String>>> lookups = services.stream()
				.map((each) -> CompletableFuture.supplyAsync(() -> resolveAddresses(each, failure), threads))
				.toList();
			Lookups.await(lookups, LOOKUP_TIMEOUT);
			List<String> seeds = lookups.stream().flatMap((each) -> each.getNow(List.of()).stream()).toList();
			IOException cause = lookups.stream().allMatch(CompletableFuture::isDone) ? failure.get()
					: new IOException("no answer in time");
			if (seeds.isEmpty() && cause != null) {
				IOException none = new IOException(
						"No host of the service " + this.name + " has an address: " + SafeText.of(cause.getMessage()),
						cause);
				throw (cause instanceof InconclusiveLookupException) ? new InconclusiveLookupException(none) : none;
			}
			return seeds;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException("The lookup of " + this.name + " was interrupted", ex);
		}
		finally {
			threads.shutdownNow();
		}
	}

	private List<String> resolveAddresses(DnsLookup.Service target, AtomicReference<@Nullable IOException> failure) {
		try {
			return resolveAddresses(this.searchDomains.get().bypass(target.host(), SearchDomains.HOSTS_FILE),
					target.port());
		}
		catch (IOException ex) {
			failure.set(ex);
			logger.debug("The host {} of a service has no address: {}", SafeText.of(target.host()),
					SafeText.of(ex.getMessage()));
			return List.of();
		}
	}

	@Override
	public String description() {
		return (this.useSrvRecords ? "SRV records of " : "addresses of ") + this.name;
	}

	private static DnsLookup createLookup(List<String> servers) {
		for (String server : servers) {
			if (!NAME_SERVER_PATTERN.matcher(server).matches()) {
				throw new IllegalArgumentException(
						"'" + SafeText.of(server) + "' is not a valid name server; use host, host:port or [v6]:port");
			}
		}
		JndiDns client = new JndiDns(servers);
		return servers.isEmpty() ? new SystemLookup(new SystemDns(), client) : client;
	}

	private static Supplier<SearchDomains> searchDomainsFor(List<String> servers) {
		return servers.isEmpty() ? SearchDomains::fromResolvConf
				: () -> SearchDomains.fromResolvConf().withoutNameServers();
	}

	private static String formatSeed(String address, int port) {
		if (port == 0) {
			return address;
		}
		return Addresses.format(address, port);
	}

	private record SystemLookup(SystemDns addresses, JndiDns services) implements DnsLookup {

		@Override
		public List<String> resolveAddresses(String host) throws IOException {
			return this.addresses.resolveAddresses(host);
		}

		@Override
		public List<Service> resolveServices(String name) throws IOException {
			return this.services.resolveServices(name);
		}

	}

}
