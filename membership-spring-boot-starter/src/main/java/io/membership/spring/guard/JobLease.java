package io.membership.spring.guard;

import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

import io.membership.coordination.Job;
import io.membership.spring.LocalNode;
import io.membership.spring.OnOwner;

/** The ownership of a job, which is the lease behind {@link OnOwner}. */
public final class JobLease implements Lease {

	private final LocalNode node;

	private final Job job;

	/**
	 * Registers the local member as a candidate for the job of a method.
	 * @param attributes returns an attribute of the annotation by its name
	 * @param node the local member
	 */
	public JobLease(UnaryOperator<String> attributes, LocalNode node) {
		this.node = node;
		this.job = this.node.coordination().job(attributes.apply("value"));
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
		this.node.coordination().recordRun(task, time);
	}

	@Override
	public Optional<Instant> lastRun(String task) {
		return this.node.coordination().lastRun(task);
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
