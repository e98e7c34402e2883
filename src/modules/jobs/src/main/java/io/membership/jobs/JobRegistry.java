package io.membership.jobs;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The registered jobs and their latest runs. Outlives the runs of the member.
 * Thread-safe.
 */
final class JobRegistry {

	final Map<String, Job> jobs = new ConcurrentSkipListMap<>();

	final LastRuns lastRuns = new LastRuns();

	private volatile boolean needsMemberReports;

	/** A member that uses neither jobs nor owners opens no channel. */
	boolean needsMemberReports() {
		return this.needsMemberReports;
	}

	void enableMemberReports() {
		if (!this.needsMemberReports) {
			this.needsMemberReports = true;
		}
	}

}
