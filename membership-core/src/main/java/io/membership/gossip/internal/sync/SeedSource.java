package io.membership.gossip.internal.sync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import io.membership.Addresses;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.SeedProvider;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.AsyncCall;
import io.membership.internal.runtime.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the addresses to join: the configured seeds, and those that the
 * {@link SeedProvider} returns. Confined to the event loop, except for the call of the
 * provider itself.
 */
public final class SeedSource {

	/** Timeout after which an attempt ends without the provider's seeds. */
	static final Duration PROVIDER_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * Number of successful joins after which an attempt starts no more: enough for
	 * members that pick different subsets to form one cluster, and few enough that a
	 * large cluster starting together does not exchange state between all pairs.
	 */
	static final int MAX_JOINS_PER_ATTEMPT = 64;

	/** Maximum number of addresses used from one provider call; most may be stale. */
	public static final int MAX_DISCOVERED_SEEDS = Joiner.MAX_CONCURRENCY;

	/** Interval at which repeated failures are logged. */
	private static final Duration WARN_INTERVAL = Duration.ofMinutes(10);

	private static final Logger logger = LoggerFactory.getLogger(SeedSource.class);

	/** Addresses that the provider returned, or why it returned none. */
	private record ProviderResult(List<String> addresses, @Nullable String failure) {
	}

	private final NodeContext context;

	private final SeedResolver resolver;

	private final List<String> configuredSeeds;

	private final @Nullable SeedProvider provider;

	private @Nullable Consumer<List<String>> pendingCallback;

	private final AsyncCall providerCall;

	private List<String> seedsReceivedAfterTimeout = List.of();

	private List<String> lastDiscoveredSeeds = List.of();

	private Diagnosis.@Nullable Attempt lastProviderAttempt;

	private long discoveryGeneration;

	private final RateLimit warningLimit = new RateLimit(WARN_INTERVAL);

	private boolean providerFailureLogged;

	public SeedSource(NodeContext context, SeedResolver resolver) {
		this.resolver = resolver;
		this.context = context;
		this.configuredSeeds = context.config().seeds().addresses();
		this.provider = context.config().seeds().provider();
		this.providerCall = new AsyncCall(context.runtime(), context.runtime().blockingExecutor());
	}

	/** Whether there are neither configured seeds nor a provider. */
	public boolean isEmpty() {
		return this.configuredSeeds.isEmpty() && this.provider == null;
	}

	/** Whether the seeds may resolve differently next time, as host names can. */
	boolean hasDynamicSeeds() {
		return this.provider != null || this.configuredSeeds.stream().anyMatch(SeedSource::isHostName);
	}

