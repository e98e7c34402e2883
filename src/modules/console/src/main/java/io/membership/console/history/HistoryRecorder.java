package io.membership.console.history;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.Keyring;
import io.membership.MemberChange;
import io.membership.Subscription;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterEvent;
import io.membership.coordination.CoordinationEvent;
import io.membership.coordination.QuorumState;
import io.membership.coordination.QuorumStatus;
import io.membership.gossip.MemberlistMetrics;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.spring.LocalNode;
import org.jspecify.annotations.Nullable;

/** Records the events of one cluster in its history. */
final class HistoryRecorder {

	private static final int NAMES_SHOWN = 10;

	private final ClusterHistory history;

	private final LocalNode node;

	private final List<Subscription> subscriptions;

	private long stalls;

	private @Nullable String key;

	HistoryRecorder(ClusterHistory history, LocalNode node, Cluster cluster) {
		this.history = history;
		this.node = node;
		this.key = primaryKey();
		this.subscriptions = List.of(cluster.subscribePaused(this::record),
				node.coordination().subscribePaused(this::record));
		this.subscriptions.forEach(Subscription::resume);
	}

	/** Polls for changes that raise no event: local pauses and a new primary key. */
	void check() {
		MemberlistMetrics metrics = this.node.memberlist().metrics();
		long count = metrics.count(Counter.STALLS);
		if (count > this.stalls) {
			this.history.add("stalled", this.node.memberlist().config().name(), null,
					"This member was stalled for " + Duration.ofNanos(metrics.lastStallNanos()).toMillis() + " ms");
		}
		this.stalls = count;
		String now = primaryKey();
		if (now != null && !now.equals(this.key)) {
			this.history.add("key", this.node.memberlist().config().name(), null,
					"This member encrypts with the key " + now);
		}
		this.key = now;
	}

	void close() {
		this.subscriptions.forEach(Subscription::close);
	}

	private @Nullable String primaryKey() {
		byte[] primary = this.node.memberlist().keyring().primary();
		return (primary != null) ? Keyring.fingerprint(primary) : null;
	}

	private void record(ClusterEvent event) {
		if (event instanceof ClusterEvent.MembersChanged change) {
			change.members().forEach((member) -> add(kind(change.type()), member));
		}
		else if (event instanceof ClusterEvent.User user) {
			this.history.add("event", null, user.name(), text(user.payload()));
		}
		else if (event instanceof ClusterEvent.Query query) {
			this.history.add("query", query.query().source(), query.query().name(), text(query.query().payload()));
		}
		else if (event instanceof ClusterEvent.NameConflict conflict) {
			this.history.add("conflict", conflict.name(), null, Addresses.format(conflict.other())
					+ " uses this member's name, which " + (conflict.lost() ? "lost" : "won") + " the vote");
		}
	}

	private void record(CoordinationEvent event) {
		if (event instanceof CoordinationEvent.QuorumChanged changed) {
			QuorumStatus status = changed.status();
			this.history.add((status.state() == QuorumState.PRESENT) ? "quorum" : "quorum-lost", null, null,
					status.answering() + " reachable, " + status.required() + " required");
		}
		else if (event instanceof CoordinationEvent.Split split) {
			this.history.add("split", null, null, "Lost at the same time: " + names(split.members()));
		}
		else if (event instanceof CoordinationEvent.Merged merged) {
			this.history.add("merged", null, null, "Returned: " + names(merged.members()));

		}
	}

	private void add(String kind, ClusterMember member) {
		this.history.add(kind, member.name(), null, Addresses.format(member.address()));
	}

	private static String kind(MemberChange type) {
		return switch (type) {
			case JOINED -> "joined";
			case UPDATED -> "updated";
			case SUSPECTED -> "suspected";
			case RECOVERED -> "recovered";
			case LEFT -> "left";
			case FAILED -> "failed";
			case REAPED -> "forgotten";
		};
	}

	private static String names(List<ClusterMember> members) {
		String names = members.stream().limit(NAMES_SHOWN).map(ClusterMember::name).collect(Collectors.joining(", "));
		return (members.size() > NAMES_SHOWN) ? names + " and " + (members.size() - NAMES_SHOWN) + " more" : names;
	}

	private static @Nullable String text(byte[] payload) {
		return (payload.length > 0) ? new String(payload, StandardCharsets.UTF_8) : null;
	}

}
