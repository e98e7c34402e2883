package io.membership.jobs;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.gossip.Membership;
import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.InternalMembership;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.spi.StableHash;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;

/**
 * What each member reports about itself, so that all members choose the same owners: its
 * quorum, its jobs, and which of them it is running. A member writes only its own report,
 * and the higher version wins. Confined to the event loop, except for {@link #reportOf}.
 * <pre>
 *  01 | count, (task, time of the last run)... | (member, run id, version, quorum, count, (job, running)...)...
 *  02 | count, (task, time of the last run)... | member, run id, version, base version, count, running job...
 * </pre> The second form is an update, which keeps the cost of a run independent of the
 * number of jobs. It is only broadcast. Its receiver rebuilds the whole report, so all
 * members have the same snapshot.
 */
final class MemberReports implements ReplicatedState {

	/** Maximum number of jobs per member. */
	static final int MAX_JOBS = 1000;

	private static final int FORMAT_VERSION = 1;

	private static final int FORMAT_UPDATE = 2;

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
	 * @param jobs the hashes of the keys of its jobs
	 * @param running those that it is running
	 */
	record Report(long runId, long version, QuorumState quorum, SortedSet<Long> jobs, SortedSet<Long> running) {

		/** Returns {@code null} if the member does not have the job. */
		@Nullable Boolean isRunning(long job) {
			return this.jobs.contains(job) ? this.running.contains(job) : null;
		}

	}

	private final InternalMembership membership;

	private final LastRuns lastRuns;

	private final Map<String, Report> reports = new ConcurrentSkipListMap<>();

	/** Reports that arrived before their member. They are not passed on. */
	private final Map<String, Report> reportsOfUnknownMembers = new HashMap<>();

	private final Set<String> knownMembers = new HashSet<>();

	private final Set<String> presentPeers = new HashSet<>();

	private @Nullable Report localReport;

	/** The version that this member's next report must exceed. */
	private long localVersion;

	/**
	 * The version of the last whole report that this member has broadcast; 0 if a peer
	 * may have missed it.
	 */
	private long baseVersion;

	private Consumer<String> fetchReportsFrom = (member) -> {
	};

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
		return (this.localReport != null) ? this.localReport.jobs() : Set.of();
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
		SortedSet<Long> hashes = new TreeSet<>();
		SortedSet<Long> running = new TreeSet<>();
		if (before != null && !reportEndedRuns) {
			hashes.addAll(before.jobs());
			running.addAll(before.running());
		}
		for (Job job : jobs) {
			hashes.add(hash(job.key()));
			if (job.isRunning()) {
				running.add(hash(job.key()));
			}
		}
		if (before == null || before.version() < this.localVersion || before.quorum() != quorum
				|| !before.jobs().equals(hashes)) {
			this.baseVersion = 0;
			broadcastReport(channel, quorum, hashes, running);
		}
		else if (!before.running().equals(running)) {
			broadcastReport(channel, quorum, before.jobs(), running);
		}
		else {
			broadcastRuns(channel, Map.of());
		}
	}

	/**
	 * Broadcasts that a run has started, without looking at the other jobs.
	 * @return {@code false} if this needs {@link #broadcastChanges} instead
	 */
	boolean tryBroadcastStart(StateChannel channel, Job job) {
		Report before = this.localReport;
		long hash = hash(job.key());
		if (before == null || before.version() < this.localVersion || !before.jobs().contains(hash)) {
			return false;
		}
		SortedSet<Long> running = new TreeSet<>(before.running());
		if (job.isRunning() && running.add(hash)) {
			broadcastReport(channel, before.quorum(), before.jobs(), running);
		}
		return true;
	}

	private void broadcastReport(StateChannel channel, QuorumState quorum, SortedSet<Long> jobs,
			SortedSet<Long> running) {
		String name = this.membership.name();
		this.fetchReportsFrom = channel::exchangeSoon;
		this.localVersion = Math.max(this.localVersion + 1, nowEpochMillis());
		Report report = new Report(this.membership.runId(), this.localVersion, quorum, jobs, running);
		this.localReport = report;
		this.reports.put(name, report);
		if (this.baseVersion != 0) {
			channel.broadcast(encodeUpdate(this.lastRuns.takeUnsent(), name, report, this.baseVersion));
		}
		else {
			this.baseVersion = report.version();
			broadcastRuns(channel, Map.of(name, report));
		}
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

	private static ByteWriter beginMessage(int format, Map<Long, Long> runs) {
		ByteWriter out = new ByteWriter().u8(format).varint(runs.size());
		runs.forEach((task, time) -> out.varint(task).varint(time));
		return out;
	}

	static byte[] encodeUpdate(Map<Long, Long> runs, String member, Report report, long baseVersion) {
		ByteWriter out = beginMessage(FORMAT_UPDATE, runs).text(member).varint(report.runId());
		out.varint(report.version()).varint(baseVersion).varint(report.running().size());
		report.running().forEach(out::varint);
		return out.toByteArray();
	}

	private static byte[] encode(Map<Long, Long> runs, Map<String, Report> reports) {
		ByteWriter out = beginMessage(FORMAT_VERSION, runs);
		reports.forEach((member, report) -> {
			out.text(member).varint(report.runId()).varint(report.version());
			out.u8(QUORUM_STATES_BY_CODE.indexOf(report.quorum())).varint(report.jobs().size());
			report.jobs().forEach((job) -> out.varint(job).u8(report.running().contains(job) ? 1 : 0));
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
			int format = in.u8();
			if (format != FORMAT_VERSION && format != FORMAT_UPDATE) {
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
				Report report = (format == FORMAT_UPDATE) ? readUpdate(member, in) : readReport(in);
				if (report == null) {
					continue;
				}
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
		Report report = new Report(runId, version, quorum, new TreeSet<>(), new TreeSet<>());
		for (int left = in.boundedVarint(MAX_JOBS); left > 0; left--) {
			long job = in.varint();
			report.jobs().add(job);
			if (in.u8() != 0) {
				report.running().add(job);
			}
		}
		return report;
	}

	/**
	 * Returns the report that an update describes. Any report since its base has the
	 * right quorum and jobs, so a missed update does not matter. Without such a report,
	 * fetches one and returns {@code null}.
	 */
	private @Nullable Report readUpdate(String member, ByteReader in) throws WireException {
		long runId = in.varint();
		long version = in.varint();
		long base = in.varint();
		SortedSet<Long> running = new TreeSet<>();
		for (int left = in.boundedVarint(MAX_JOBS); left > 0; left--) {
			running.add(in.varint());
		}
		Report known = this.reports.getOrDefault(member, this.reportsOfUnknownMembers.get(member));
		if (known == null || known.runId() != runId || known.version() < base) {
			if (known == null || known.version() < version) {
				this.fetchReportsFrom.accept(member);
			}
			return null;
		}
		running.retainAll(known.jobs());
		return new Report(runId, version, known.quorum(), known.jobs(), running);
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
		if (!known || !member.isPresent()) {
			this.presentPeers.remove(member.name());
		}
		else if (this.presentPeers.add(member.name())) {
			// It may lack the base of an update, and would learn of the next run late.
			this.baseVersion = 0;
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
