package io.membership.gossip.internal.sync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.membership.gossip.Diagnosis;
import io.membership.gossip.SeedProvider;
import io.membership.gossip.internal.Exposure;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.advice.Advice;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.internal.runtime.dns.InconclusiveLookupException;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.internal.spi.CompositeSeedProvider;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Finds the addresses to join: the configured seeds, and those of each
 * {@link SeedProvider}. Providers are called concurrently, and runs that overlap share a
 * call. Confined to the event loop, except for the calls themselves.
 */
public final class SeedSource {

	/** Timeout after which an attempt ends without a provider's seeds. */
	static final Duration PROVIDER_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * Number of successful joins after which an attempt starts no more: enough for
	 * members that pick different subsets to form one cluster, and few enough that a
	 * large cluster starting together does not exchange state between all pairs.
	 */
	static final int MAX_JOINS_PER_ATTEMPT = 64;

	/** Interval at which repeated failures are logged. */
	private static final Duration WARN_INTERVAL = Duration.ofMinutes(10);

	private static final Logger logger = LoggerFactory.getLogger(SeedSource.class);

	private final NodeContext context;

	private final LocalAddress localAddress;

	private final SeedResolver resolver;

	private final List<String> configuredSeeds;

	private final @Nullable SourceEvidence configuredEvidence;

	private final List<Provider> providers;

	public SeedSource(NodeContext context, LocalAddress localAddress, SeedResolver resolver, JoinEvidence evidence) {
		this.localAddress = localAddress;
		this.resolver = resolver;
		this.context = context;
		this.configuredSeeds = context.config().seeds().addresses();
		this.configuredEvidence = this.configuredSeeds.isEmpty() ? null : evidence.newSource();
		this.providers = resolver.providers().stream().map((each) -> new Provider(each, evidence.newSource())).toList();
	}

	/** Whether there are neither configured seeds nor a provider. */
	public boolean isEmpty() {
		return this.configuredSeeds.isEmpty() && this.providers.isEmpty();
	}

	/** Whether the seeds may resolve differently next time, as host names can. */
	boolean hasDynamicSeeds() {
		return !this.providers.isEmpty() || this.configuredSeeds.stream().anyMatch(JoinAddress::isHostName);
	}

	/** Returns the configured seeds, and those that the providers found last. */
	public List<String> knownSeeds() {
		Set<String> all = new LinkedHashSet<>(this.configuredSeeds);
		this.providers.forEach(
				(provider) -> provider.lastSeeds.stream().limit(SeedResolver.MAX_DISCOVERED_SEEDS).forEach(all::add));
		return List.copyOf(all);
	}

	/** Returns the last answers of the providers. */
	public List<Diagnosis.Provider> providerResults() {
		return this.providers.stream().flatMap((provider) -> provider.results().stream()).toList();
	}

	/**
	 * Adds all seeds to a run as its last targets, each as soon as it is known.
	 * @param fresh whether to bypass the JVM's cache of host names
	 */
	JoinRun addSeedsTo(JoinRun run, boolean fresh) {
		if (this.configuredEvidence != null) {
			addAll(this.configuredSeeds, newListing(run, this.configuredEvidence, fresh));
		}
		this.providers.forEach((provider) -> provider.ask(newListing(run, provider.evidence, fresh)));
		return run.finishAddingTargets();
	}

	/** Adds other addresses to a run. They are no seeds, so they prove no refusal. */
	void addTo(JoinRun run, Collection<String> addresses) {
		addAll(addresses, newListing(run, new SourceEvidence(this.context), false));
		run.finishAddingTargets();
	}

	private SeedListing newListing(JoinRun run, SourceEvidence evidence, boolean fresh) {
		return new SeedListing(this.context.runtime(), this.localAddress, this.resolver, run, evidence, fresh);
	}

	private static void addAll(Collection<String> seeds, SeedListing listing) {
		listing.add(seeds, (seed) -> false);
		listing.finish(false);
	}

	private List<String> randomSubsetOf(List<String> discovered) {
		if (discovered.size() <= MAX_JOINS_PER_ATTEMPT) {
			return discovered;
		}
		List<String> some = new ArrayList<>(discovered);
		int count = Math.min(SeedResolver.MAX_DISCOVERED_SEEDS, some.size());
		for (int i = 0; i < count; i++) {
			int other = i + this.context.runtime().random().nextInt(some.size() - i);
			some.set(i, some.set(other, some.get(i)));
		}
		return some.subList(0, count);
	}

	/** One provider, its open call and the runs that wait for it. */
	private final class Provider {

		private final NodeContext context = SeedSource.this.context;

		private final SeedProvider provider;

		private final SourceEvidence evidence;

		/** Empty during a call only if the call has timed out. */
		private final List<SeedListing> waitingRuns = new ArrayList<>();

		private final RateLimit warningLimit = new RateLimit(WARN_INTERVAL);

		private @Nullable CompletableFuture<?> openCall;

