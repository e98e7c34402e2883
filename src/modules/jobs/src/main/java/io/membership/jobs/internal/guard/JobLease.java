package io.membership.jobs.internal.guard;

import java.time.Instant;
import java.util.Optional;

import io.membership.jobs.Coordination;
import io.membership.jobs.Job;
import io.membership.jobs.OnOwner;
import io.membership.spring.internal.LocalNode;

/** The ownership of a job, which is the lease behind {@link OnOwner}. */
public final class JobLease implements Lease {

	private final Coordination coordination;

	private final LocalNode node;

	private final Job job;

	/** Registers the local member as a candidate for a job. */
	public JobLease(String key, Coordination coordination, LocalNode node) {
		this.node = node;
		this.coordination = coordination;
		this.job = coordination.job(key);
	}

	@Override
	public String name() {
		return this.job.key();
	}

	@Override
	public boolean isHeld() {
		String self = this.node.memberlist().config().name();
		return this.job.owner().filter((owner) -> owner.name().equals(self)).isPresent();
	}

	@Override
	public boolean isVacant() {
		return this.job.owner().isEmpty();
	}

	@Override
	public Optional<Permit> tryAcquire() {
		return this.job.tryStart().map(RunPermit::new);
	}

	@Override
	public void recordRun(String task, Instant time) {
		this.coordination.recordRun(task, time);
	}

	@Override
	public Optional<Instant> lastRun(String task) {
		return this.coordination.lastRun(task);
	}

	private record RunPermit(Job.Run run) implements Permit {

		@Override
		public boolean isValid() {
			return this.run.isValid();
		}

		@Override
		public void close() {
			this.run.close();
		}

	}

}
