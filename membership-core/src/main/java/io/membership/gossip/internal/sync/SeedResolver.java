package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.SeedProvider;
import io.membership.gossip.internal.Exposure;
import io.membership.gossip.internal.JoinAddress;
import io.membership.internal.runtime.HostResolver;
import io.membership.internal.spi.CompositeSeedProvider;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.LimitedExecutor;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves seeds to socket addresses for joins, for the diagnosis and for the choice of
 * the advertise address. Host names are resolved concurrently and off the event loop.
 * Thread-safe.
 */
public final class SeedResolver {

	/** Maximum number of addresses used from one provider call; most may be stale. */
	public static final int MAX_DISCOVERED_SEEDS = 512;

	/** How long the providers and the name server can delay startup. */
	private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(1);

	/**
	 * Limits concurrent lookups, so that an unresponsive name server cannot occupy the
	 * threads that TLS handshakes, listeners and joins also need.
	 */
	private static final int LOOKUP_THREADS = 8;

	private static final Logger logger = LoggerFactory.getLogger(SeedResolver.class);

	private final MemberlistConfig config;

	private final HostResolver resolver;

	private final Executor blockingExecutor;

	private final Executor lookupExecutor;

	/** The open lookups by question, so that repeated attempts do not accumulate. */
	private final Map<Question, CompletableFuture<Lookup>> pendingLookups = new ConcurrentHashMap<>();

	private final List<SeedProvider> providers;

	/**
	 * The provider calls that were made during startup, until the first join takes them.
	 */
	private final Map<SeedProvider, CompletableFuture<List<String>>> startupCalls = new ConcurrentHashMap<>();

	public SeedResolver(MemberlistConfig config, HostResolver resolver, Executor blockingExecutor) {
		this.config = config;
		this.resolver = resolver;
		this.blockingExecutor = blockingExecutor;
		this.lookupExecutor = new LimitedExecutor(blockingExecutor, LOOKUP_THREADS);
		this.providers = Stream.ofNullable(config.seeds().provider())
			.flatMap(SeedResolver::flatten)
			.distinct()
			.toList();
	}

	private static Stream<SeedProvider> flatten(SeedProvider provider) {
		return (provider instanceof CompositeSeedProvider composite)
				? composite.parts().stream().flatMap(SeedResolver::flatten) : Stream.of(provider);
	}

	List<SeedProvider> providers() {
		return this.providers;
	}

	/** Resolves one seed, possibly from the JVM's cache. */
	public CompletableFuture<Lookup> resolve(String seed) {
		return resolve(seed, false);
	}

	/**
	 * Resolves one seed. The future never fails, and may complete on any thread.
	 * @param seed see {@link JoinAddress}
	 * @param fresh whether to bypass the JVM's cache, and to report a failure as one
	 */
	public CompletableFuture<Lookup> resolve(String seed, boolean fresh) {
		try {
			JoinAddress address = JoinAddress.parse(seed, this.config.network().seedPort());
			InetAddress literal = Addresses.literal(address.host());
			return (literal != null)
					? CompletableFuture.completedFuture(
							new Lookup(seed, List.of(new InetSocketAddress(literal, address.port())), null, null))
					: startOrShareLookup(new Question(seed, fresh), address);
		}
		catch (IllegalArgumentException ex) {
			return CompletableFuture.completedFuture(new Lookup(seed, List.of(), ex.getMessage(), null));
		}
	}

	private CompletableFuture<Lookup> startOrShareLookup(Question question, JoinAddress address) {
		CompletableFuture<Lookup> result = new CompletableFuture<>();
		CompletableFuture<Lookup> earlier = this.pendingLookups.putIfAbsent(question, result);
		return (earlier != null) ? earlier : result.completeAsync(() -> {
			try {
				return lookUpHost(question.seed(), address, question.fresh());
			}
			finally {
				this.pendingLookups.remove(question);
			}
		}, this.lookupExecutor);
	}

