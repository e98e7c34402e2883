package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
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
import org.jspecify.annotations.Nullable;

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

	private boolean listsSelf;

	/** A lookup that has failed, or may have. */
	private @Nullable Lookup unresolved;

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
			this.runtime.execute(() -> onResolved(withoutSelf, !withoutSelf.equals(all), expired));
		}, this.runtime.blockingExecutor());
	}

	/** Can block, because it lists the network interfaces. */
	private Lookup withoutSelf(Lookup lookup) {
		return new Lookup(lookup.seed(),
				lookup.addresses().stream().filter((address) -> !this.localAddress.isOwnAddress(address)).toList(),
				lookup.error(), lookup.failure());
	}

	private void onResolved(List<Lookup> lookups, boolean self, Predicate<String> expired) {
		List<InetSocketAddress> current = new ArrayList<>();
		for (Lookup lookup : lookups) {
			if (!expired.test(lookup.seed())) {
				current.addAll(lookup.addresses());
			}
			if (lookup.failure() != null
					|| (lookup.error() != null && !this.fresh && JoinAddress.isHostName(lookup.seed()))) {
				this.unresolved = lookup;
			}
		}
		this.listsSelf |= self;
		this.others.addAll(current);
		this.evidence.onListed(current, self);
		this.run.addLookups(lookups);
		onPartEnded();
	}

	private void onPartEnded() {
		if (--this.open > 0) {
			return;
		}
		if (!this.sourceFailed) {
			recordAnswer();
		}
		this.run.finishAddingTargets();
	}

	/**
	 * A list has not failed if it leads to another member's address. This member's own
	 * name is weaker evidence, because the hosts file resolves it without a name server.
	 * Only a fresh lookup tells a failure from a name that does not exist.
	 */
	private void recordAnswer() {
		Lookup lookup = this.unresolved;
		if (hasNoNetwork()) {
			this.evidence.onFailed(
					new Advice("This machine had no network address when the member started.",
							"Start the application after its host has one, or set membership.advertise-address."),
					false);
		}
		else if (lookup == null || (this.fresh && !this.others.isEmpty())) {
			this.evidence.onAnswered(this.others, this.listsSelf);
		}
		else if (lookup.failure() != null) {
			IOException failure = lookup.failure();
			this.evidence.onFailed(
					new Advice(
							"The seed " + JoinAddress.describe(lookup.seed()) + " cannot be resolved: "
									+ SafeText.of(failure.getMessage()) + ".",
							"Check the name server, or correct the seed."),
					this.listsSelf || failure instanceof InconclusiveLookupException);
		}
	}

	/**
	 * Such a member cannot ask the seeds on other hosts, so their silence is no answer.
	 */
	private boolean hasNoNetwork() {
		return this.localAddress.advertised().getAddress().isLoopbackAddress()
				&& !this.localAddress.bound().getAddress().isLoopbackAddress()
				&& this.others.stream().anyMatch((address) -> !address.getAddress().isLoopbackAddress());
	}

}
