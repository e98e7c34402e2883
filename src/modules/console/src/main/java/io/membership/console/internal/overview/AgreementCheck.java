package io.membership.console.internal.overview;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.ClusterMember;
import io.membership.cluster.Cluster;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryResult;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.spi.ViewReport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks all members for a hash of their member lists and compares the answers. It sends
 * queries only while its result is being read, at a rate that does not depend on the
 * number of readers. Thread-safe.
 */
final class AgreementCheck {

	private static final Logger logger = LoggerFactory.getLogger(AgreementCheck.class);

	private static final Duration MIN_QUERY_INTERVAL = Duration.ofSeconds(5);

	/**
	 * Lengthens the interval in a large cluster, because each query makes every member
	 * hash its whole list and respond.
	 */
	private static final Duration QUERY_INTERVAL_PER_MEMBER = Duration.ofMillis(30);

	/**
	 * How long a member may differ or be silent before that is reported. Lists differ
	 * briefly after every change, and a single answer may be lost.
	 */
	private static final Duration DEVIATION_GRACE_PERIOD = Duration.ofSeconds(10);

	/**
	 * A result is discarded when it is older than two query intervals plus this margin.
	 */
	private static final Duration RESULT_AGE_MARGIN = Duration.ofSeconds(20);

	private final InternalCluster cluster;

	/** Since when each member has differed or been silent in every comparison. */
	private Map<String, Long> deviatingSinceNanos = Map.of();

	private @Nullable Agreement latestResult;

	private long queryStartNanos;

	private long queryEndNanos;

	/** Zero until the first query. */
	private long intervalNanos;

	private boolean queryInProgress;

	AgreementCheck(Cluster cluster) {
		this.cluster = InternalCluster.of(cluster);
	}

	/**
	 * Returns the latest result without waiting, and starts a comparison if one is due.
	 * @return the result, or {@code null} if there is no recent one
	 */
	synchronized @Nullable Agreement getLatestAndRefresh() {
		if (!this.cluster.isActive()) {
			return null;
		}
		long now = this.cluster.runtime().nanoTime();
		if (!this.queryInProgress && now - this.queryEndNanos > 2 * this.intervalNanos + RESULT_AGE_MARGIN.toNanos()) {
			this.latestResult = null;
			this.deviatingSinceNanos = Map.of();
		}
		if (!this.queryInProgress && (this.intervalNanos == 0 || now - this.queryStartNanos >= this.intervalNanos)) {
			this.queryInProgress = true;
			this.queryStartNanos = now;
			queryMemberLists();
		}
		return this.latestResult;
	}

	private void queryMemberLists() {
		Set<String> missing = ConcurrentHashMap.newKeySet();
		List<ClusterMember> present = this.cluster.allMembers().stream().filter(ClusterMember::isPresent).toList();
		present.forEach((member) -> missing.add(member.name()));
		this.intervalNanos = Math.max(MIN_QUERY_INTERVAL.toNanos(),
				QUERY_INTERVAL_PER_MEMBER.toNanos() * present.size());
		CompletableFuture<Boolean> complete = new CompletableFuture<>();
		PendingQuery query = this.cluster.query(ViewReport.REQUEST, new QueryListener() {

			@Override
			public void answered(QueryAnswer answer) {
				if (missing.remove(answer.from()) && missing.isEmpty()) {
					complete.complete(true);
				}
			}

		});
		complete.thenRun(query::cancel);
		query.result().whenComplete(this::onQueryCompleted);
	}

	private synchronized void onQueryCompleted(@Nullable QueryResult result, @Nullable Throwable failure) {
		this.queryInProgress = false;
		this.latestResult = null;
		if (result == null) {
			logger.warn("Failed to ask the members for their member lists", failure);
		}
		else if (this.cluster.isActive()) {
			this.queryEndNanos = this.cluster.runtime().nanoTime();
			this.latestResult = compareMemberLists(result, this.cluster.runtime().wallClock());
		}
	}

	private Agreement compareMemberLists(QueryResult result, Instant now) {
		List<ClusterMember> present = this.cluster.allMembers().stream().filter(ClusterMember::isPresent).toList();
		Map<String, ViewReport> reports = new HashMap<>();
		result.answers()
			.forEach((answer) -> ViewReport.decode(answer.payload()).ifPresent((it) -> reports.put(answer.from(), it)));
		Set<String> acknowledged = new HashSet<>(result.acks());
		ViewReport common = mostCommonReport(present, reports);
		Map<String, Long> stillDeviating = new HashMap<>();
		List<Agreement.View> views = new ArrayList<>();
		for (ClusterMember member : present) {
			String name = member.name();
			ViewReport report = reports.get(name);
			String state;
			if (report != null && report.hash() == common.hash()) {
				state = "agrees";
			}
			else if (report == null && acknowledged.contains(name) && !MemberDetails.of(member).supportsChannels()) {
				state = "unsupported";
			}
			else {
				long since = this.deviatingSinceNanos.getOrDefault(name, this.queryEndNanos);
				stillDeviating.put(name, since);
				String lasting = (report != null) ? "differs" : "silent";
				state = (this.queryEndNanos - since >= DEVIATION_GRACE_PERIOD.toNanos()) ? lasting : "pending";
			}
			views.add((report != null)
					? new Agreement.View(name, state, HexFormat.of().toHexDigits(report.hash()), report.members(),
							ConsoleLocation.toUrl(report.console(), member.address().getAddress()))
					: new Agreement.View(name, state, null, null, null));
		}
		this.deviatingSinceNanos = stillDeviating;
		return new Agreement(now, common.members(), List.copyOf(views));
	}

	/** The local member breaks a tie. Answers of unknown peers do not count. */
	private ViewReport mostCommonReport(List<ClusterMember> present, Map<String, ViewReport> reports) {
		ViewReport own = reports.getOrDefault(this.cluster.name(), ViewReport.of(present, ""));
		List<ViewReport> known = new ArrayList<>();
		Map<Long, Integer> votes = new HashMap<>();
		for (ClusterMember member : present) {
			ViewReport report = reports.get(member.name());
			if (report != null) {
				known.add(report);
				votes.merge(report.hash(), 1, Integer::sum);
			}
		}
		return known.stream()
			.max(Comparator.comparingInt((ViewReport report) -> votes.getOrDefault(report.hash(), 0))
				.thenComparing((report) -> report.hash() == own.hash()))
			.orElse(own);
	}

}
