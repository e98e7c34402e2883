package io.membership.catalog.internal.local;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

import io.membership.Addresses;
import io.membership.internal.runtime.LimitedExecutor;

/**
 * Resolves host names so that unresolvable names do not delay others: concurrent lookups
 * of a name are shared, and names that resolved before use dedicated threads.
 * Thread-safe.
 */
public final class HostLookup {

	/** A blocking name lookup, replaceable in tests. */
	@FunctionalInterface
	public interface Resolver {

		InetAddress resolve(String host) throws UnknownHostException;

	}

	private static final int THREADS_FOR_FOUND = 2;

	private static final int THREADS_FOR_OTHERS = 4;

	private final Resolver resolver;

	private final Executor forFound;

	private final Executor forOthers;

	private final Map<String, CompletableFuture<InetAddress>> running = new ConcurrentHashMap<>();

	/** Names whose latest lookup succeeded. */
	private final Set<String> found = ConcurrentHashMap.newKeySet();

	HostLookup(Resolver resolver, Executor blocking) {
		this.resolver = resolver;
		this.forFound = new LimitedExecutor(blocking, THREADS_FOR_FOUND);
		this.forOthers = new LimitedExecutor(blocking, THREADS_FOR_OTHERS);
	}

	/** Resolves a host, sharing any lookup of the same name that is in progress. */
	CompletableFuture<InetAddress> find(String host) {
		// a URL has IPv6 addresses in brackets
		InetAddress literal = Addresses.literal(host.startsWith("[") ? host.substring(1, host.length() - 1) : host);
		if (literal != null) {
			return CompletableFuture.completedFuture(literal);
		}
		CompletableFuture<InetAddress> created = new CompletableFuture<>();
		CompletableFuture<InetAddress> known = this.running.putIfAbsent(host, created);
		if (known != null) {
			return known;
		}
		(this.found.contains(host) ? this.forFound : this.forOthers).execute(() -> resolve(host, created));
		return created;
	}

	private void resolve(String host, CompletableFuture<InetAddress> result) {
		try {
			InetAddress address = this.resolver.resolve(host);
			this.found.add(host);
			this.running.remove(host);
			result.complete(address);
		}
		catch (UnknownHostException | RuntimeException ex) {
			this.found.remove(host);
			this.running.remove(host);
			result.completeExceptionally(ex);
		}
	}

}
