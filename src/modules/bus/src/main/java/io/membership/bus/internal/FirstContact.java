package io.membership.bus.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.internal.InternalCluster;
import io.membership.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a member with seeds has reached its cluster. Until then a topic has no
 * receivers, so it would discard every message and consider it acknowledged. Confined to
 * the event loop.
 */
final class FirstContact {

	/** How long a publisher or a shutdown waits for the first contact. */
	static final Duration WAIT = Duration.ofSeconds(5);

	/** How long messages are held if nothing waits for them. */
	private static final Duration HOLD = Duration.ofSeconds(30);

	private static final long POLL_NANOS = 20_000_000L;

	private final InternalCluster cluster;

	private final NodeRuntime runtime;

	private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

	private boolean missing;

	private long deadline;

	FirstContact(Cluster cluster) {
		this.cluster = InternalCluster.of(cluster);
		this.runtime = InternalCluster.of(cluster).runtime();
		this.missing = !cluster.memberlist().config().seeds().isEmpty();
		this.deadline = this.runtime.nanoTime() + HOLD.toNanos();
	}

	/** Polls until another member is present or the time is up. */
	void start() {
		if (!this.ended.isDone() && isIsolated() && this.missing && this.runtime.nanoTime() - this.deadline < 0) {
			this.runtime.schedule(POLL_NANOS, this::start);
		}
		else {
			this.ended.complete(null);
		}
	}

	/** Returns a future that completes on the event loop when holding ends. */
	CompletableFuture<?> ended() {
		return this.ended;
	}

	/** Limits the remaining time to {@link #WAIT}. */
	void hurry() {
		long limit = this.runtime.nanoTime() + WAIT.toNanos();
		if (limit - this.deadline < 0) {
			this.deadline = limit;
		}
	}

	/** Returns whether other members are expected, but none is present. */
	boolean isIsolated() {
		if (!this.missing && this.cluster.metrics().members(MemberStatus.FAILED) == 0) {
			return false;
		}
		boolean alone = this.cluster.allMembers()
			.stream()
			.noneMatch((member) -> member.isPresent() && !member.name().equals(this.cluster.name()));
		this.missing &= alone;
		return alone;
	}

}
