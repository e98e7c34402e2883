package io.membership.jobs;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The registered jobs and their latest runs. Kept when the member restarts in the same
 * process. Thread-safe.
 */
final class JobRegistry {

	final Map<String, Job> jobs = new ConcurrentSkipListMap<>();

	final LastRuns lastRuns = new LastRuns();

	private volatile boolean needsMemberReports;

	/** Returns the jobs that this member can run, or is still running. */
	List<Job> jobsToReport() {
		return this.jobs.values().stream().filter((job) -> job.isCandidate() || job.isRunning()).toList();
	}

	/**
	 * Returns whether the application has used jobs, owners or last runs. Until then, the
	 * member does not open the channel for {@link MemberReports}.
	 */
	boolean needsMemberReports() {
		return this.needsMemberReports;
	}

	void enableMemberReports() {
		if (!this.needsMemberReports) {
			this.needsMemberReports = true;
		}
	}

}