	static boolean isHostName(String address) {
		try {
			return Addresses.literal(JoinAddress.parse(address, 1).host()) == null;
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	/** Returns the configured seeds, and those that the provider found last. */
	public List<String> knownSeeds() {
		Set<String> all = new LinkedHashSet<>(this.configuredSeeds);
		all.addAll(
				this.lastDiscoveredSeeds.subList(0, Math.min(MAX_DISCOVERED_SEEDS, this.lastDiscoveredSeeds.size())));
		return List.copyOf(all);
	}

	/** Returns the last answers of the provider, or of those that it combines. */
	public List<Diagnosis.Provider> providerResults() {
		if (this.provider == null) {
			return List.of();
		}
		try {
			List<Diagnosis.Provider> parts = this.provider.answers();
			if (!parts.isEmpty()) {
				return parts;
			}
			return (this.lastProviderAttempt != null) ? List.of(new Diagnosis.Provider(this.provider.description(),
					this.lastDiscoveredSeeds.size(), this.lastProviderAttempt)) : List.of();
		}
		catch (Throwable ex) {
			logProviderFailure(String.valueOf(SafeText.printable(ex)));
			return List.of();
		}
	}

	/**
	 * Adds all seeds to a run as its last targets; the configured ones start immediately.
	 */
	void addSeedsTo(JoinRun run) {
		run.addSeeds(this.configuredSeeds);
		discoverSeeds((addresses) -> {
			if (this.provider != null && (this.providerFailureLogged || this.providerCall.isInProgress())) {
				run.markSeedsIncomplete();
			}
			run.addSeeds(addresses).finishAddingTargets();
		});
	}

	private void discoverSeeds(Consumer<List<String>> done) {
		if (this.provider == null) {
			done.accept(List.of());
			return;
		}
		if (this.pendingCallback != null) {
			done.accept(List.of());
			return;
		}
		this.pendingCallback = done;
		long generation = ++this.discoveryGeneration;
		if (this.providerCall.isInProgress()) {
			// The previous call has not returned, and calls to a provider must not
			// overlap.
			completeDiscovery(List.of());
			return;
		}
		SeedProvider asked = this.provider;
		this.providerCall.<ProviderResult>start(() -> callProvider(asked), this::onProviderResult);
		this.context.pauseDetector().schedule(PROVIDER_TIMEOUT.toNanos(), () -> {
			if (generation == this.discoveryGeneration && this.pendingCallback != null) {
				logProviderFailure("no answer within " + PROVIDER_TIMEOUT.toSeconds() + " s");
				completeDiscovery(List.of());
			}
		});
	}

	/** Runs off the event loop. A provider error must never stop the retries. */
	private ProviderResult callProvider(SeedProvider asked) {
		List<String> discovered = new ArrayList<>();
		String problem = null;
		try {
			for (String address : this.resolver.callProvider(asked)) {
				if (address != null && !address.isBlank()) {
					discovered.add(address);
				}
			}
		}
		catch (Throwable ex) {
			discovered.clear();
			problem = String.valueOf(SafeText.printable(ex));
			logger.debug("The seed provider has failed: {}", SafeText.describe(SafeText.printable(ex)));
		}
		return new ProviderResult(discovered, problem);
	}

	private void onProviderResult(@Nullable ProviderResult answer) {
		List<String> discovered = (answer != null) ? answer.addresses() : List.of();
		String failure = (answer != null) ? answer.failure() : "out of memory";
		this.lastDiscoveredSeeds = discovered;
		this.lastProviderAttempt = new Diagnosis.Attempt(this.context.runtime().wallClock(),
				(failure != null) ? SafeText.of(failure) : null);
		if (failure != null) {
			logProviderFailure(failure);
		}
		else if (this.providerFailureLogged) {
			this.providerFailureLogged = false;
			this.warningLimit.reset();
			logger.info("The seed provider answers again");
		}
		if (this.pendingCallback == null) {
			this.seedsReceivedAfterTimeout = discovered;
		}
		else {
			completeDiscovery(discovered);
		}
	}

	private void completeDiscovery(List<String> discovered) {
		Consumer<List<String>> done = this.pendingCallback;
		this.pendingCallback = null;
		Set<String> all = new LinkedHashSet<>(randomSubsetOf(this.seedsReceivedAfterTimeout));
		all.addAll(randomSubsetOf(discovered));
		this.seedsReceivedAfterTimeout = List.of();
		if (done != null) {
			done.accept(List.copyOf(all));
		}
	}

	private List<String> randomSubsetOf(List<String> discovered) {
		if (discovered.size() <= MAX_JOINS_PER_ATTEMPT) {
			return discovered;
		}
		List<String> some = new ArrayList<>(discovered);
		int count = Math.min(MAX_DISCOVERED_SEEDS, some.size());
		for (int i = 0; i < count; i++) {
			int other = i + this.context.runtime().random().nextInt(some.size() - i);
			some.set(i, some.set(other, some.get(i)));
		}
		return some.subList(0, count);
	}

	private void logProviderFailure(String problem) {
		if (!this.warningLimit.tryAcquire(this.context.now())) {
			logger.debug("The seed provider still fails: {}", SafeText.of(problem));
			return;
		}
		this.providerFailureLogged = true;
		logger.warn("The seed provider has failed, continuing with the other seeds: {}", SafeText.of(problem));
	}

}
