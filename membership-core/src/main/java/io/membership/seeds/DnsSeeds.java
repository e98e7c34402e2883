package io.membership.seeds;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import io.membership.Addresses;
import io.membership.gossip.SeedProvider;
import io.membership.internal.spi.DaemonThreads;
import io.membership.internal.spi.SafeText;
import io.membership.seeds.internal.Lookups;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds members by DNS, with a new lookup at each attempt: all A and AAAA records of a
 * name, such as a headless service, or the hosts and ports of its SRV records. The JVM's
 * address cache applies unless name servers are configured.
 *
 * @since 0.1.0
 */
public final class DnsSeeds implements SeedProvider {

	private static final Logger logger = LoggerFactory.getLogger(DnsSeeds.class);

	private static final String SERVICE_PREFIX = "_gossip._tcp.";

	/** Hosts of a service that are resolved concurrently. */
	private static final int MAX_CONCURRENT_LOOKUPS = 64;

	private static final Duration LOOKUP_TIMEOUT = Duration.ofMinutes(1);

	static final Pattern DNS_NAME_PATTERN = Pattern.compile("[A-Za-z0-9_]([A-Za-z0-9_.-]{0,251}[A-Za-z0-9_.])?");

	private static final Pattern NAME_SERVER_PATTERN = Pattern
		.compile("[A-Za-z0-9][A-Za-z0-9.-]*(:\\d{1,5})?|\\[[0-9A-Fa-f:.]+](:\\d{1,5})?");

	private final String name;

	private final int port;

	private final boolean useSrvRecords;

	private final DnsLookup lookup;

	private final Supplier<SearchDomains> searchDomains;

	private final AtomicBoolean warnedAboutNoRecords = new AtomicBoolean();

	DnsSeeds(String name, int port, boolean useSrvRecords, DnsLookup lookup, Supplier<SearchDomains> searchDomains) {
		if (!DNS_NAME_PATTERN.matcher(name).matches()) {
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
		// If no name servers are configured, the system's resolver is used, which applies
		// the search domains itself.
		return new DnsSeeds(name, port, false, createLookup(servers),
				servers.isEmpty() ? () -> SearchDomains.parse("") : SearchDomains::fromResolvConf);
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
		return new DnsSeeds(plain, 0, true, createLookup(servers), SearchDomains::fromResolvConf);
	}

	@Override
	public List<String> seeds() throws IOException {
		Set<String> names = candidateNames();
		IOException failure = null;
		for (String candidate : names) {
			try {
				List<String> seeds = this.useSrvRecords ? resolveSrvSeeds(candidate)
						: resolveAddresses(candidate, this.port);
				if (!seeds.isEmpty()) {
					this.warnedAboutNoRecords.set(false);
					return seeds;
				}
			}
			catch (IOException ex) {
				// Try the remaining names. A server may refuse a name outside its zones,
				// but answer for one with another search domain.
				failure = (failure != null) ? failure : ex;
			}
		}
		if (failure != null) {
			throw failure;
		}
		if (!this.warnedAboutNoRecords.getAndSet(true)) {
			logger.warn("DNS has no {}, so this name yields no seeds. Tried {}", description(),
					SafeText.of(String.join(", ", names)));
		}
		return List.of();
	}

	/**
	 * Returns the names in the same order at each attempt, so that one timeout does not
	 * make a fallback permanent.
	 */
	private Set<String> candidateNames() {
		SearchDomains domains = this.searchDomains.get();
		Set<String> names = new LinkedHashSet<>();
		// Try the prefixed name first, because Kubernetes answers the plain name with all
		// ports of a service, not only the gossip port.
		if (this.useSrvRecords && !this.name.startsWith("_")) {
			names.addAll(domains.expand(SERVICE_PREFIX + this.name));
		}
		names.addAll(domains.expand(this.name));
		return names;
	}

	private List<String> resolveAddresses(String host, int hostPort) throws IOException {
		return this.lookup.resolveAddresses(host).stream().map((address) -> formatSeed(address, hostPort)).toList();
	}

	private List<String> resolveSrvSeeds(String candidate) throws IOException {
		List<DnsLookup.Service> services = new ArrayList<>(this.lookup.resolveServices(candidate));
		services.sort(Comparator.comparingInt(DnsLookup.Service::priority));
		AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
		ExecutorService threads = Executors.newFixedThreadPool(MAX_CONCURRENT_LOOKUPS,
				(task) -> DaemonThreads.create("membership-dns", task));
		try {
			List<CompletableFuture<List<String>>> lookups = services.stream()
				.map((each) -> CompletableFuture.supplyAsync(() -> resolveAddresses(each, failure), threads))
				.toList();
			Lookups.await(lookups, LOOKUP_TIMEOUT);
			List<String> seeds = lookups.stream().flatMap((each) -> each.getNow(List.of()).stream()).toList();
			IOException cause = failure.get();
			if (seeds.isEmpty() && cause != null) {
				throw new IOException(
						"No host of the service " + candidate + " has an address: " + SafeText.of(cause.getMessage()),
						cause);
			}
			return seeds;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException("The lookup of " + candidate + " was interrupted", ex);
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
		return new JndiDns(servers);
	}

	private static String formatSeed(String address, int port) {
		if (port == 0) {
			return address;
		}
		return Addresses.format(address, port);
	}

}