		/**
		 * The answer to the previous call, if that had timed out. It stands in for the
		 * next late one, so that a slow provider does not count as a failed one.
		 */
		private @Nullable List<String> lateSeeds;

		private List<String> lastSeeds = List.of();

		private Diagnosis.@Nullable Attempt lastAttempt;

		Provider(SeedProvider provider, SourceEvidence evidence) {
			this.provider = provider;
			this.evidence = evidence;
		}

		void ask(SeedListing run) {
			// A seed table can be on this machine, and fails if it is unreachable.
			if (!(this.provider instanceof AnnouncingSeedProvider)) {
				run.distrustEmptyAnswer();
			}
			if (this.lateSeeds != null) {
				run.add(randomSubsetOf(this.lateSeeds), this::isExpired);
			}
			if (this.openCall != null && this.waitingRuns.isEmpty()) {
				run.finish(this.lateSeeds == null);
				return;
			}
			this.waitingRuns.add(run);
			if (this.openCall == null) {
				startCall();
			}
		}

		@SuppressWarnings("ReferenceEquality")
		private void startCall() {
			CompletableFuture<List<String>> call = whenCallable()
				.thenCompose((ready) -> SeedSource.this.resolver.callProvider(this.provider));
			this.openCall = call;
			call.whenComplete((seeds, failure) -> this.context.runtime().execute(() -> onCallEnded(seeds, failure)));
			this.context.pauseDetector().schedule(PROVIDER_TIMEOUT.toNanos(), () -> {
				if (this.openCall == call) {
					onFailure("no answer within " + PROVIDER_TIMEOUT.toSeconds() + " s", false);
				}
			});
		}

		/**
		 * A member on one machine concludes from a single answer that it is the first. If
		 * it looks only after it has announced itself, two cannot both miss each other.
		 */
		private CompletableFuture<?> whenCallable() {
			return (this.context.config().seeds().provider() instanceof CompositeSeedProvider composite
					&& Exposure.isOnOneMachine(this.context.config())) ? composite.whenAnnounced(this.provider)
							: CompletableFuture.completedFuture(null);
		}

		private void onCallEnded(List<String> seeds, @Nullable Throwable failure) {
			this.openCall = null;
			if (failure != null) {
				Throwable thrown = Futures.unwrapCompletionException(failure);
				Throwable cause = SafeText.printable(thrown);
				logger.debug("A seed provider has failed: {}", SafeText.describe(cause));
				this.lateSeeds = null;
				onFailure(String.valueOf(cause), thrown instanceof InconclusiveLookupException);
				return;
			}
			if (this.lastAttempt != null && this.lastAttempt.error() != null) {
				this.warningLimit.reset();
				logger.info("The seed provider '{}' has recovered", name());
			}
			this.lateSeeds = this.waitingRuns.isEmpty() ? seeds : null;
			answerWaitingRuns(seeds, null);
		}

		private void onFailure(String problem, boolean inconclusive) {
			if (this.lateSeeds == null) {
				this.evidence.onFailed(Advice.ofFailedProvider(name(), SafeText.of(problem)), inconclusive);
			}
			if (!this.waitingRuns.isEmpty()) {
				this.context.metrics().increment(Counter.SEED_PROVIDER_FAILURES);
			}
			logger.atLevel(this.warningLimit.tryAcquire(this.context.now()) ? Level.WARN : Level.DEBUG)
				.log("The seed provider '{}' has failed: {}", name(), SafeText.of(problem));
			answerWaitingRuns(List.of(), SafeText.of(problem));
		}

		private void answerWaitingRuns(List<String> seeds, @Nullable String error) {
			this.lastSeeds = seeds;
			this.lastAttempt = new Diagnosis.Attempt(this.context.runtime().wallClock(), error);
			List<SeedListing> runs = List.copyOf(this.waitingRuns);
			this.waitingRuns.clear();
			List<String> subset = randomSubsetOf(seeds);
			for (SeedListing run : runs) {
				run.add(subset, this::isExpired);
				run.finish(error != null && this.lateSeeds == null);
			}
		}

		private boolean isExpired(String seed) {
			return this.provider instanceof AnnouncingSeedProvider announcing && announcing.isExpired(seed);
		}

		List<Diagnosis.Provider> results() {
			List<Diagnosis.Provider> reported = orElse(() -> List.copyOf(this.provider.answers()), List.of());
			return (!reported.isEmpty() || this.lastAttempt == null) ? reported
					: List.of(new Diagnosis.Provider(name(), this.lastSeeds.size(), this.lastAttempt));
		}

		private String name() {
			return orElse(() -> SafeText.of(this.provider.description()), this.provider.getClass().getName());
		}

		/** Keeps an error of the application's code from stopping the event loop. */
		private static <T> T orElse(Supplier<T> call, T fallback) {
			try {
				return call.get();
			}
			catch (Throwable ex) {
				logger.debug("A seed provider cannot describe itself: {}", SafeText.describe(SafeText.printable(ex)));
				return fallback;
			}
		}

	}

}
