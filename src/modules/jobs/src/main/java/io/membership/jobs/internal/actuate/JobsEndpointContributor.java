package io.membership.jobs.internal.actuate;

import java.util.Map;

import io.membership.ClusterMember;
import io.membership.jobs.Coordination;
import io.membership.jobs.QuorumStatus;
import io.membership.spring.actuate.ClusterEndpointContributor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Adds the sections {@code quorum} and {@code jobs} to the cluster endpoint. */
@RegisterReflectionForBinding({ JobsEndpointContributor.QuorumDescriptor.class,
		JobsEndpointContributor.JobDescriptor.class })
public final class JobsEndpointContributor implements ClusterEndpointContributor, AopInfrastructureBean {

	private final Coordination coordination;

	public JobsEndpointContributor(Coordination coordination) {
		this.coordination = coordination;
	}

	@Override
	public void contribute(Map<String, Object> sections) {
		QuorumStatus status = this.coordination.quorum().status();
		sections.put("quorum", new QuorumDescriptor(status.state().text(), status.answering(), status.required()));
		sections.put("jobs",
				this.coordination.jobs()
					.stream()
					.map((job) -> new JobDescriptor(job.key(), job.owner().map(ClusterMember::name).orElse(null)))
					.toList());
	}

	/**
	 * Whether the local member reaches enough members to run jobs.
	 *
	 * @param state forming, present or lost
	 * @param answering members that are present and not suspected
	 * @param required members that must be reachable
	 */
	public record QuorumDescriptor(String state, int answering, int required) {
	}

	/**
	 * A job of the local member.
	 *
	 * @param key its name, including the scope
	 * @param owner the member that runs it; absent without a quorum and during a failover
	 */
	public record JobDescriptor(String key, @Nullable String owner) {
	}

}
