package io.membership.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A name server in virtual time, and the caches of the JVMs that ask it. Install it
 * before creating the members: <pre>{@code
 * SimulatedNames names = new SimulatedNames(cluster::now);
 * InternalSimulation.of(cluster.simulation()).resolveHostsWith(() -> names.newCache()::resolve, names::resolve);
 * }</pre>
 */
public final class SimulatedNames {

	private static final Duration ANSWER_LIFETIME = Duration.ofSeconds(30);

	private static final Duration FAILURE_LIFETIME = Duration.ofSeconds(10);

	private final Supplier<Duration> clock;

	private final Map<String, List<InetAddress>> records = new HashMap<>();

	private boolean failing;

	/** Creates a name server without records, whose caches follow the given time. */
	public SimulatedNames(Supplier<Duration> clock) {
		this.clock = clock;
	}

	/** Replaces the addresses of a name. A name without addresses does not exist. */
	public void set(String host, List<InetAddress> addresses) {
		this.records.put(host, List.copyOf(addresses));
	}

	/** Makes the server answer every question with SERVFAIL, or ends that. */
	public void setFailing(boolean failing) {
		this.failing = failing;
	}

	/**
	 * Asks the server.
	 * @throws UnknownHostException if the name does not exist
	 * @throws IOException if the server fails
	 */
	public InetAddress[] resolve(String host) throws IOException {
		if (this.failing) {
			throw new IOException("A records of " + host + ": DNS server failure");
		}
		List<InetAddress> addresses = this.records.getOrDefault(host, List.of());
		if (addresses.isEmpty()) {
			throw new UnknownHostException(host);
		}
		return addresses.toArray(InetAddress[]::new);
	}

	/** Returns the empty cache of a new JVM. */
	public Cache newCache() {
		return new Cache();
	}

	/** Keeps answers for 30 seconds and failures for 10, as a JVM does. */
	public final class Cache {

		private final Map<String, Entry> entries = new HashMap<>();

		private Cache() {
		}

		/** Resolves a name, and reports a failure like a name that does not exist. */
		public InetAddress[] resolve(String host) throws UnknownHostException {
			Duration now = SimulatedNames.this.clock.get();
			Entry entry = this.entries.compute(host,
					(name, old) -> (old != null && now.compareTo(old.expiry()) < 0) ? old : lookUp(name, now));
			if (entry.addresses().isEmpty()) {
				throw new UnknownHostException(host);
			}
			return entry.addresses().toArray(InetAddress[]::new);
		}

		private Entry lookUp(String host, Duration now) {
			try {
				return new Entry(List.of(SimulatedNames.this.resolve(host)), now.plus(ANSWER_LIFETIME));
			}
			catch (IOException ex) {
				return new Entry(List.of(), now.plus(FAILURE_LIFETIME));
			}
		}

	}

	private record Entry(List<InetAddress> addresses, Duration expiry) {
	}

}
