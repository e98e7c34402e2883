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
import io.membership.cluster.internal.InternalCluster;
import io.membership.cluster.internal.ViewReport;
import io.membership.internal.MemberDetails;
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

	private static final Duration INTERVAL = Duration.ofSeconds(5);

	/** Lists differ briefly after every change, and a single answer may be lost. */
	private static final Duration TOLERANCE = Duration.ofSeconds(10);

	/** Older results are discarded as outdated. */
	private static final Duration EXPIRY = Duration.ofSeconds(30);

	private final InternalCluster cluster;

	/** Since when each member has differed or been silent in every comparison. */
	private Map<String, Long> deviating = Map.of();

	private @Nullable Agreement latest;

	private long startedAt;

	private long endedAt;

	private boolean started;

	private boolean running;

	AgreementCheck(Cluster cluster) {
		this.cluster = InternalCluster.of(cluster);
	}

	/**
	 * Returns the latest result without waiting, and starts a comparison if one is due.
	 * @return the result, or {@code null} if there is no recent one
	 */
	synchronized @Nullable Agreement read() {
		if (!this.cluster.isActive()) {
			return null;
		}
		long now = this.cluster.runtime().nanoTime();
		if (!this.running && now - this.endedAt > EXPIRY.toNanos()) {
			this.latest = null;
			this.deviating = Map.of();
		}
		if (!this.running && (!this.started || now - this.startedAt >= INTERVAL.toNanos())) {
			this.started = true;
			this.running = true;
			this.startedAt = now;
			ask();
		}
		return this.latest;
	}

	private void ask() {
		Set<String> missing = ConcurrentHashMap.newKeySet();
		this.cluster.allMembers()
			.stream()
			.filter(ClusterMember::isPresent)
			.forEach((member) -> missing.add(member.name()));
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
		query.result().whenComplete(this::ended);
	}

	private synchronized void ended(@Nullable QueryResult result, @Nullable Throwable failure) {
		this.running = false;
		this.latest = null;
		if (result == null) {
			logger.warn("Failed to ask the members for their member lists", failure);
		}
		else if (this.cluster.isActive()) {
			this.endedAt = this.cluster.runtime().nanoTime();
			this.latest = compare(result, this.cluster.runtime().wallClock());
		}
	}

	private Agreement compare(QueryResult result, Instant now) {
		List<ClusterMember> present = this.cluster.allMembers().stream().filter(ClusterMember::isPresent).toList();
		Map<String, ViewReport> reports = new HashMap<>();
		result.answers()
			.forEach((answer) -> ViewReport.decode(answer.payload()).ifPresent((it) -> reports.put(answer.from(), it)));
		Set<String> acknowledged = new HashSet<>(result.acks());
		ViewReport common = mostCommon(present, reports);
		Map<String, Long> stillDeviating = new HashMap<>();
		List<Agreement.View> views = new ArrayList<>();
		for (ClusterMember member : present) {
			String name = member.name();
			ViewReport report = reports.get(name);
			String state;
			if (report != null && report.hash() == common.hash()) {
				state = "agrees";
			}
			else if (report == null && acknowledged.contains(name) && !MemberDetails.of(member).channels()) {
				state = "unsupported";
			}
			else {
				long since = this.deviating.getOrDefault(name, this.endedAt);
				stillDeviating.put(name, since);
				String lasting = (report != null) ? "differs" : "silent";
				state = (this.endedAt - since >= TOLERANCE.toNanos()) ? lasting : "pending";
			}
			views.add((report != null)
					? new Agreement.View(name, state, HexFormat.of().toHexDigits(report.hash()), report.members(),
							ConsoleLocation.toUrl(report.console(), member.address().getAddress()))
					: new Agreement.View(name, state, null, null, null));
		}
		this.deviating = stillDeviating;
		return new Agreement(now, common.members(), List.copyOf(views));
	}

	/** The local member breaks a tie. Answers of unknown peers do not count. */
	private ViewReport mostCommon(List<ClusterMember> present, Map<String, ViewReport> reports) {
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
