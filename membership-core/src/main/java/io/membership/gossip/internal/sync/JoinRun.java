package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.membership.Addresses;
import io.membership.gossip.JoinResult;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.context.NodeContext;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to join through many addresses, in which a silent address, name server or
 * seed provider does not delay the others. As in Happy Eyeballs (RFC 8305), more
 * exchanges start after a short delay while earlier ones are still open: the concurrency
 * doubles with each delay in which none succeeds. Once a member is reached, the result is
 * reported without waiting for timeouts, and open exchanges continue in the background.
 * If the application merges states, only silent addresses are left behind, because the
 * first member to answer may be as new as this one while a slow one has the state.
 * Confined to the event loop.
 */
final class JoinRun implements Joiner.Listener {

	private static final int INITIAL_CONCURRENCY = 8;

	private static final long STAGGER_NANOS = 200_000_000L;

	/**
	 * Once a member has been reached, the result is reported after this many ticks
	 * without another success, even if exchanges are still open.
	 */
	private static final int IDLE_TICKS_BEFORE_REPORT = 5;

	private final Joiner joiner;

	private final NodeContext context;

	private final int requiredSuccesses;

	private final Predicate<InetSocketAddress> addressFilter;

	private final Consumer<JoinAttempt> onComplete;

	private final Set<String> seeds = new HashSet<>();

	private final Set<InetSocketAddress> resolvedAddresses = new HashSet<>();

	private final Deque<Map.Entry<InetSocketAddress, String>> pendingTargets = new ArrayDeque<>();

	/** The seeds and addresses whose lookup or exchange is open. */
	private final Set<String> unansweredSeeds = new LinkedHashSet<>();

	private final Map<String, String> failures = new LinkedHashMap<>();

	/** The exchanges in the result, until the delegates have handled their states. */
	private final Map<InetSocketAddress, CompletableFuture<Boolean>> merges = new LinkedHashMap<>();

	private final CompletableFuture<@Nullable Void> targetsKnown = new CompletableFuture<>();

	private final CompletableFuture<JoinAttempt> reported = new CompletableFuture<>();

	/** One for the creator and each {@link #beginAddingTargets()}, until they finish. */
	private int pendingAddressSources = 1;

	private int concurrencyLimit;

	private int runningExchanges;

	private int ticksWithoutSuccess;

	private boolean tickScheduled;

	private int reachedCount;

	private @Nullable InetSocketAddress firstReachedAddress;

	private boolean foundNewMembers;

	private boolean foundReusedAddress;

	JoinRun(Joiner joiner, NodeContext context, int requiredSuccesses, Predicate<InetSocketAddress> addressFilter,
			Consumer<JoinAttempt> onComplete) {
		this.joiner = joiner;
		this.context = context;
		this.requiredSuccesses = requiredSuccesses;
		this.addressFilter = addressFilter;
		this.onComplete = onComplete;
		this.concurrencyLimit = Math.min(requiredSuccesses, INITIAL_CONCURRENCY);
	}

	/** Announces seeds in their configured form, whose lookups will follow. */
	void expectLookups(Collection<String> seeds) {
		this.seeds.addAll(seeds);
		this.unansweredSeeds.addAll(seeds);
	}

	/** Adds addresses that are joined only if the named member is still there. */
	JoinRun addMembers(Collection<Map.Entry<InetSocketAddress, String>> members) {
		this.pendingTargets.addAll(members);
		return this;
	}

	/** Keeps the run open until one more call of {@link #finishAddingTargets()}. */
	void beginAddingTargets() {
		this.pendingAddressSources++;
	}

	/** Declares that the caller will add nothing more. */
	JoinRun finishAddingTargets() {
		this.pendingAddressSources--;
		startExchangesOrFinish();
		if (this.pendingAddressSources == 0) {
			this.targetsKnown.complete(null);
		}
		return this;
	}

	CompletableFuture<?> whenTargetsKnown() {
		return this.targetsKnown;
	}

	CompletableFuture<JoinAttempt> whenReported() {
		return this.reported;
	}

	/** Joins the addresses of resolved seeds. */
	void addLookups(List<SeedResolver.Lookup> lookups) {
		Set<InetSocketAddress> added = new LinkedHashSet<>();
		for (SeedResolver.Lookup lookup : lookups) {
			this.unansweredSeeds.remove(lookup.seed());
			if (lookup.error() != null) {
				this.failures.put(JoinAddress.describe(lookup.seed()), lookup.error());
			}
			for (InetSocketAddress address : lookup.addresses()) {
				if (this.resolvedAddresses.add(address) && this.addressFilter.test(address)) {
					added.add(address);
				}
			}
		}
		this.pendingTargets.removeIf((member) -> added.contains(member.getKey()));
		added.forEach((address) -> this.pendingTargets.add(Map.entry(address, Joiner.ANY_NODE_NAME)));
		startExchangesOrFinish();
	}

