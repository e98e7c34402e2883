package io.membership.jobs;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.gossip.Membership;
import io.membership.gossip.internal.InternalMembership;
import io.membership.internal.MemberDetails;
import io.membership.internal.runtime.StableHash;
import io.membership.internal.wire.ByteReader;
import io.membership.internal.wire.ByteWriter;
import io.membership.internal.wire.WireException;
import org.jspecify.annotations.Nullable;

/**
 * What each member reports about itself, so that all members choose the same owners: its
 * quorum, its jobs, and which of them it is running. A member writes only its own report,
 * and the higher version wins. Confined to the event loop, except for {@link #reportOf}.
 * <pre>
 *  01 | count, (task, time of the last run)... | (member, run id, version, quorum, count, (job, running)...)...
 * </pre>
 */
final class MemberReports implements ReplicatedState {

	/** Maximum number of jobs per member. */
	static final int MAX_JOBS = 1000;

	private static final int FORMAT_VERSION = 1;

	private static final int MAX_NAME_BYTES = 255;

	/** Maximum number of reports that wait for their member to appear. */
	private static final int MAX_REPORTS_OF_UNKNOWN_MEMBERS = 256;

	/** Maximum tolerated clock skew between two members. */
	private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

	private static final List<QuorumState> QUORUM_STATES_BY_CODE = List.of(QuorumState.FORMING, QuorumState.PRESENT,
			QuorumState.LOST);

	/**
	 * The report of one member.
	 *
	 * @param runId the run of the member that wrote it
	 * @param version a time in epoch milliseconds that increases with each change
	 * @param quorum its quorum, without the grace period
	 * @param runningByJobHash whether it is running each of its jobs, by the hash of the
	 * key
	 */
	record Report(long runId, long version, QuorumState quorum, SortedMap<Long, Boolean> runningByJobHash) {
	}

	private final InternalMembership membership;

	private final LastRuns lastRuns;

	private final Map<String, Report> reports = new ConcurrentSkipListMap<>();

	/** Reports that arrived before their member. They are not passed on. */
	private final Map<String, Report> reportsOfUnknownMembers = new HashMap<>();

	private final Set<String> knownMembers = new HashSet<>();

	private @Nullable Report localReport;

	/** The version that this member's next report must exceed. */
	private long localVersion;

	MemberReports(Membership membership, LastRuns lastRuns) {
		this.membership = InternalMembership.of(membership);
		this.lastRuns = lastRuns;
	}

	static long hash(String name) {
		return StableHash.of(name);
	}

	/** Returns the report of a member's current run, if there is one. Thread-safe. */
	@Nullable Report reportOf(ClusterMember member) {
		Report report = this.reports.get(member.name());
		// With memberlist's protocol, a ClusterMember has no run ID, so its latest report
		// is assumed to be current.
		boolean current = report != null && MemberDetails.of(member).supportsChannels()
				&& (!MemberDetails.of(member).hasRunId() || MemberDetails.of(member).runId() == report.runId());
		return current ? report : null;
	}

	/** Returns the hashes of the jobs in this member's latest report. */
	Set<Long> localJobs() {
		return (this.localReport != null) ? this.localReport.runningByJobHash().keySet() : Set.of();
	}

	/** Returns the names of the members that report that they have no quorum. */
	Set<String> membersWithoutQuorum(List<ClusterMember> listed) {
		return listed.stream().filter((member) -> {
			Report report = reportOf(member);
			return report != null && report.quorum() != QuorumState.PRESENT;
		}).map(ClusterMember::name).collect(Collectors.toUnmodifiableSet());
	}

	/**
	 * Broadcasts what has changed.
	 * @param reportEndedRuns whether to report that runs have ended. Only the periodic
	 * poll does, because a frequent job would otherwise cause a broadcast for each run
	 */
	void broadcastChanges(StateChannel channel, QuorumState quorum, Collection<Job> jobs, boolean reportEndedRuns) {
		Report before = this.localReport;
		SortedMap<Long, Boolean> running = new TreeMap<>();
		if (before != null && !reportEndedRuns) {
			running.putAll(before.runningByJobHash());
		}
		jobs.forEach((job) -> running.merge(hash(job.key()), job.isRunning(), Boolean::logicalOr));
		Map<String, Report> changed = Map.of();
		if (before == null || before.version() < this.localVersion || before.quorum() != quorum
				|| !before.runningByJobHash().equals(running)) {
			this.localVersion = Math.max(this.localVersion + 1, nowEpochMillis());
			this.localReport = new Report(this.membership.runId(), this.localVersion, quorum, running);
			changed = Map.of(this.membership.name(), this.localReport);
			this.reports.putAll(changed);
		}
		broadcastRuns(channel, changed);
	}