	private Lookup lookUpHost(String seed, JoinAddress address, boolean fresh) {
		HostResolver hosts = fresh ? this.resolver::resolveFresh : this.resolver;
		try {
			return new Lookup(seed, preferReachable(address.resolve(hosts)), null, null);
		}
		catch (UnknownHostException | RuntimeException ex) {
			logger.debug("A seed cannot be resolved", ex);
			return new Lookup(seed, List.of(), "the host name is unknown", null);
		}
		catch (IOException ex) {
			return new Lookup(seed, List.of(), "the name server has failed: " + SafeText.of(ex.getMessage()), ex);
		}
	}

	/** See {@link HostResolver#askNameServer}. Blocks. */
	Stream<InetSocketAddress> askNameServer(String seed) {
		JoinAddress address = JoinAddress.parse(seed, this.config.network().seedPort());
		return this.resolver.askNameServer(address.host())
			.stream()
			.map((ip) -> new InetSocketAddress(ip, address.port()));
	}

	/**
	 * Omits the addresses that a loopback socket cannot reach if the name also has one
	 * that it can, as {@code localhost} has in both families.
	 */
	private List<InetSocketAddress> preferReachable(List<InetSocketAddress> addresses) {
		InetAddress bound = Exposure.bindAddress(this.config);
		List<InetSocketAddress> sameFamily = addresses.stream()
			.filter((address) -> address.getAddress().getClass() == bound.getClass())
			.toList();
		return (bound.isLoopbackAddress() && !sameFamily.isEmpty()) ? sameFamily : addresses;
	}

	private CompletableFuture<?> resolveAll(Collection<String> seeds, List<CompletableFuture<Lookup>> lookups) {
		seeds.forEach((seed) -> lookups.add(resolve(seed)));
		return CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new));
	}

	/**
	 * Resolves the configured and discovered seeds before the member starts, because its
	 * advertise address depends on the route to them. Blocks for at most a second, and
	 * leaves it to the first join to report failures.
	 * @return the addresses resolved by then, those of the providers last
	 */
	public List<InetSocketAddress> resolveAtStartup() {
		List<CompletableFuture<Lookup>> lookups = new CopyOnWriteArrayList<>();
		CompletableFuture<?> all = resolveAll(this.config.seeds().addresses(), lookups);
		for (SeedProvider provider : this.providers) {
			CompletableFuture<List<String>> call = callProvider(provider);
			this.startupCalls.put(provider, call);
			all = CompletableFuture.allOf(all, call.exceptionally((failure) -> List.of())
				.thenCompose((seeds) -> resolveAll(seeds.stream().limit(MAX_DISCOVERED_SEEDS).toList(), lookups)));
		}
		Futures.await(all, STARTUP_TIMEOUT);
		return lookups.stream()
			.filter(CompletableFuture::isDone)
			.flatMap((lookup) -> lookup.join().addresses().stream())
			.toList();
	}

	/**
	 * Calls a provider off the event loop, or returns the call made during startup: a
	 * provider may be slow and must not be called concurrently.
	 */
	CompletableFuture<List<String>> callProvider(SeedProvider provider) {
		CompletableFuture<List<String>> early = this.startupCalls.remove(provider);
		return (early != null) ? early : CompletableFuture.supplyAsync(() -> {
			try {
				return provider.seeds().stream().filter((seed) -> seed != null && !seed.isBlank()).toList();
			}
			catch (Exception ex) {
				throw new CompletionException(ex);
			}
		}, this.blockingExecutor);
	}

	private record Question(String seed, boolean fresh) {
	}

	/**
	 * The result of resolving a seed.
	 *
	 * @param seed the seed as it is configured
	 * @param addresses its addresses
	 * @param error why it has none, or {@code null}
	 * @param failure why a fresh lookup got no answer; {@code null} if the lookup was not
	 * fresh, the name does not exist, or the seed is invalid
	 */
	public record Lookup(String seed, List<InetSocketAddress> addresses, @Nullable String error,
			@Nullable IOException failure) {

	}

}
