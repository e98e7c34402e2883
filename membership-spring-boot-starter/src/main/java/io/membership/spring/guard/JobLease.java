package io.membership.spring.guard;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

import io.membership.coordination.Job;
import io.membership.spring.LocalNode;
import io.membership.spring.LocalNodes;
import io.membership.spring.OnOwner;
import io.membership.spring.event.internal.InvalidHandlerMethodException;

/** The ownership of a job, which is the lease behind {@link OnOwner}. */
public final class JobLease implements Lease {

	private final String cluster;

	private final LocalNode node;

	private final Job job;

	/**
	 * Registers the local member as a candidate for the job of a method.
	 * @param method the annotated method
	 * @param attributes returns an attribute of the annotation by its name
	 * @param nodes the local members
	 */
	public JobLease(Method method, UnaryOperator<String> attributes, LocalNodes nodes) {
		String name = attributes.apply("cluster");
		this.cluster = name;
		this.node = nodes.get(name)
			.orElseThrow(() -> new InvalidHandlerMethodException(method, OnOwner.class,
					"refers to unknown cluster '" + name + "'.", "Use one of " + nodes.names() + "."));
		this.job = this.node.coordination().job(attributes.apply("value"));
	}

	@Override
	public String cluster() {
		return this.cluster;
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
