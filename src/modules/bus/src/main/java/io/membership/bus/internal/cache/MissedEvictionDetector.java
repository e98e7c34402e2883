package io.membership.bus.internal.cache;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.ClusterMember;
import io.membership.ConfigException;
import io.membership.MemberChange;
import io.membership.Subscription;
import io.membership.cluster.Cluster;
import io.membership.cluster.LifecycleState;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.SafeText;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;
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
	private static final String SCOPE_TAG = "_cache";

	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

	/**
	 * A longer pause of this process clears the caches. After a shorter one, the other
	 * members either still send their evictions to this member, or have suspected it,
	 * which also clears the caches.
	 */
	private static final Duration MAX_PAUSE_BEFORE_CLEAR = Duration.ofSeconds(10);

	/**
	 * The delays after a member's departure at which the caches are cleared again. A task
	 * on that instance can keep running and change data that the others have already
	 * reloaded, but can no longer send the eviction. The leave cannot wait for such
	 * tasks, because a polling task would delay every shutdown (see {@code
	 * PendingWorkLifecycle}).
	 */
	private static final List<Long> REPEAT_NANOS = List.of(TimeUnit.SECONDS.toNanos(30), TimeUnit.MINUTES.toNanos(5));

	/**
	 * For each delay in {@link #REPEAT_NANOS} whose clear is pending, the monotonic time
	 * at which it became pending.
	 */
	private final Map<Long, Long> pendingRepeats = new ConcurrentHashMap<>();

	private final Cluster cluster;

	private final DefaultClusterCaches caches;

	private final String scopeHash;

	/** The members with the same scope whose departure has not cleared the caches yet. */
	private final Set<String> membersInScope = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean tagFailureLogged = new AtomicBoolean();

	private volatile CompletableFuture<?> initialTagUpdate = CompletableFuture.completedFuture(null);

	private volatile long lastDeparture;

	private volatile @Nullable Subscription subscription;

	/** Starts in the lifecycle phase after the remote events. */
	public MissedEvictionDetector(Cluster cluster, DefaultClusterCaches caches) {
		super(LifecyclePhases.AFTER_MODULES);
		this.cluster = cluster;
		this.caches = caches;
		this.scopeHash = Integer.toHexString(caches.scope().hashCode());
		// Make the tag part of the join.
		InternalMemberlist.of(cluster.memberlist())
			.whenStarting(() -> this.initialTagUpdate = cluster.updateTags(Map.of(SCOPE_TAG, this.scopeHash)));
	}

	@Override
	public void start() {
		if (this.initialTagUpdate.isCompletedExceptionally() && !this.caches.cacheNames().isEmpty()) {
			throw new ConfigException("tags",
					"they leave no room for the tag " + SCOPE_TAG
							+ ", without which the caches would stay stale after a member joins or fails.",
					"Shorten or remove a tag.");
		}
		PeriodicCheck watch = new PeriodicCheck();
		this.subscription = watch.memberSubscription;
		this.membersInScope.clear();
		this.cluster.allMembers()
			.stream()
			.filter(this::hasSameScope)
			.map(ClusterMember::name)
			.forEach(this.membersInScope::add);
		announceScope();
		this.caches.onMemberStarted(this.cluster.name(), this::isOutOfScope);
		watch.scheduleNextCheck();
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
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

	private void onMemberChanged(MemberChange change, ClusterMember member) {
		if (member.name().equals(this.cluster.name())) {
			return;
		}
		switch (change) {
			case JOINED, UPDATED -> {
				// The tag can follow the join if the application has replaced its tags.
				if (hasSameScope(member) && (this.membersInScope.add(member.name()) || change == MemberChange.JOINED)) {
					clearCachesAfterMemberChange(member.name(), "has joined");
					this.caches.sendEvictionsMissedNotice(member.name());
				}
			}
			case FAILED, LEFT, REAPED -> {
				// A member is normally reaped long after its departure, which needs no
				// second clear. But one that is dropped from a full member list is reaped
				// while it is still in membersInScope.
				if (this.membersInScope.remove(member.name())
						|| (hasSameScope(member) && change != MemberChange.REAPED)) {
					clearCachesAfterMemberChange(member.name(),
							(change == MemberChange.FAILED) ? "has failed" : "has left");
					this.lastDeparture = InternalCluster.of(this.cluster).runtime().nanoTime();
					REPEAT_NANOS.forEach((delay) -> this.pendingRepeats.merge(delay, this.lastDeparture, Math::min));
				}
			}
			default -> {
				// A suspicion or a recovery needs no clear, because a member that stays
				// in the cluster retransmits its evictions.
			}
		}
	}

	/** A newer departure postpones a clear, but only up to twice its delay. */
	private void repeatClearIfDue(long now) {
		this.pendingRepeats.forEach((delay, since) -> {
			if (now - this.lastDeparture >= delay || now - since >= 2 * delay) {
				this.pendingRepeats.compute(delay, (key, old) -> (now - this.lastDeparture < delay) ? now : null);
				this.caches.clearLocalCaches(ClearReason.MEMBERSHIP_CHANGE,
						"a routine precaution after a departure, in case that instance still changed data");
			}
		});
	}

	private boolean hasSameScope(ClusterMember member) {
		return this.scopeHash.equals(member.tags().get(SCOPE_TAG));
	}

	private boolean isOutOfScope(String name) {
		return !this.membersInScope.contains(name)
				&& this.cluster.member(name).filter((known) -> !hasSameScope(known)).isPresent();
	}

	/** Sets the tag unless it is there. The application may replace all its tags. */
	private void announceScope() {
		if (this.cluster.state() != LifecycleState.ALIVE
				|| this.cluster.member(this.cluster.name()).filter(this::hasSameScope).isPresent()) {
			return;
		}
		this.cluster.updateTags(Map.of(SCOPE_TAG, this.scopeHash)).whenComplete((done, failure) -> {
			if (failure != null && this.tagFailureLogged.compareAndSet(false, true)) {
				logger.warn("Could not set the tag {}, so caches may stay stale after this member joins or fails",
						SCOPE_TAG, failure);
			}
		});
	}

	private void clearCachesAfterMemberChange(String member, String what) {
		this.caches.clearLocalCaches(ClearReason.MEMBERSHIP_CHANGE, SafeText.of(member) + " " + what);
	}

	/** Polls for the conditions that cause no member event. One check runs at a time. */
	private final class PeriodicCheck {

		private final Cluster cluster = MissedEvictionDetector.this.cluster;

		private final DefaultClusterCaches caches = MissedEvictionDetector.this.caches;

		private final NodeRuntime runtime = InternalCluster.of(this.cluster).runtime();

		private final Subscription memberSubscription = this.cluster
			.subscribeToMembers(MissedEvictionDetector.this::onMemberChanged);

		private long lastRefutationCount = refutationCount();

		/** By the wall clock, because the monotonic one stops in a suspended machine. */
		private Instant lastCheckTime = this.runtime.wallClock();

		private void scheduleNextCheck() {
			this.runtime.execute(() -> this.runtime.schedule(CHECK_INTERVAL.toNanos(),
					() -> this.runtime.blockingExecutor().execute(this::runCheck)));
		}

		@SuppressWarnings("ReferenceEquality")
		private void runCheck() {
			if (MissedEvictionDetector.this.subscription != this.memberSubscription) {
				return;
			}
			try {
				announceScope();
				clearIfPausedOrSuspected();
				repeatClearIfDue(this.runtime.nanoTime());
			}
			catch (Throwable ex) {
				logger.warn("Could not check whether cache evictions were missed", SafeText.printable(ex));
			}
			finally {
				scheduleNextCheck();
			}
		}

		private void clearIfPausedOrSuspected() {
			Instant now = this.runtime.wallClock();
			long refuted = refutationCount();
			if (now.isAfter(this.lastCheckTime.plus(MAX_PAUSE_BEFORE_CLEAR))) {
				this.caches.clearLocalCaches(ClearReason.DISCONNECTED, "this member was paused");
			}
			else if (refuted != this.lastRefutationCount) {
				this.caches.clearLocalCaches(ClearReason.DISCONNECTED, "this member was suspected");
			}
			this.lastCheckTime = now;
			this.lastRefutationCount = refuted;
		}

		private long refutationCount() {
			return InternalMemberlist.of(this.cluster.memberlist()).refutations();
		}

	}

}
