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
	static final Duration PATIENCE = Duration.ofSeconds(5);

	/**
	 * Maximum number of seeds that one attempt joins: enough for members that pick
	 * different subsets to form one cluster, and few enough that a large cluster starting
	 * together does not exchange state between all pairs.
	 */
	static final int MAX_JOINED = 64;

	/** Maximum number of discovered addresses per attempt, most of which may be stale. */
	public static final int MAX_PROVIDED = Joiner.MAX_CONCURRENCY;

	private static final int MAX_ADDRESS_LENGTH = 512;

	/** Interval at which repeated failures are logged. */
	private static final Duration WARN_INTERVAL = Duration.ofMinutes(10);

	private static final Logger logger = LoggerFactory.getLogger(SeedSource.class);

	/** Addresses that the provider returned, or why it returned none. */
	private record Said(List<String> addresses, @Nullable String failure) {
	}

	private final NodeContext context;

	private final SeedResolver resolver;

	private final List<String> fixed;

	private final @Nullable SeedProvider provider;

	private @Nullable Consumer<List<String>> waiting;

	private final AsyncCall question;

	private List<String> late = List.of();

	private List<String> found = List.of();

	private Diagnosis.@Nullable Attempt last;

	private long token;

	private final RateLimit warnings = new RateLimit(WARN_INTERVAL);

	private boolean warned;

	public SeedSource(NodeContext context, SeedResolver resolver) {
		this.resolver = resolver;
		this.context = context;
		this.fixed = context.config().seeds().addresses();
		this.provider = context.config().seeds().provider();
		this.question = new AsyncCall(context.runtime(), context.runtime().blocking());
	}

	/** Whether there are neither configured seeds nor a provider. */
	public boolean isEmpty() {
		return this.fixed.isEmpty() && this.provider == null;
	}

	/** Whether the seeds may resolve differently next time, as host names can. */
	boolean isChanging() {
		return this.provider != null || this.fixed.stream().anyMatch(SeedSource::isHostName);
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
	public List<String> known() {
		Set<String> all = new LinkedHashSet<>(this.fixed);
		all.addAll(this.found.subList(0, Math.min(MAX_PROVIDED, this.found.size())));
		return List.copyOf(all);
	}

	/** Returns the last answers of the provider, or of those that it combines. */
	public List<Diagnosis.Provider> providers() {
		if (this.provider == null) {
			return List.of();
		}
		List<Diagnosis.Provider> parts = this.provider.answers();
		if (!parts.isEmpty()) {
			return parts;
		}
		return (this.last != null)
				? List.of(new Diagnosis.Provider(this.provider.description(), this.found.size(), this.last))
				: List.of();
	}

	/** Adds all seeds to a run and seals it; the configured ones start immediately. */
	void feed(JoinRun run) {
		run.addSeeds(this.fixed);
		discover((addresses) -> run.addSeeds(addresses).seal());
	}

	private void discover(Consumer<List<String>> done) {
		if (this.provider == null) {
			done.accept(List.of());
			return;
		}
		this.waiting = done;
		long generation = ++this.token;
		if (this.question.isOpen()) {
			// the previous call has still not returned
			answer(List.of());
			return;
		}
		SeedProvider asked = this.provider;
		this.question.<Said>ask(() -> ask(asked), this::answered);
		this.context.pauses().after(PATIENCE.toNanos(), () -> {
			if (generation == this.token && this.waiting != null) {
				warn("no answer within " + PATIENCE.toSeconds() + " s");
				answer(List.of());
			}
		});
	}

	/** Runs off the event loop. A provider error must never stop the retries. */
	private Said ask(SeedProvider asked) {
		List<String> discovered = new ArrayList<>();
		String problem = null;
		try {
			for (String address : this.resolver.discover(asked)) {
				if (address != null && !address.isBlank() && address.length() <= MAX_ADDRESS_LENGTH) {
					discovered.add(address);
				}
			}
		}
		catch (Throwable ex) {
			discovered.clear();
			problem = String.valueOf(ex);
			logger.debug("The seed provider has failed", ex);
		}
		return new Said(discovered, problem);
	}

	private void answered(@Nullable Said answer) {
		List<String> discovered = (answer != null) ? answer.addresses() : List.of();
		String failure = (answer != null) ? answer.failure() : "out of memory";
		this.found = discovered;
		this.last = new Diagnosis.Attempt(this.context.runtime().wallClock(),
				(failure != null) ? SafeText.of(failure) : null);
		if (failure != null) {
			warn(failure);
		}
		else if (this.warned) {
			this.warned = false;
			this.warnings.reset();
			logger.info("The seed provider answers again");
		}
		if (this.waiting == null) {
			this.late = discovered;
		}
		else {
			answer(discovered);
		}
	}

	private void answer(List<String> discovered) {
		Consumer<List<String>> done = this.waiting;
		this.waiting = null;
		Set<String> all = new LinkedHashSet<>(someOf(this.late));
		all.addAll(someOf(discovered));
		this.late = List.of();
		if (done != null) {
			done.accept(List.copyOf(all));
		}
	}

	private List<String> someOf(List<String> discovered) {
		if (discovered.size() <= MAX_JOINED) {
			return discovered;
		}
		List<String> some = new ArrayList<>(discovered);
		int count = Math.min(MAX_PROVIDED, some.size());
		for (int i = 0; i < count; i++) {
			int other = i + this.context.runtime().random().nextInt(some.size() - i);
			some.set(i, some.set(other, some.get(i)));
		}
		return some.subList(0, count);
	}

	private void warn(String problem) {
		if (!this.warnings.tryAcquire(this.context.now())) {
			logger.debug("The seed provider still fails: {}", SafeText.of(problem));
			return;
		}
		this.warned = true;
		logger.warn("The seed provider has failed, continuing with the other seeds: {}", SafeText.of(problem));
	}

}
