package io.membership.jobs;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

import org.jspecify.annotations.Nullable;

/**
 * The registered jobs and their latest runs. Kept when the member restarts in the same
 * process. Thread-safe.
 */
final class JobRegistry {

	final Map<String, Job> jobs = new ConcurrentSkipListMap<>();

	final LastRuns lastRuns = new LastRuns();

	private final CompletableFuture<@Nullable Void> reportsNeeded = new CompletableFuture<>();

	/** Returns the jobs that this member can run, or is still running. */
	List<Job> jobsToReport() {
		return this.jobs.values().stream().filter((job) -> job.isCandidate() || job.isRunning()).toList();
	}

	/**
	 * Completes when the application first uses jobs, owners or last runs. Until then,
	 * the member does not open the channel for {@link MemberReports}.
	 */
	CompletableFuture<?> whenReportsNeeded() {
		return this.reportsNeeded;
	}

	void enableMemberReports() {
		if (!this.reportsNeeded.isDone()) {
			this.reportsNeeded.complete(null);
		}
	}

}
