package io.membership.jobs.internal.guard;

import java.time.Instant;
import java.util.Optional;

/**
 * The right to run certain methods, which one member has at a time: the ownership of a
 * job, or a role. No method blocks. Implementations are thread-safe.
 */
public interface Lease {

	/**
	 * Returns the name for logs and meters.
	 * @return a name that is unique in the cluster
	 */
	String name();

	/**
	 * Returns whether this member holds the lease.
	 * @return {@code true} even if it starts no new calls because it is handing over
	 */
	boolean isHeld();

	/**
	 * Returns whether it is known that no member holds the lease.
	 * @return {@code false} if a member holds it, or if that is unknown
	 */
	boolean isVacant();

	/**
	 * Requests the permission for one call. The lease is not handed over voluntarily
	 * while a permit is open.
	 * @return the permit; empty if this member may not start a call now
	 */
	Optional<Permit> tryAcquire();

	/**
	 * Notifies the other members that a scheduled run starts.
	 * @param task identifies the method on all members
	 * @param time the time of the run
	 */
	void recordRun(String task, Instant time);

	/**
	 * Returns the latest run by any member.
	 * @param task identifies the method on all members
	 * @return the latest recorded time
	 */
	Optional<Instant> lastRun(String task);

	/**
	 * Returns whether {@link #lastRun} can be trusted while this member holds the lease.
	 */
	default boolean knowsLastRuns() {
		return true;
	}

	/** The permission for one call. It is not bound to a thread. */
	interface Permit {

		/**
		 * Returns whether the call may continue.
		 * @return {@code false} once the lease is lost
		 */
		boolean isValid();

		/** Reports that the call has ended. Call it once. */
		void close();

	}

}
