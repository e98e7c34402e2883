package io.membership.catalog.internal.local;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

import io.membership.Addresses;
import io.membership.internal.spi.LimitedExecutor;

/**
 * Resolves host names. Concurrent lookups of a name are shared. Names whose latest lookup
 * succeeded use dedicated threads, so that unresolvable names do not delay them.
 * Thread-safe.
 */
public final class HostLookup {

	/** A blocking name lookup, replaceable in tests. */
	@FunctionalInterface
	public interface Resolver {

		InetAddress resolve(String host) throws UnknownHostException;

	}

	private static final int RESOLVED_HOST_THREADS = 2;

	private static final int UNRESOLVED_HOST_THREADS = 4;

	private final Resolver resolver;

	private final Executor resolvedHostExecutor;

	private final Executor unresolvedHostExecutor;

	private final Map<String, CompletableFuture<InetAddress>> pendingLookups = new ConcurrentHashMap<>();

	/** Names whose latest lookup succeeded. */
	private final Set<String> resolvedHosts = ConcurrentHashMap.newKeySet();

	HostLookup(Resolver resolver, Executor blocking) {
		this.resolver = resolver;
		this.resolvedHostExecutor = new LimitedExecutor(blocking, RESOLVED_HOST_THREADS);
		this.unresolvedHostExecutor = new LimitedExecutor(blocking, UNRESOLVED_HOST_THREADS);
	}

	/** Resolves a host, sharing any lookup of the same name that is in progress. */
	CompletableFuture<InetAddress> resolveAsync(String host) {
		// A URL has IPv6 addresses in brackets.
		InetAddress literal = Addresses.literal(host.startsWith("[") ? host.substring(1, host.length() - 1) : host);
		if (literal != null) {
			return CompletableFuture.completedFuture(literal);
		}
		CompletableFuture<InetAddress> created = new CompletableFuture<>();
		CompletableFuture<InetAddress> known = this.pendingLookups.putIfAbsent(host, created);
		if (known != null) {
			return known;
		}
		(this.resolvedHosts.contains(host) ? this.resolvedHostExecutor : this.unresolvedHostExecutor)
			.execute(() -> resolveBlocking(host, created));
		return created;
	}

	private void resolveBlocking(String host, CompletableFuture<InetAddress> result) {
		try {
			InetAddress address = this.resolver.resolve(host);
			this.resolvedHosts.add(host);
			this.pendingLookups.remove(host);
			result.complete(address);
		}
		catch (UnknownHostException | RuntimeException ex) {
			this.resolvedHosts.remove(host);
			this.pendingLookups.remove(host);
			result.completeExceptionally(ex);
		}
	}

}
