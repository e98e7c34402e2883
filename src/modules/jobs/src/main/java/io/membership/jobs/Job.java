package io.membership.jobs;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import org.jspecify.annotations.Nullable;

/**
 * Work that one member runs at a time. The owner is chosen by rendezvous hashing among
 * the members that have {@linkplain Coordination#job(String) registered} the job and have
 * a quorum. A member keeps the job for as long as it has an open {@link Run}, even if it
 * is leaving or a new member has joined. The job of a member that stops responding moves
 * when the {@linkplain QuorumConfig#grace() grace period} has passed after its failure.
 * <p>
 * Ownership depends on timing and is not a lock. Thread-safe and non-blocking.
 *
 * @since 0.1.0
 */
public final class Job {

	private final String key;

	private final Supplier<@Nullable Poller> poller;

	private final AtomicInteger openRuns = new AtomicInteger();

	private volatile boolean candidate = true;

	Job(String key, Supplier<@Nullable Poller> poller) {
		this.key = key;
		this.poller = poller;
	}

	/**
	 * Returns the name of the job.
	 * @return the key, the same on all members
	 */
	public String key() {
		return this.key;
	}

	/**
	 * Returns the member that runs the job.
	 * @return the owner; empty without a quorum, and during a failover
	 */
	public Optional<ClusterMember> owner() {
		Poller current = this.poller.get();
		return (current != null) ? current.owner(this) : Optional.empty();
	}

	/**
	 * Sets whether this member is a candidate for the job, as it is initially. If it is
	 * not, it starts no runs, and the job moves to another member when the open runs have
	 * ended.
	 * @param candidate whether this member can run the job
	 */
	public void setCandidate(boolean candidate) {
		this.candidate = candidate;
	}

	/**
	 * Returns whether this member is a candidate for the job.
	 * @return the value of {@link #setCandidate}
	 */
	public boolean isCandidate() {
		return this.candidate;
	}

	/**
	 * Starts a run if this member owns the job. Several runs can be open on the owner.
	 * @return the run, which the caller must close; empty if this member may not run the
	 * job now
	 */
	public Optional<Run> tryStart() {
		Poller current = this.poller.get();
		if (current == null || !this.candidate || !current.mayStartJob(this)) {
			return Optional.empty();
		}
		if (this.openRuns.getAndIncrement() == 0) {
			current.broadcastReportSoon(this);
		}
		return Optional.of(new Run(current));
	}

	/**
	 * Returns whether this member is running the job.
	 * @return {@code true} while it has an open {@link Run}
	 */
	public boolean isRunning() {
		return this.openRuns.get() > 0;
	}

	@Override
	public String toString() {
		return "Job[" + this.key + "]";
	}

	/** One execution of a job. Members that know it is open do not start the job. */
	public final class Run implements AutoCloseable {

		private final Poller pollerAtStart;

		private final int quorumLossesAtStart;

		private final AtomicBoolean closed = new AtomicBoolean();

		private Run(Poller poller) {
			this.pollerAtStart = poller;
			this.quorumLossesAtStart = poller.quorumLossCount();
		}

		/**
		 * Returns whether the run may continue.
		 * @return {@code false} once this member has lost its quorum or has stopped, so
		 * that another member may have taken over. A pause counts only if the quorum size
		 * is above 1
		 */
		public boolean isValid() {
			return this.pollerAtStart.mayContinueRun(this.quorumLossesAtStart);
		}

		/** Ends the run. Idempotent. */
		@Override
		public void close() {
			if (this.closed.compareAndSet(false, true)) {
				Job.this.openRuns.decrementAndGet();
			}
		}

	}

}
