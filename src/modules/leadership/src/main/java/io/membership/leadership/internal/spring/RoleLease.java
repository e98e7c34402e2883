package io.membership.leadership.internal.spring;

import java.time.Instant;
import java.util.Optional;

import io.membership.jobs.Coordination;
import io.membership.jobs.internal.guard.Lease;
import io.membership.leadership.internal.session.Candidacies;

/** A role, which is the lease behind {@code @LeaderElected}. */
public final class RoleLease implements Lease {

	private final String role;

	private final Candidacies candidacies;

	private final Optional<Coordination> runHistory;

	/**
	 * Makes this member a candidate for a role.
	 * @param role name of the role
	 * @param candidacies the roles of this member
	 * @param runHistory replicates the times of runs; empty if there is no cluster
	 */
	public RoleLease(String role, Candidacies candidacies, Optional<Coordination> runHistory) {
		this.role = role;
		this.candidacies = candidacies;
		this.runHistory = runHistory;
		candidacies.stand(role);
		// the first lookup starts the replication, which must precede the first trigger
		runHistory.ifPresent((coordination) -> coordination.lastRun(role));
	}

	@Override
	public String name() {
		return "leader:" + this.role;
	}

	@Override
	public boolean isHeld() {
		return this.candidacies.isLeader(this.role);
	}

	/** Always {@code false}, because only the voters know. */
	@Override
	public boolean isVacant() {
		return false;
	}

	@Override
	public Optional<Permit> tryAcquire() {
		return this.candidacies.tryBeginCall(this.role);
	}

	@Override
	public void recordRun(String task, Instant time) {
		this.runHistory.ifPresent((coordination) -> coordination.recordRun(task, time));
	}

	@Override
	public Optional<Instant> lastRun(String task) {
		return this.runHistory.flatMap((coordination) -> coordination.lastRun(task));
	}

	@Override
	public boolean knowsLastRuns() {
		return this.runHistory.map(Coordination::isCaughtUp).orElse(true);
	}

}
