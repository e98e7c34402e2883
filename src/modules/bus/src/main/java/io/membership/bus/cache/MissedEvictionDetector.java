package io.membership.bus.cache;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.ClusterMember;
import io.membership.Internal;
import io.membership.MemberChange;
import io.membership.SafeText;
import io.membership.Subscription;
import io.membership.cluster.Cluster;
import io.membership.gossip.Member;
import io.membership.gossip.MemberlistMetrics;
import io.membership.runtime.NodeRuntime;
import io.membership.spring.lifecycle.MembershipLifecycle;
import io.membership.spring.lifecycle.MembershipTransportLifecycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clears the listed caches whenever this member may have missed an eviction that is not
 * reported as lost. Loss reports cover only events that were sent to this member, and
 * only while a member that knows of them survives.
 */
@Internal
public final class MissedEvictionDetector extends MembershipLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(MissedEvictionDetector.class);

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	/** After a shorter pause, the others still know this member, or suspect it. */
	private static final Duration LONG_PAUSE = Duration.ofSeconds(10);

	private final Cluster cluster;

	private final ClusterCaches caches;

	private volatile @Nullable Subscription subscription;

	/**
	 * Creates the detector, which starts after the remote events.
	 * @param cluster the member
	 * @param caches the caches to clear
	 */
	public MissedEvictionDetector(Cluster cluster, ClusterCaches caches) {
		super(MembershipTransportLifecycle.PHASE + 2);
		this.cluster = cluster;
		this.caches = caches;
	}

	@Override
	public void start() {
		Watch watch = new Watch();
		this.subscription = watch.members;
		this.caches.started(this.cluster.name());
		watch.schedule();
	}

	@Override
	protected CompletableFuture<?> end() {
		Subscription running = this.subscription;
		this.subscription = null;
		if (running != null) {
			running.close();
		}
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public boolean isRunning() {
		return this.subscription != null;
	}

	private void changed(MemberChange change, ClusterMember member) {
		if (member.name().equals(this.cluster.name())) {
			return;
		}
		switch (change) {
			case JOINED -> {
				clear(member.name(), "has joined");
				this.caches.reportEarlierEvictions(member.name());
			}
			case FAILED -> clear(member.name(), "has failed");
			case LEFT -> clear(member.name(), "has left");
			default -> {
				// a member that stays connected retransmits its evictions
			}
		}
	}

	private void clear(String member, String what) {
		this.caches.clearAll(ClearReason.MEMBERSHIP_CHANGE, SafeText.of(member) + " " + what);
	}

	/** Polls for the conditions that cause no member event. One check runs at a time. */
	private final class Watch {

		private final Cluster cluster = MissedEvictionDetector.this.cluster;

		private final ClusterCaches caches = MissedEvictionDetector.this.caches;

		private final NodeRuntime runtime = this.cluster.runtime();

		private final Subscription members = this.cluster.subscribeToMembers(MissedEvictionDetector.this::changed);

		/** The run IDs of the members at the last check. */
		private Map<String, Long> runs = runs();

		private long refutations = refutations();

		/** By the wall clock, because the monotonic one stops in a suspended machine. */
		private Instant checked = this.runtime.wallClock();

		private void schedule() {
			this.runtime.execute(() -> this.runtime.schedule(INTERVAL.toNanos(),
					() -> this.runtime.blocking().execute(this::check)));
		}

		@SuppressWarnings("ReferenceEquality")
		private void check() {
			if (MissedEvictionDetector.this.subscription != this.members) {
				return;
			}
			try {
				checkThisMember();
				checkRestarts();
			}
			catch (RuntimeException ex) {
				logger.warn("Could not notify a restarted member of earlier cache evictions", ex);
			}
			finally {
				schedule();
			}
		}

		private void checkThisMember() {
			Instant now = this.runtime.wallClock();
			long refuted = refutations();
			if (now.isAfter(this.checked.plus(LONG_PAUSE))) {
				this.caches.clearAll(ClearReason.DISCONNECTED, "this member was paused");
			}
			else if (refuted != this.refutations) {
				this.caches.clearAll(ClearReason.DISCONNECTED, "this member was suspected");
			}
			this.checked = now;
			this.refutations = refuted;
		}

		/** A member that restarts before its failure is detected causes no event. */
		private void checkRestarts() {
			Map<String, Long> before = this.runs;
			this.runs = runs();
			this.runs.forEach((name, run) -> {
				if (!run.equals(before.getOrDefault(name, run))) {
					clear(name, "has restarted");
					this.caches.reportEarlierEvictions(name);
				}
			});
		}

		private Map<String, Long> runs() {
			Map<String, Long> current = new HashMap<>();
			for (Member member : this.cluster.memberlist().members()) {
				current.put(member.name(), member.state().run());
			}
			return current;
		}

		private long refutations() {
			return this.cluster.memberlist().metrics().count(MemberlistMetrics.Counter.REFUTATIONS);
		}

	}

}
