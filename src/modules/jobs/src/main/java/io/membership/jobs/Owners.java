package io.membership.jobs;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.Subscription;
import io.membership.gossip.Membership;
import io.membership.internal.MemberDetails;
import io.membership.internal.runtime.Subscribers;

/**
 * Assigns keys to members, for work that only one or a few of them should do. Members
 * with the same view compute the same owners. A member that reports that it has no quorum
 * owns nothing. Ownership is advisory: after a membership change, two members can both
 * consider themselves the owner for a few seconds, and each side of a partition that has
 * a quorum assigns all keys. Use a lock where work must never run twice. Thread-safe and
 * non-blocking, except for {@link #awaitOldest}.
 *
 * @since 0.1.0
 */
public final class Owners {

	/** Oldest first; members that do not announce their start follow, by name. */
	private static final Comparator<ClusterMember> BY_AGE = Comparator.comparingLong(Owners::start)
		.thenComparing(ClusterMember::name);

	/**
	 * How long to wait for start times. A Serf agent, for example, never announces one.
	 */
	private static final long ANNOUNCEMENT_NANOS = TimeUnit.SECONDS.toNanos(3);

	private final Membership membership;

	private final Quorum quorum;

	private final Demand demand;

	private final Supplier<Set<String>> withoutQuorum;

	private final Subscribers<CoordinationEvent> events;

	private final Map<String, String> tags;

	private volatile Rendezvous assignment = Rendezvous.among(List.of());

	Owners(Membership membership, Quorum quorum, Demand demand, Supplier<Set<String>> withoutQuorum,
			Subscribers<CoordinationEvent> events, Map<String, String> tags) {
		this.membership = membership;
		this.quorum = quorum;
		this.demand = demand;
		this.withoutQuorum = withoutQuorum;
		this.events = events;
		this.tags = tags;
	}

	/**
	 * Restricts ownership to members with the given tags, which requires Serf's protocol.
	 * @param required the tags that an owner must have
	 * @return a view limited to those members; keep it, because it caches the assignment
	 */
	public Owners withTags(Map<String, String> required) {
		return new Owners(this.membership, this.quorum, this.demand, this.withoutQuorum, this.events,
				Map.copyOf(required));
	}

	/**
	 * Returns the owner of a key.
	 * @param key any text, the same on all members
	 * @return the owner; empty if this member has no quorum, or none has the tags
	 */
	public Optional<ClusterMember> owner(String key) {
		return hasQuorum() ? assignment().owner(key) : Optional.empty();
	}

	/**
	 * Returns several owners of a key, for example for replicas.
	 * @param key any text, the same on all members
	 * @param count the number of owners
	 * @return the owners, in order of preference; fewer if there are not enough members,
	 * and none if this member has no quorum
	 */
	public List<ClusterMember> owners(String key, int count) {
		if (count < 0) {
			throw new IllegalArgumentException("The number of owners is " + count + "; use 0 or more");
		}
		return hasQuorum() ? assignment().owners(key, count) : List.of();
	}

	/**
	 * Returns whether this member owns a key.
	 * @param key any text, the same on all members
	 * @return {@code true} if it is the owner and has a quorum
	 */
	public boolean isOwner(String key) {
		Optional<ClusterMember> owner = owner(key);
		return owner.isPresent() && isSelf(owner.get());
	}

	/**
	 * Returns the candidate that has been running longest, according to each member's own
	 * clock. Only members with an open channel, such as those that use this class,
	 * announce their start time. The others follow, sorted by name.
	 * <p>
	 * The quorum can form after the application has started. At startup, use
	 * {@link #awaitOldest} or listen for {@code OwnersChangedEvent}.
	 * @return the oldest member; empty if this member has no quorum, or none has the tags
	 */
	public Optional<ClusterMember> oldest() {
		return hasQuorum() ? assignment().candidates().stream().min(BY_AGE) : Optional.empty();
	}

	/**
	 * Waits until there is an {@linkplain #oldest() oldest member}, for example in an
	 * {@code ApplicationRunner}. Do not call this while beans are being created, because
	 * the member starts after that. If a candidate has not announced its start time, this
	 * waits up to three more seconds for it, so that members that start together agree.
	 * @param timeout how long to wait
	 * @return the oldest member
	 * @throws NoQuorumException if this member still has no quorum at the timeout
	 * @throws IllegalStateException if there is still no candidate at the timeout
	 * @throws InterruptedException if the thread is interrupted
	 */
	public ClusterMember awaitOldest(Duration timeout) throws InterruptedException {
		long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
		Semaphore changes = new Semaphore(0);
		Subscription subscription = this.events.add("awaitOldest", (event) -> changes.release(), false);
		try (subscription) {
			await(() -> oldest().isPresent(), changes, deadline - System.nanoTime());
			await(() -> assignment().candidates().stream().allMatch((member) -> start(member) != Long.MAX_VALUE),
					changes, Math.min(ANNOUNCEMENT_NANOS, deadline - System.nanoTime()));
			this.quorum.require();
			return oldest().orElseThrow(() -> new IllegalStateException("No member with the tags " + this.tags
					+ " was available within " + timeout + ". Check membership.tags, or wait longer"));
		}
	}

	private static void await(BooleanSupplier condition, Semaphore changes, long nanos) throws InterruptedException {
		long deadline = System.nanoTime() + nanos;
		while (!condition.getAsBoolean()) {
			if (!changes.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
				return;
			}
		}
	}

	private boolean hasQuorum() {
		this.demand.requireReports();
		return this.quorum.isPresent();
	}

	/** Rebuilds the assignment at most once for each change of the membership. */
	private Rendezvous assignment() {
		List<ClusterMember> members = this.membership.allMembers();
		Rendezvous current = this.assignment;
		Set<String> excluded = this.withoutQuorum.get();
		if (!current.isOf(members, excluded)) {
			current = new Rendezvous(members, this.tags, excluded);
			this.assignment = current;
		}
		return current;
	}

	private boolean isSelf(ClusterMember member) {
		return member.name().equals(this.membership.name());
	}

	private static long start(ClusterMember member) {
		return (MemberDetails.of(member).runId() > 0) ? MemberDetails.of(member).runId() : Long.MAX_VALUE;
	}

}
