package io.membership.console.internal.history;

import io.membership.jobs.QuorumStatus;
import io.membership.jobs.event.CoordinationApplicationEvent;
import io.membership.jobs.event.OwnersChangedEvent;
import io.membership.jobs.event.QuorumLostEvent;
import io.membership.jobs.event.QuorumRestoredEvent;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationListener;

/** Records changes of the quorum. Requires {@code membership-jobs}. */
public final class CoordinationRecorder
		implements ApplicationListener<CoordinationApplicationEvent>, AopInfrastructureBean {

	private final ClusterHistory history;

	public CoordinationRecorder(ClusterHistory history) {
		this.history = history;
	}

	@Override
	public void onApplicationEvent(CoordinationApplicationEvent event) {
		switch (event) {
			case QuorumRestoredEvent restored ->
				this.history.add("quorum", null, null, describeQuorum(restored.getStatus()));
			case QuorumLostEvent lost -> {
				QuorumStatus status = lost.getStatus();
				this.history.add("quorum-lost", null, null, (status.answering() < status.required())
						? describeQuorum(status) : "This member was paused, lost contact, or left the cluster");
			}
			case OwnersChangedEvent _ -> {
			}
		}
	}

	private static String describeQuorum(QuorumStatus status) {
		return status.answering() + " reachable, " + status.required() + " required";
	}

}