	private void startExchangesOrFinish() {
		if (this.joiner.isClosed() || this.reachedCount >= this.requiredSuccesses) {
			this.pendingTargets.clear();
		}
		while (this.runningExchanges < this.concurrencyLimit && !this.pendingTargets.isEmpty()) {
			Map.Entry<InetSocketAddress, String> target = this.pendingTargets.remove();
			this.runningExchanges++;
			this.unansweredSeeds.add(Addresses.format(target.getKey()));
			this.joiner.verifyNameAndJoin(target.getKey(), target.getValue(), this);
		}
		if (this.runningExchanges == 0 && this.pendingAddressSources == 0) {
			reportResult();
		}
		else if (!this.tickScheduled
				&& (!this.pendingTargets.isEmpty() || (this.reachedCount > 0 && !this.reported.isDone()))) {
			this.tickScheduled = true;
			this.context.pauseDetector().schedule(STAGGER_NANOS, this::onStaggerTick);
		}
	}

	private void onStaggerTick() {
		this.tickScheduled = false;
		this.ticksWithoutSuccess++;
		if (this.pendingTargets.isEmpty()) {
			if (this.joiner.awaitsStateFor(this)) {
				this.ticksWithoutSuccess = 0;
			}
			if (this.reachedCount > 0 && this.ticksWithoutSuccess >= IDLE_TICKS_BEFORE_REPORT) {
				reportResult();
			}
		}
		else if (this.ticksWithoutSuccess > 0) {
			this.concurrencyLimit = Math.max(this.concurrencyLimit,
					Math.min(2 * this.concurrencyLimit, this.joiner.maxConcurrency()));
		}
		startExchangesOrFinish();
	}

	@Override
	public void onExchangeSucceeded(InetSocketAddress address, PushPull.MergeResult merged) {
		if (!merged.reachedOnlySelf()) {
			this.reachedCount++;
			// The next tick increments the counter. If it is already scheduled, start at
			// -1, because its period contains this success.
			this.ticksWithoutSuccess = this.tickScheduled ? -1 : 0;
			this.firstReachedAddress = (this.firstReachedAddress != null) ? this.firstReachedAddress : address;
			this.foundNewMembers |= merged.foundNewMembers();
			if (this.reported.isDone()) {
				this.joiner.scheduleFollowUpPushPull();
			}
			else {
				this.merges.put(address, merged.handled());
			}
		}
		onExchangeEnded(address);
	}

	@Override
	public void onExchangeFailed(InetSocketAddress address, String reason, boolean addressReused) {
		this.failures.put(Addresses.format(address), reason);
		this.foundReusedAddress |= addressReused;
		onExchangeEnded(address);
	}

	private void onExchangeEnded(InetSocketAddress address) {
		this.unansweredSeeds.remove(Addresses.format(address));
		this.runningExchanges--;
		startExchangesOrFinish();
	}

	private void reportResult() {
		if (this.reported.isDone()) {
			return;
		}
		if (this.reachedCount > 0) {
			this.joiner.scheduleFollowUpPushPull();
		}
		Map<String, String> all = new LinkedHashMap<>(this.failures);
		for (String seed : this.seeds) {
			String brackets = (this.reachedCount == 0 && !all.isEmpty()) ? JoinAddress.bracketAdvice(seed) : null;
			if (brackets != null) {
				all.put(JoinAddress.describe(seed), brackets);
			}
		}
		this.unansweredSeeds.forEach((seed) -> all.put(JoinAddress.describe(seed),
				"no answer yet; the attempt continues in the background"));
		JoinResult result = new JoinResult(this.reachedCount, all);
		JoinAttempt attempt = new JoinAttempt(result, Set.copyOf(this.resolvedAddresses), this.firstReachedAddress,
				this.foundNewMembers, this.foundReusedAddress, whenMerged(result));
		this.reported.complete(attempt);
		this.onComplete.accept(attempt);
	}

	private CompletableFuture<JoinResult> whenMerged(JoinResult result) {
		return CompletableFuture.allOf(this.merges.values().toArray(CompletableFuture[]::new)).thenApply((done) -> {
			List<InetSocketAddress> failed = this.merges.entrySet()
				.stream()
				.filter((merge) -> !merge.getValue().join())
				.map(Map.Entry::getKey)
				.toList();
			Map<String, String> all = new LinkedHashMap<>(result.failures());
			failed.forEach((address) -> all.put(Addresses.format(address),
					"its state has arrived, but the delegate has not merged it; see this member's log"));
			return new JoinResult(result.reached() - failed.size(), all);
		});
	}

}
