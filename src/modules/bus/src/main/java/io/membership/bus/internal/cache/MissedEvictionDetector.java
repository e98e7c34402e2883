package io.membership.bus.internal.cache;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.Subscription;
import io.membership.cluster.Cluster;
import io.membership.cluster.internal.InternalCluster;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.spring.internal.lifecycle.MembershipLifecycle;
import io.membership.spring.internal.lifecycle.MembershipTransportLifecycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clears the listed caches whenever this member may have missed an eviction that is not
 * reported as lost. Loss reports cover only events that were sent to this member, and
 * only while a member that knows of them survives.
 * <p>
 * Only members with the same cache scope can cause that, so each member announces its
 * scope in a tag.
 */
public final class MissedEvictionDetector extends MembershipLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(MissedEvictionDetector.class);

	/** Holds a hash of the scope, which takes little of the limited room for tags. */
	private static final String TAG = "_cache";

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	/** After a shorter pause, the others still know this member, or suspect it. */
	private static final Duration LONG_PAUSE = Duration.ofSeconds(10);

	private final Cluster cluster;

	private final DefaultClusterCaches caches;

	private final String scope;

	/** The live members that have announced the same scope. */
	private final Set<String> sharing = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean warned = new AtomicBoolean();

	private volatile @Nullable Subscription subscription;

	/** Starts in the lifecycle phase after the remote events. */
	public MissedEvictionDetector(Cluster cluster, DefaultClusterCaches caches) {
		super(MembershipTransportLifecycle.PHASE + 2);
		this.cluster = cluster;
		this.caches = caches;
		this.scope = Integer.toHexString(caches.scope().hashCode());
	}

	@Override
	public void start() {
		Watch watch = new Watch();
		this.subscription = watch.members;
		this.sharing.clear();
		this.cluster.allMembers().stream().filter(this::hasScope).map(ClusterMember::name).forEach(this.sharing::add);
		announceScope();
		this.caches.started(this.cluster.name(), this::isOutOfScope);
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
			case JOINED, UPDATED -> {
				// the tag of a starting member can follow its join
				if (hasScope(member) && (this.sharing.add(member.name()) || change == MemberChange.JOINED)) {
					clear(member.name(), "has joined");
					this.caches.reportEarlierEvictions(member.name());
				}
			}
			case FAILED, LEFT -> {
				if (this.sharing.remove(member.name()) || hasScope(member)) {
					clear(member.name(), (change == MemberChange.LEFT) ? "has left" : "has failed");
				}
			}
			default -> {
				// a member that stays connected retransmits its evictions
			}
		}
	}

	private boolean hasScope(ClusterMember member) {
		return this.scope.equals(member.tags().get(TAG));
	}

	private boolean isOutOfScope(String name) {
		return !this.sharing.contains(name)
				&& this.cluster.member(name).filter((known) -> !hasScope(known)).isPresent();
	}

	/** Sets the tag unless it is there. The application may replace all its tags. */
	private void announceScope() {
		if (this.cluster.member(this.cluster.name()).filter(this::hasScope).isPresent()) {
			return;
		}
		this.cluster.updateTags(Map.of(TAG, this.scope)).whenComplete((done, failure) -> {
			if (failure != null && this.warned.compareAndSet(false, true)) {
				logger.warn("Could not set the tag {}, so caches may stay stale after this member joins or fails", TAG,
						failure);
			}
		});
	}

	private void clear(String member, String what) {
		this.caches.clearAll(ClearReason.MEMBERSHIP_CHANGE, SafeText.of(member) + " " + what);
	}

	/** Polls for the conditions that cause no member event. One check runs at a time. */
	private final class Watch {

		private final Cluster cluster = MissedEvictionDetector.this.cluster;

		private final DefaultClusterCaches caches = MissedEvictionDetector.this.caches;

		private final NodeRuntime runtime = InternalCluster.of(this.cluster).runtime();

		private final Subscription members = this.cluster.subscribeToMembers(MissedEvictionDetector.this::changed);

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
				announceScope();
				checkThisMember();
			}
			catch (RuntimeException ex) {
				logger.warn("Could not check whether cache evictions were missed", ex);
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

		private long refutations() {
			return InternalMemberlist.of(this.cluster.memberlist())
				.metrics()
				.count(MemberlistMetrics.Counter.REFUTATIONS);
		}

	}

}