	/**
	 * Broadcasts the runs that have not been sent yet, along with any changed reports.
	 */
	void broadcastRuns(StateChannel channel, Map<String, Report> changed) {
		Map<Long, Long> runs = this.lastRuns.takeUnsent();
		if (!changed.isEmpty() || !runs.isEmpty()) {
			channel.broadcast(encode(runs, changed));
		}
	}

	@Override
	public byte[] snapshot() {
		return encode(this.lastRuns.all(), this.reports);
	}

	private static byte[] encode(Map<Long, Long> runs, Map<String, Report> reports) {
		ByteWriter out = new ByteWriter().u8(FORMAT_VERSION).varint(runs.size());
		runs.forEach((task, time) -> out.varint(task).varint(time));
		reports.forEach((member, report) -> {
			out.text(member).varint(report.runId()).varint(report.version());
			out.u8(QUORUM_STATES_BY_CODE.indexOf(report.quorum())).varint(report.runningByJobHash().size());
			report.runningByJobHash().forEach((job, running) -> out.varint(job).u8(running ? 1 : 0));
		});
		return out.toByteArray();
	}

	/**
	 * Merges the runs and reports of other members. Invalid input causes an exception,
	 * which the channel logs.
	 */
	@Override
	public void merge(byte[] change) {
		long latest = nowEpochMillis() + MAX_CLOCK_SKEW.toMillis();
		int future = 0;
		try {
			ByteReader in = new ByteReader(change, 0);
			if (in.u8() != FORMAT_VERSION) {
				throw new IllegalArgumentException("Unknown format of the job reports of other members");
			}
			for (int left = in.boundedVarint(LastRuns.CAPACITY); left > 0; left--) {
				long task = in.varint();
				long time = in.varint();
				if (Long.compareUnsigned(time, latest) > 0) {
					future++;
				}
				else {
					this.lastRuns.merge(task, time);
				}
			}
			while (!in.isAtEnd()) {
				String member = in.text(MAX_NAME_BYTES);
				Report report = readReport(in);
				if (Long.compareUnsigned(report.version(), latest) > 0) {
					future++;
				}
				else {
					mergeReport(member, report);
				}
			}
		}
		catch (WireException ex) {
			throw new IllegalArgumentException("Malformed job reports of other members: " + ex.getMessage(), ex);
		}
		if (future > 0) {
			throw new IllegalArgumentException("Ignored " + future
					+ " job reports of other members that are dated more than a day ahead; synchronize the clocks");
		}
	}

	private static Report readReport(ByteReader in) throws WireException {
		long runId = in.varint();
		long version = in.varint();
		QuorumState quorum = QUORUM_STATES_BY_CODE.get(in.boundedVarint(QUORUM_STATES_BY_CODE.size() - 1));
		SortedMap<Long, Boolean> jobs = new TreeMap<>();
		for (int left = in.boundedVarint(MAX_JOBS); left > 0; left--) {
			jobs.put(in.varint(), in.u8() != 0);
		}
		return new Report(runId, version, quorum, jobs);
	}

	private void mergeReport(String member, Report report) {
		if (member.equals(this.membership.name())) {
			// A peer may hold a report about this member that is forged, or that an
			// earlier run wrote before the clock was set back. Raise the local version,
			// so that the next poll supersedes that report. Otherwise, peers would keep
			// it and ignore this member's reports as older.
			if (!report.equals(this.localReport) && report.version() >= this.localVersion) {
				this.localVersion = report.version() + 1;
			}
		}
		else if (this.knownMembers.contains(member)) {
			this.reports.merge(member, report, MemberReports::newerOf);
		}
		else {
			if (this.reportsOfUnknownMembers.size() >= MAX_REPORTS_OF_UNKNOWN_MEMBERS) {
				// Dropping these reports is safe, because a later state exchange delivers
				// them again.
				this.reportsOfUnknownMembers.clear();
			}
			this.reportsOfUnknownMembers.merge(member, report, MemberReports::newerOf);
		}
	}

	private static Report newerOf(Report known, Report received) {
		return (received.version() > known.version()) ? received : known;
	}

	@Override
	public void memberChanged(ClusterMember member, boolean known) {
		if (member.name().equals(this.membership.name())) {
			return;
		}
		if (!known || member.hasLeft()) {
			this.knownMembers.remove(member.name());
			this.reports.remove(member.name());
			return;
		}
		this.knownMembers.add(member.name());
		Report report = this.reportsOfUnknownMembers.remove(member.name());
		if (report != null) {
			mergeReport(member.name(), report);
		}
	}

	private long nowEpochMillis() {
		return this.membership.runtime().wallClock().toEpochMilli();
	}

}
