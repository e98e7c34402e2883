package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

import io.membership.gossip.internal.advice.Advice;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.sync.Verdict.Fact;
import org.jspecify.annotations.Nullable;

/**
 * Records what one source of seeds has answered: the configured list, or a provider. A
 * failure does not erase its addresses. Confined to the event loop.
 */
final class SourceEvidence {

	/** After an outage of a source, the other members need time to register again. */
	private static final Duration RECOVERY_TIME = Duration.ofSeconds(3);

	/** Twice as many as one attempt contacts. */
	private static final int MAX_ADDRESSES = 2 * SeedResolver.MAX_DISCOVERED_SEEDS;

	private final NodeContext context;

	private final Set<InetSocketAddress> addresses = new HashSet<>();

	private boolean listsSelf;

	/** Whether the latest result lets this member start after the minute. */
	private boolean answered;

	private @Nullable Advice failure = new Advice("A source of seeds has not answered.",
			"Check the name server and the seed providers.");

	/** Whether the failure is that the seeds cannot reach this member. */
	private boolean unreachable;

	private long recoveredAtNanos;

	SourceEvidence(NodeContext context) {
		this.context = context;
		this.recoveredAtNanos = context.now();
	}

	/** Records a part of an answer, so that a slow lookup does not hide the others. */
	void onListed(Collection<InetSocketAddress> others, boolean self) {
		this.listsSelf |= self;
		others.stream().limit(Math.max(0, MAX_ADDRESSES - this.addresses.size())).forEach(this.addresses::add);
		this.answered |= !others.isEmpty();
	}

	/** Records a whole answer, which replaces the earlier ones. */
	void onAnswered(Collection<InetSocketAddress> others, boolean self) {
		this.addresses.clear();
		this.listsSelf = false;
		onListed(others, self);
		this.answered = true;
		this.failure = null;
		this.unreachable = false;
	}

	/**
	 * Records a failure.
	 * @param inconclusive whether it may only mean that no other member exists yet
	 */
	void onFailed(Advice cause, boolean inconclusive) {
		this.answered = inconclusive;
		this.failure = this.unreachable ? this.failure : cause;
		this.recoveredAtNanos = this.context.now() + RECOVERY_TIME.toNanos();
	}

	/**
	 * Records that this member advertises loopback, although its seeds may be on other
	 * hosts. That remains the cause until an answer shows that they are not.
	 */
	void onUnreachable(Advice cause) {
		onFailed(cause, false);
		this.unreachable = true;
	}

	boolean isUnreachable() {
		return this.unreachable;
	}

	boolean lists(InetSocketAddress address) {
		return this.addresses.contains(address);
	}

	@Nullable Advice failure() {
		return this.failure;
	}

	void addFactsTo(Set<Fact> facts) {
		if (this.failure != null || this.context.now() - this.recoveredAtNanos < 0) {
			facts.add(this.unreachable ? Fact.NO_NETWORK : Fact.SOURCE_FAILED);
		}
		if (this.answered) {
			facts.add(Fact.SOURCE_ANSWERED);
		}
		if (this.listsSelf) {
			facts.add(Fact.SEED_ACCEPTS);
		}
	}

}
