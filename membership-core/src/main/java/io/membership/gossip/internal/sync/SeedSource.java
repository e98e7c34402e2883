package io.membership.gossip.internal.sync;

import java.time.Duration;
import java.util.ArrayList;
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
import io.membership.gossip.internal.context.NodeContext;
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

	private final SeedResolver resolver;

	private final List<String> configuredSeeds;

	private final List<Provider> providers;

	public SeedSource(NodeContext context, SeedResolver resolver) {
		this.resolver = resolver;
		this.context = context;
		this.configuredSeeds = context.config().seeds().addresses();
		this.providers = resolver.providers().stream().map(Provider::new).toList();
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
		this.providers.forEach((provider) -> provider.lastSeeds.stream().limit(SeedResolver.MAX_DISCOVERED_SEEDS).forEach(all::add));
		return List.copyOf(all);
	}

	/** Returns the last answers of the providers. */
	public List<Diagnosis.Provider> providerResults() {
		return this.providers.stream().flatMap((provider) -> provider.results().stream()).toList();
	}

	/**
	 * Adds all seeds to a run as its last targets, each as soon as it is known. The run's
	 * seeds are incomplete unless every provider answers in time and without an error.
	 */
	void addSeedsTo(JoinRun run) {
		run.addSeeds(this.configuredSeeds);
		OpenRun open = new OpenRun(run, new ArrayList<>(this.providers));
		this.providers.forEach((provider) -> provider.ask(open));
		if (this.providers.isEmpty()) {
			run.finishAddingTargets();
		}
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

	/** A run, and the providers that it still waits for. */
	private record OpenRun(JoinRun run, List<Provider> awaited) {

		void onAnswer(Provider provider, List<String> seeds, boolean complete) {
			if (!complete) {
				this.run.markSeedsIncomplete();
			}
			this.run.addSeeds(seeds);
			this.awaited.remove(provider);
			if (this.awaited.isEmpty()) {
				this.run.finishAddingTargets();
			}
		}

	}

	/** One provider, its open call and the runs that wait for it. */
	private final class Provider {

		private final NodeContext context = SeedSource.this.context;

		private final SeedProvider provider;

		/** Empty during a call only if the call has timed out. */
		private final List<OpenRun> waitingRuns = new ArrayList<>();

		private final RateLimit warningLimit = new RateLimit(WARN_INTERVAL);

		private @Nullable CompletableFuture<?> openCall;

		/** The answer to a call that had timed out, until the next run takes it. */
		private List<String> lateSeeds = List.of();

		private List<String> lastSeeds = List.of();

		private Diagnosis.@Nullable Attempt lastAttempt;

		Provider(SeedProvider provider) {
			this.provider = provider;
		}

		void ask(OpenRun run) {
			if (this.openCall != null && this.waitingRuns.isEmpty()) {
				run.onAnswer(this, List.of(), false);
				return;
			}
			run.run().addSeeds(randomSubsetOf(this.lateSeeds));
			this.lateSeeds = List.of();
			this.waitingRuns.add(run);
			if (this.openCall == null) {
				startCall();
			}
		}

		private void startCall() {
			CompletableFuture<List<String>> call = whenCallable()
				.thenCompose((ready) -> SeedSource.this.resolver.callProvider(this.provider));
			this.openCall = call;
			call.whenComplete((seeds, failure) -> this.context.runtime().execute(() -> onCallEnded(seeds, failure)));
			this.context.pauseDetector().schedule(PROVIDER_TIMEOUT.toNanos(), () -> {
				if (this.openCall == call) {
					onFailure("no answer within " + PROVIDER_TIMEOUT.toSeconds() + " s");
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
				Throwable cause = SafeText.printable(Futures.unwrapCompletionException(failure));
				logger.debug("A seed provider has failed: {}", SafeText.describe(cause));
				onFailure(String.valueOf(cause));
				return;
			}
			if (this.lastAttempt != null && this.lastAttempt.error() != null) {
				this.warningLimit.reset();
				logger.info("The seed provider '{}' has recovered", name());
			}
			this.lateSeeds = this.waitingRuns.isEmpty() ? seeds : List.of();
			answerWaitingRuns(seeds, null);
		}

		private void onFailure(String problem) {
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
			List<OpenRun> runs = List.copyOf(this.waitingRuns);
			this.waitingRuns.clear();
			List<String> subset = randomSubsetOf(seeds);
			runs.forEach((run) -> run.onAnswer(this, subset, error == null));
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
