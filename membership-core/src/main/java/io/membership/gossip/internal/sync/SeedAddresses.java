package io.membership.gossip.internal.sync;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.membership.Addresses;
import io.membership.gossip.JoinAddress;
import io.membership.runtime.Futures;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the configured and discovered seeds before startup, to find the routes to
 * them. A slow name server delays startup by at most {@link #PATIENCE}.
 */
public final class SeedAddresses {

	/** Total timeout for the provider and all name lookups. */
	static final Duration PATIENCE = Duration.ofSeconds(1);

	private final JoinAddress.Resolver resolver;

	private final Executor blocking;

	public SeedAddresses(JoinAddress.Resolver resolver, Executor blocking) {
		this.resolver = resolver;
		this.blocking = blocking;
	}

	/**
	 * Resolves what can be found and resolved in time. Blocks.
	 * @param seeds addresses in their configured form
	 * @param provider finds more of them; {@code null} for none
	 * @param defaultPort the port of those without one
	 * @return the addresses, in the order of the seeds, then those of the provider
	 */
	public List<InetSocketAddress> resolve(List<String> seeds, @Nullable EarlySeeds provider, int defaultPort) {
		List<CompletableFuture<List<InetSocketAddress>>> lookups = new ArrayList<>(lookUpAll(seeds, defaultPort));
		if (provider != null) {
			lookups.add(provider.ask(this.blocking).thenCompose((found) -> {
				List<CompletableFuture<List<InetSocketAddress>>> all = lookUpAll(
						found.stream().limit(SeedSource.MAX_PROVIDED).toList(), defaultPort);
				return allOf(all).thenApply((done) -> resolved(all));
			}).exceptionally((failure) -> List.of()));
		}
		Futures.await(allOf(lookups), PATIENCE);
		return resolved(lookups);
	}

	private List<CompletableFuture<List<InetSocketAddress>>> lookUpAll(List<String> seeds, int defaultPort) {
		return seeds.stream().map((seed) -> lookUp(seed, defaultPort)).toList();
	}

	private static CompletableFuture<Void> allOf(List<CompletableFuture<List<InetSocketAddress>>> lookups) {
		return CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new));
	}

	private static List<InetSocketAddress> resolved(List<CompletableFuture<List<InetSocketAddress>>> lookups) {
		return lookups.stream().flatMap((lookup) -> lookup.getNow(List.of()).stream()).toList();
	}

	private CompletableFuture<List<InetSocketAddress>> lookUp(String seed, int defaultPort) {
		JoinAddress address;
		try {
			address = JoinAddress.parse(seed, defaultPort);
		}
		catch (IllegalArgumentException ex) {
			return CompletableFuture.completedFuture(List.of());
		}
		InetAddress literal = Addresses.literal(address.host());
		if (literal != null) {
			return CompletableFuture.completedFuture(List.of(new InetSocketAddress(literal, address.port())));
		}
		return CompletableFuture.supplyAsync(() -> lookUp(address), this.blocking)
			.exceptionally((failure) -> List.of());
	}

	private List<InetSocketAddress> lookUp(JoinAddress address) {
		try {
			return address.resolve(this.resolver);
		}
		catch (UnknownHostException ex) {
			// fall back to another seed or the default route; the join reports the
			// failure
			return List.of();
		}
	}

}
