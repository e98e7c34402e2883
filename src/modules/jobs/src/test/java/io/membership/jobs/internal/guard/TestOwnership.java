package io.membership.jobs.internal.guard;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.ClusterMember;
import io.membership.jobs.Coordination;
import io.membership.jobs.Job;
import io.membership.jobs.Quorum;
import io.membership.jobs.QuorumState;
import io.membership.jobs.QuorumStatus;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.spring.internal.spi.LocalNode;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/** The ownership of a job, which the test grants and revokes. */
final class TestOwnership {

	final AtomicInteger openRuns = new AtomicInteger();

	final JobsRuntime runtime = new JobsRuntime(mock(LocalNode.class), mock(Coordination.class));

	volatile boolean held;

	volatile QuorumStatus quorumStatus = new QuorumStatus(QuorumState.PRESENT, 1, 1);

	private final Map<String, Instant> history;

	TestOwnership(String key, Map<String, Instant> history) {
		this.history = history;
		Job.Run run = mock();
		given(run.isValid()).willAnswer((call) -> this.held);
		willAnswer((call) -> this.openRuns.decrementAndGet()).given(run).close();
		Job job = mock();
		ClusterMember self = mock();
		given(job.key()).willReturn(key);
		given(job.owner()).willAnswer((call) -> this.held ? Optional.of(self) : Optional.empty());
		given(job.tryStart()).willAnswer((call) -> tryStart(run));
		Quorum quorum = mock();
		given(quorum.status()).willAnswer((call) -> this.quorumStatus);
		Coordination coordination = this.runtime.coordination();
		given(coordination.quorum()).willReturn(quorum);
		given(coordination.job(any())).willReturn(job);
		given(coordination.lastRun(any())).willAnswer((call) -> lastRun(call.getArgument(0)));
		willAnswer((call) -> recordRun(call.getArgument(0), call.getArgument(1))).given(coordination)
			.recordRun(any(), any());
	}

	private Optional<Job.Run> tryStart(Job.Run run) {
		if (!this.held) {
			return Optional.empty();
		}
		this.openRuns.incrementAndGet();
		return Optional.of(run);
	}

	Instant recordRun(String task, Instant time) {
		return this.history.merge(task, time, (one, other) -> one.isAfter(other) ? one : other);
	}

	Optional<Instant> lastRun(String task) {
		return Optional.ofNullable(this.history.get(task));
	}

}
