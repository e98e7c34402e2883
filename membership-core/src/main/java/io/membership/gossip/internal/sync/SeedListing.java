package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.advice.Advice;
import io.membership.gossip.internal.sync.SeedResolver.Lookup;
import io.membership.internal.runtime.dns.InconclusiveLookupException;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.SafeText;

/**
 * Resolves the seeds of one source for one {@link JoinRun}, hands each address to the run
 * as soon as it is known, and records whether the source has answered. Confined to the
 * event loop.
 */
final class SeedListing {

	private final NodeRuntime runtime;

	private final LocalAddress localAddress;

	private final SeedResolver resolver;

	private final JoinRun run;

	private final SourceEvidence evidence;

	private final boolean fresh;

	private final Set<String> seeds = new HashSet<>();

	/** The current addresses of other members. */
	private final Set<InetSocketAddress> others = new HashSet<>();

	/** The host names that lead to this member, until the name server is asked. */
	private final List<String> ownNames = new ArrayList<>();

	/** The lookups that have failed, or may have. */
	private final List<Lookup> unresolved = new ArrayList<>();

	private boolean listsSelf;

	/** Whether a current seed is not known to be on loopback. */
	private boolean needsNetwork;

	private boolean distrustsEmptyAnswer;

	private boolean sourceFailed;

	/** The open lookups, plus one until {@link #finish}. */
	private int open = 1;

	SeedListing(NodeRuntime runtime, LocalAddress localAddress, SeedResolver resolver, JoinRun run,
			SourceEvidence evidence, boolean fresh) {
		this.runtime = runtime;
		this.localAddress = localAddress;
		this.resolver = resolver;
		this.run = run;
		this.evidence = evidence;
		this.fresh = fresh;
		run.beginAddingTargets();
	}

	/**
	 * Adds seeds in their configured form. Each host name is resolved separately, so that
	 * a slow lookup delays no other seed.
	 * @param expired selects those that are worth a try, but are no longer current
	 */
	void add(Collection<String> added, Predicate<String> expired) {
		List<String> unknown = added.stream().filter(this.seeds::add).toList();
		this.run.expectLookups(unknown);
		Stream
			.concat(Stream.of(unknown.stream().filter((seed) -> !JoinAddress.isHostName(seed)).toList()),
					unknown.stream().filter(JoinAddress::isHostName).map(List::of))
			.filter((batch) -> !batch.isEmpty())
			.forEach((batch) -> resolve(batch, expired));
	}

	/** Declares that this source may list nobody only because there is no network. */
	void distrustEmptyAnswer() {
		this.distrustsEmptyAnswer = true;
	}

	/**
	 * Declares that the source adds nothing more.
	 * @param failed whether it has failed, which it records itself
	 */
	void finish(boolean failed) {
		this.sourceFailed = failed;
		onPartEnded();
	}

