package io.membership.internal.runtime.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.internal.runtime.HostResolver;
import org.jspecify.annotations.Nullable;

/**
 * The name service of this machine. The system's resolver reports a failure like a name
 * that does not exist, and the JVM caches both. So a fresh lookup asks the system's name
 * servers directly, and the resolver only if they have no address, because it may know
 * other sources, such as multicast DNS. If they cannot be asked, an unknown name is
 * inconclusive.
 */
public final class SystemDns implements HostResolver {

	/** Name servers that take longer would also hold up the system's resolver. */
	private static final Duration SLOW = Duration.ofMillis(900);

	/** The JVM then uses no name server, so a missing name is no outage. */
	private static final boolean HOSTS_FILE_ONLY = System.getProperty("jdk.net.hosts.file") != null;

	private final HostResolver system;

	private final Supplier<@Nullable DnsLookup> client;

	private final Supplier<SearchDomains> searchDomains;

	private final Path hostsFile;

	public SystemDns() {
		this(InetAddress::getAllByName, SystemDns::loadClient, SearchDomains::fromResolvConf, SearchDomains.HOSTS_FILE);
	}

	/**
	 * Creates a name service from its parts.
	 * @param client supplies {@code null} if the name servers cannot be asked directly
	 */
	public SystemDns(HostResolver system, Supplier<@Nullable DnsLookup> client, Supplier<SearchDomains> searchDomains,
			Path hostsFile) {
		this.system = system;
		this.client = client;
		this.searchDomains = searchDomains;
		this.hostsFile = hostsFile;
	}

	/** A custom runtime or a native image may lack JNDI, or its DNS provider. */
	private static @Nullable DnsLookup loadClient() {
		try {
			return JndiDns.isAvailable() ? new JndiDns(List.of()) : null;
		}
		catch (LinkageError ex) {
			return null;
		}
	}

	@Override
	public InetAddress[] resolve(String host) throws IOException {
		return this.system.resolve(host);
	}

	@Override
	public InetAddress[] resolveFresh(String host) throws IOException {
		List<String> addresses = resolveAddresses(host);
		if (addresses.isEmpty()) {
			throw new UnknownHostException(host);
		}
		return addresses.stream().map(InetAddress::ofLiteral).toArray(InetAddress[]::new);
	}

	/** Makes a fresh lookup, and returns literals; none if the name does not exist. */
	public List<String> resolveAddresses(String host) throws IOException {
		if (Addresses.literal(host) != null || host.matches("(?i)(.*\\.)?localhost\\.?")) {
			return askSystem(host);
		}
		if (HOSTS_FILE_ONLY || SearchDomains.isListed(host, this.hostsFile)) {
			// The hosts file is case-sensitive with musl.
			List<String> addresses = askSystem(uncachedSpellingOf(host));
			return addresses.isEmpty() ? askSystem(host) : addresses;
		}
		SearchDomains domains = this.searchDomains.get();
		PendingLookup<String> search = startSearch(host, domains);
		return (search != null && !domains.useTcp()) ? preferNameServers(host, search) : preferSystem(host, search);
	}

	@Override
	public List<InetAddress> askNameServer(String host) {
		SearchDomains domains = this.searchDomains.get();
		// A local server, such as systemd-resolved or dnsmasq, serves the hosts file too.
		boolean fromHostsFile = SearchDomains.isListed(host, this.hostsFile) && domains.nameServers()
			.stream()
			.anyMatch((server) -> server.matches("127\\..*|::1") && !server.equals(NameSearch.DOCKER));
		PendingLookup<String> search = fromHostsFile ? null : startSearch(host, domains);
		try {
			return (search != null) ? search.records().stream().map(InetAddress::ofLiteral).toList() : List.of();
		}
		catch (IOException ex) {
			return List.of();
		}
	}

	/** Returns {@code null} if the name servers cannot be asked directly. */
	private @Nullable PendingLookup<String> startSearch(String host, SearchDomains domains) {
		DnsLookup direct = domains.nameServers().isEmpty() ? null : this.client.get();
		return (direct != null)
				? new PendingLookup<>(() -> new NameSearch(domains, List.of(host)).find(direct::resolveAddresses))
				: null;
	}

	/**
	 * Resolves a name where a direct lookup is impossible, or may never be answered
	 * because only TCP reaches the name servers.
	 */
	private List<String> preferSystem(String host, @Nullable PendingLookup<String> search) throws IOException {
		List<String> addresses = askSystem(uncachedSpellingOf(host));
		if (!addresses.isEmpty()) {
			return addresses;
		}
		if (search != null && search.endsWithin(SLOW) && search.hasReply()) {
			return search.records();
		}
		throw new InconclusiveLookupException(new IOException(host + " is unknown, or the name server has failed"));
	}

	private List<String> preferNameServers(String host, PendingLookup<String> search) throws IOException {
		boolean quick = search.endsWithin(SLOW);
		search.awaitEnd();
		if (!search.hasFoundRecords()) {
			PendingLookup<String> other = new PendingLookup<>(() -> askSystem(uncachedSpellingOf(host)));
			if ((quick || other.endsWithin(SLOW)) && !other.records().isEmpty()) {
				return other.records();
			}
		}
		return search.records();
	}

	private List<String> askSystem(String host) throws IOException {
		try {
			return Stream.of(this.system.resolve(host)).map(InetAddress::getHostAddress).toList();
		}
		catch (UnknownHostException ex) {
			return List.of();
		}
	}

	/**
	 * Changes the case of the first letter, and of others at random. Host names are
	 * case-insensitive, but the keys of the JVM's cache are not. Otherwise, a cached
	 * address would hide that the name server has failed since.
	 */
	private static String uncachedSpellingOf(String host) {
		char[] spelling = host.toCharArray();
		boolean first = true;
		for (int i = 0; i < spelling.length; i++) {
			if (spelling[i] < 128 && Character.isLetter(spelling[i])
					&& (first || ThreadLocalRandom.current().nextBoolean())) {
				spelling[i] = Character.isUpperCase(spelling[i]) ? Character.toLowerCase(spelling[i])
						: Character.toUpperCase(spelling[i]);
				first = false;
			}
		}
		return new String(spelling);
	}

}
