package io.membership.internal.runtime.dns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.naming.CompositeName;
import javax.naming.Context;
import javax.naming.InvalidNameException;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.OperationNotSupportedException;
import javax.naming.ServiceUnavailableException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.spi.NamingManager;

import io.membership.internal.spi.SafeText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Uses the JDK's DNS client, which also supports SRV records. Attributes are read as text
 * and never loaded as objects. It has no cache, and applies neither the hosts file nor
 * the search domains.
 */
public final class JndiDns implements DnsLookup {

	/** The timeout of the first query to each server. JNDI doubles it for the retry. */
	private static final String TIMEOUT_MILLIS = "1000";

	private static final String MAX_ATTEMPTS = "2";

	/**
	 * Priority, weight, port and target. The target "." means that there is no service.
	 */
	private static final Pattern SRV_RECORD_PATTERN = Pattern
		.compile("(\\d{1,5}) \\d{1,5} (\\d{1,5}) (\\.|" + NAME_PATTERN.pattern() + ")");

	private static final Logger logger = LoggerFactory.getLogger(JndiDns.class);

	private final List<String> servers;

	private final AtomicBoolean partialFailureLogged = new AtomicBoolean();

	private final AtomicBoolean invalidRecordsLogged = new AtomicBoolean();

	/**
	 * Creates a client.
	 * @param servers the name servers; empty for the system's
	 */
	public JndiDns(List<String> servers) {
		this.servers = List.copyOf(servers);
	}

	/** Returns whether this runtime has the DNS provider. Sends nothing. */
	static boolean isAvailable() {
		try {
			open(List.of("127.0.0.1")).close();
			return true;
		}
		catch (NamingException ex) {
			return false;
		}
	}

	/**
	 * Some servers refuse or ignore one record type, but answer for the other. A failed
	 * AAAA query is so common that any answer to the A query outweighs it. The JVM's
	 * flags select and order the families, as they do for {@code InetAddress}.
	 */
	@Override
	public List<String> resolveAddresses(String host) throws IOException {
		if (Boolean.getBoolean("java.net.preferIPv4Stack")) {
			return queryRecords(host, "A");
		}
		PendingLookup<String> ipv6 = new PendingLookup<>(() -> queryRecords(host, "AAAA"));
		List<String> addresses = new ArrayList<>();
		try {
			addresses.addAll(queryRecords(host, "A"));
		}
		catch (IOException ex) {
			ipv6.awaitEnd();
			if (!ipv6.hasFoundRecords()) {
				throw ex;
			}
			logPartialFailure(host, ipv6.records(), ex);
		}
		try {
			addresses.addAll(Boolean.getBoolean("java.net.preferIPv6Addresses") ? 0 : addresses.size(), ipv6.records());
		}
		catch (IOException ex) {
			logPartialFailure(host, addresses, ex);
		}
		return addresses;
	}

	/** Logs once that one address family is missing from the response. */
	private void logPartialFailure(String host, List<String> addresses, IOException failure) {
		logger.atLevel(this.partialFailureLogged.getAndSet(true) ? Level.DEBUG : Level.INFO)
			.log("DNS returned {} addresses for {}, but either the A or the AAAA query failed: {}", addresses.size(),
					SafeText.of(host), SafeText.of(failure.getMessage()));
	}

	@Override
	public List<Service> resolveServices(String name) throws IOException {
		List<Service> services = new ArrayList<>();
		List<String> invalid = new ArrayList<>();
		for (String text : queryRecords(name, "SRV")) {
			Matcher fields = SRV_RECORD_PATTERN.matcher(text);
			if (!fields.matches()) {
				invalid.add(text);
			}
			else if (!fields.group(3).equals(".")) {
				String host = fields.group(3).replaceFirst("\\.$", "");
				services.add(new Service(host, Integer.parseInt(fields.group(2)), Integer.parseInt(fields.group(1))));
			}
		}
		if (!invalid.isEmpty()) {
			logger.atLevel(this.invalidRecordsLogged.getAndSet(true) ? Level.DEBUG : Level.WARN)
				.log("Skipped {} SRV records of {} whose target is not a DNS name, such as '{}'", invalid.size(),
						SafeText.of(name), SafeText.of(invalid.get(0)));
		}
		return services;
	}

	/**
	 * Returns the records of one type; a nonexistent name has none. JNDI is dangerous for
	 * providers that return objects. The DNS provider returns none, and is used directly,
	 * because {@code InitialDirContext} lets a name such as ldap://host/ select another
	 * provider and server.
	 */
	@SuppressWarnings("BanJNDI")
	private List<String> queryRecords(String name, String type) throws IOException {
		List<String> records = new ArrayList<>();
		try {
			DirContext dns = open(this.servers);
			try {
				// JNDI would split a string at each slash, and look for a provider of the
				// rest.
				Attribute attribute = dns.getAttributes(new CompositeName().add(name), new String[] { type }).get(type);
				if (attribute == null) {
					return records;
				}
				NamingEnumeration<?> values = attribute.getAll();
				while (values.hasMore()) {
					records.add(String.valueOf(values.next()));
				}
			}
			finally {
				dns.close();
			}
		}
		catch (NameNotFoundException | InvalidNameException ex) {
			return List.of();
		}
		catch (NamingException ex) {
			String message = type + " records of " + name + ": " + SafeText.of(ex.toString());
			boolean refusal = ex instanceof OperationNotSupportedException;
			throw (refusal || ex instanceof ServiceUnavailableException) ? new ErrorReplyException(message, refusal, ex)
					: new IOException(message, ex);
		}
		return records;
	}

	@SuppressWarnings({ "BanJNDI", "JdkObsolete" })
	private static DirContext open(List<String> servers) throws NamingException {
		Hashtable<String, String> settings = new Hashtable<>();
		settings.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
		settings.put(Context.PROVIDER_URL, servers.isEmpty() ? "dns:"
				: servers.stream().map((server) -> "dns://" + server).collect(Collectors.joining(" ")));
		settings.put("com.sun.jndi.dns.timeout.initial", TIMEOUT_MILLIS);
		settings.put("com.sun.jndi.dns.timeout.retries", MAX_ATTEMPTS);
		return (DirContext) NamingManager.getInitialContext(settings);
	}

}