	private void resolve(List<String> batch, Predicate<String> expired) {
		this.open++;
		List<CompletableFuture<Lookup>> lookups = batch.stream()
			.map((seed) -> this.resolver.resolve(seed, this.fresh))
			.toList();
		CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new)).thenRunAsync(() -> {
			List<Lookup> all = lookups.stream().map(CompletableFuture::join).toList();
			List<Lookup> withoutSelf = all.stream().map(this::withoutSelf).toList();
			this.runtime.execute(() -> onResolved(all, withoutSelf, expired));
		}, this.runtime.blockingExecutor());
	}

	/** Can block, because it lists the network interfaces. */
	private Lookup withoutSelf(Lookup lookup) {
		return new Lookup(lookup.seed(),
				lookup.addresses().stream().filter((address) -> !this.localAddress.isOwnAddress(address)).toList(),
				lookup.error(), lookup.failure());
	}

	private void onResolved(List<Lookup> all, List<Lookup> lookups, Predicate<String> expired) {
		boolean self = !lookups.equals(all);
		this.needsNetwork |= all.stream().anyMatch((lookup) -> !expired.test(lookup.seed()) && !isOnLoopback(lookup));
		List<InetSocketAddress> current = new ArrayList<>();
		for (Lookup lookup : lookups) {
			if (!expired.test(lookup.seed())) {
				current.addAll(lookup.addresses());
			}
			if (JoinAddress.isHostName(lookup.seed())) {
				onNameResolved(lookup, self);
			}
		}
		this.listsSelf |= self;
		this.others.addAll(current);
		this.evidence.onListed(current, self);
		this.run.addLookups(lookups);
		onPartEnded();
	}

	private void onNameResolved(Lookup lookup, boolean self) {
		if (self) {
			this.ownNames.add(lookup.seed());
		}
		else if (lookup.failure() != null || (lookup.error() != null && !this.fresh)) {
			this.unresolved.add(lookup);
		}
	}

	private static boolean isOnLoopback(Lookup lookup) {
		return lookup.error() == null
				&& lookup.addresses().stream().allMatch((address) -> address.getAddress().isLoopbackAddress());
	}

	private void onPartEnded() {
		if (--this.open > 0) {
			return;
		}
		if (!this.ownNames.isEmpty() && this.unresolved.stream().anyMatch(SeedListing::isInconclusive)) {
			skipNamesOfWorkingDomains();
			return;
		}
		Optional<InetSocketAddress> remote = this.others.stream().filter(this::cannotReachThisMember).findFirst();
		if (this.localAddress.offline() && (this.needsNetwork || (this.distrustsEmptyAnswer && this.seeds.isEmpty()))) {
			this.evidence.onUnreachable(Advice.NO_NETWORK);
		}
		else if (remote.isPresent()) {
			this.evidence.onUnreachable(Advice.ofAdvertisedLoopback(this.localAddress.advertised(), remote.get()));
		}
		else if (!this.sourceFailed) {
			recordAnswer();
		}
		this.run.finishAddingTargets();
	}

	/** A member that is bound to loopback is confined to its host on purpose. */
	private boolean cannotReachThisMember(InetSocketAddress seed) {
		return this.localAddress.advertised().getAddress().isLoopbackAddress()
				&& !this.localAddress.bound().getAddress().isLoopbackAddress()
				&& !seed.getAddress().isLoopbackAddress();
	}

	/**
	 * A name server that knows this member would also know the others of its domain. The
	 * lookup of the seed does not show that, because the hosts file may have answered it.
	 */
	private void skipNamesOfWorkingDomains() {
		List<String> names = List.copyOf(this.ownNames);
		this.ownNames.clear();
		this.open++;
		this.runtime.blockingExecutor().execute(() -> {
			List<String> domains = names.stream().filter(this::isKnownToNameServer).map(SeedListing::domainOf).toList();
			this.runtime.execute(() -> {
				this.unresolved
					.removeIf((lookup) -> isInconclusive(lookup) && domains.contains(domainOf(lookup.seed())));
				onPartEnded();
			});
		});
	}

	/** Blocks. A server can answer for localhost without knowing any host. */
	private boolean isKnownToNameServer(String ownName) {
		return this.resolver.askNameServer(ownName)
			.anyMatch(
					(address) -> !address.getAddress().isLoopbackAddress() && this.localAddress.isOwnAddress(address));
	}

	private static String domainOf(String seed) {
		return JoinAddress.parse(seed, 1).host().toLowerCase(Locale.ROOT).replaceAll("^[^.]*|\\.$", "");
	}

	private static boolean isInconclusive(Lookup lookup) {
		return lookup.failure() instanceof InconclusiveLookupException;
	}

	/**
	 * The only running member may be behind the name that has failed, so the other seeds
	 * only let this one start after the minute. Only a fresh lookup tells a failure from
	 * a name that does not exist.
	 */
	private void recordAnswer() {
		if (this.localAddress.bound().getAddress().isLoopbackAddress()) {
			this.unresolved.removeIf(SeedListing::isInconclusive);
		}
		if (this.unresolved.isEmpty()) {
			this.evidence.onAnswered(this.others, this.listsSelf);
		}
		else if (this.fresh) {
			this.evidence.onFailed(explain(this.unresolved.getFirst()), this.listsSelf || !this.others.isEmpty()
					|| this.unresolved.stream().allMatch(SeedListing::isInconclusive));
		}
	}

	private static Advice explain(Lookup lookup) {
		return new Advice(
				"The seed " + JoinAddress.describe(lookup.seed()) + " cannot be resolved: "
						+ SafeText.of(Objects.requireNonNull(lookup.failure()).getMessage()) + ".",
				"Check the name server, or correct the seed.");
	}

}
