package io.membership.console.internal.history;

import java.util.List;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.jobs.QuorumStatus;
import io.membership.jobs.event.ClusterMergedEvent;
import io.membership.jobs.event.ClusterSplitEvent;
import io.membership.jobs.event.CoordinationApplicationEvent;
import io.membership.jobs.event.QuorumLostEvent;
import io.membership.jobs.event.QuorumRestoredEvent;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationListener;

/** Records changes of the quorum and partitions. Requires {@code membership-jobs}. */
public final class CoordinationRecorder
		implements ApplicationListener<CoordinationApplicationEvent>, AopInfrastructureBean {

	private static final int MAX_NAMES_SHOWN = 10;

	private final ClusterHistory history;

	public CoordinationRecorder(ClusterHistory history) {
		this.history = history;
	}

	@Override
	public void onApplicationEvent(CoordinationApplicationEvent event) {
		if (event instanceof QuorumRestoredEvent restored) {
			this.history.add("quorum", null, null, describeQuorum(restored.getStatus()));
		}
		else if (event instanceof QuorumLostEvent lost) {
			this.history.add("quorum-lost", null, null, describeQuorum(lost.getStatus()));
		}
		else if (event instanceof ClusterSplitEvent split) {
			this.history.add("split", null, null, "Lost at the same time: " + formatNames(split.getMembers()));
		}
		else if (event instanceof ClusterMergedEvent merged) {
			this.history.add("merged", null, null, "Returned: " + formatNames(merged.getMembers()));
		}
	}

	private static String describeQuorum(QuorumStatus status) {
		return status.answering() + " reachable, " + status.required() + " required";
	}

	private static String formatNames(List<ClusterMember> members) {
		String names = members.stream()
			.limit(MAX_NAMES_SHOWN)
			.map(ClusterMember::name)
			.collect(Collectors.joining(", "));
		return (members.size() > MAX_NAMES_SHOWN) ? names + " and " + (members.size() - MAX_NAMES_SHOWN) + " more"
				: names;
	}

}
