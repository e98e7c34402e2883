package io.membership.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.Subscription;
import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.gossip.Membership;
import io.membership.internal.spi.InternalMembership;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.Subscribers;
import org.jspecify.annotations.Nullable;

/**
 * Derives coordination state from one member's view of the cluster: whether there is a
 * {@link Quorum}, and which members are the {@link Owners}. Polls once per second on the
 * member's event loop. Works with either protocol. Thread-safe.
 *
 * @since 0.1.0
 */
public final class Coordination {

	static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

	private static final int MAX_PENDING_EVENTS = 1000;

	private final Membership membership;

	private final QuorumConfig config;

	private final Subscribers<CoordinationEvent> subscribers;

	private final Quorum quorum = new Quorum(this::quorumStatus);

	private final JobRegistry jobRegistry = new JobRegistry();

	private final Owners owners;

	private volatile @Nullable Poller memberListPoller;

	private Coordination(Membership membership, QuorumConfig config) {
		this.membership = membership;
		this.config = config;
		this.subscribers = new Subscribers<>(Mailbox.Limits.of(MAX_PENDING_EVENTS), new LatestState(),
				new MailboxMetrics(), InternalMembership.of(membership).runningListeners(),
				(work) -> InternalMembership.of(membership).runtime().blockingExecutor().execute(work),
				() -> InternalMembership.of(membership).runtime().nanoTime());
		this.owners = new Owners(membership, this.quorum, this::candidates, this.subscribers, Map.of(), Map.of());
	}

	/**
	 * Creates the coordination for a member.
	 * @param membership the member
	 * @param config when the member has a quorum
	 * @return the coordination, to be {@linkplain #start() started}
	 */
	public static Coordination of(Membership membership, QuorumConfig config) {
		// A member with channels announces its start time, which Owners.oldest() needs.
		Channels.of(membership);
		return new Coordination(membership, config);
	}

	/**
	 * Starts polling. Call this after each start of the member; polling stops when the
	 * member is shut down.
	 * @throws IllegalStateException if the member was not started
	 * @throws io.membership.ConfigException if its tags leave no room to announce jobs
	 */
	public void start() {
		Poller started = new Poller(this.membership, this.config, this.jobRegistry, this.subscribers::publish);
		if (this.jobRegistry.whenReportsNeeded().isDone()) {
			InternalChannels.of(Channels.of(this.membership)).checkTagFits();
		}
		this.memberListPoller = started;
		started.start();
	}

	/**
	 * Returns the quorum.
	 * @return the quorum as this member sees it
	 */
	public Quorum quorum() {
		return this.quorum;
	}

	/**
	 * Returns the assignment of keys to members.
	 * @return the owners as this member sees them
	 */
	public Owners owners() {
		return this.owners;
	}

	/**
	 * Registers this member as a candidate for a job that one member should run. Only
	 * candidates can own it, which excludes other applications and older versions that do
	 * not have the job.
	 * @param key the name of the job, the same on all members
	 * @return the job; the same object for the same key
	 * @throws IllegalArgumentException if this member has 1,000 jobs already
	 */
	public Job job(String key) {
		if (this.jobRegistry.jobs.size() >= MemberReports.MAX_JOBS && !this.jobRegistry.jobs.containsKey(key)) {
			throw new IllegalArgumentException("A member can have " + MemberReports.MAX_JOBS + " jobs at most");
		}
		Job job = this.jobRegistry.jobs.computeIfAbsent(key, (name) -> new Job(name, () -> this.memberListPoller));
		this.jobRegistry.enableMemberReports();
		return job;
	}

	/**
	 * Returns the jobs that this member has registered.
	 * @return the jobs, sorted by key
	 */
	public List<Job> jobs() {
		return List.copyOf(this.jobRegistry.jobs.values());
	}

	/**
	 * Records on all members that a scheduled task has started, so that its next owner
	 * does not repeat the run.
	 * @param task the name of the task, the same on all members
	 * @param scheduled the time for which the run was scheduled; kept to the millisecond
	 */
	public void recordRun(String task, Instant scheduled) {
		this.jobRegistry.lastRuns.record(MemberReports.hash(task), scheduled.toEpochMilli());
		this.jobRegistry.enableMemberReports();
		Poller current = this.memberListPoller;
		if (current != null) {
			current.broadcastRunSoon(task);
		}
	}

	/**
	 * Returns the latest time that any member has {@linkplain #recordRun recorded} for a
	 * task. The times are kept in memory, so they are lost when all members have stopped.
	 * Replication starts when this member first calls this method, records a run,
	 * registers a job or looks up an owner.
	 * @param task the name of the task
	 * @return the time; empty if this member knows of no run
	 */
	public Optional<Instant> lastRun(String task) {
		this.jobRegistry.enableMemberReports();
		return Optional.ofNullable(this.jobRegistry.lastRuns.get(MemberReports.hash(task))).map(Instant::ofEpochMilli);
	}

	/**
	 * Adds a listener whose events are buffered until {@link Subscription#resume()}. It
	 * is called off the event loop, with one event at a time. If too many are pending,
	 * later states replace earlier ones.
	 * @param listener receives the events
	 * @return resumes and ends the subscription
	 */
	public Subscription subscribePaused(Consumer<CoordinationEvent> listener) {
		return this.subscribers.add(Mailbox.nameFor("quorum and owner events", listener), listener, true);
	}

	private List<ClusterMember> candidates() {
		this.jobRegistry.enableMemberReports();
		Poller current = this.memberListPoller;
		return (current != null) ? current.candidates() : List.of();
	}

	private QuorumStatus quorumStatus() {
		Poller current = this.memberListPoller;
		return (current != null) ? current.quorumStatus() : QuorumStatus.UNKNOWN;
	}

	/** Keeps the latest state for a listener that is stuck. */
	private static final class LatestState implements Mailbox.OverflowPolicy<CoordinationEvent> {

		@Override
		public @Nullable Object key(CoordinationEvent event) {
			return event.getClass();
		}

		@Override
		public CoordinationEvent merge(CoordinationEvent first, CoordinationEvent last) {
			return last;
		}

	}

}
