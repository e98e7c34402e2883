package io.membership.campaign;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import org.jspecify.annotations.Nullable;

/**
 * A listener that only follows the events has the same list as its member, with status,
 * tags and address, whenever no event is waiting for it. It also sees a join for each
 * restart that its member learns of.
 */
final class EventLists implements Checker {

	/** How long coalescing may hold an event back, with room for a drifting clock. */
	private static final long HELD_BACK = 2 * Settings.AGENT_COALESCING.memberPeriod().toNanos();

	private final CampaignCluster cluster;

	private final Map<MemberRun, Listener> listeners = new HashMap<>();

	EventLists(CampaignCluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public void told(MemberRun at, SerfEvent event) {
		if (event instanceof SerfEvent.MembersChanged change) {
			Listener listener = this.listeners.computeIfAbsent(at, Listener::new);
			change.members().forEach((member) -> listener.changed(change.type(), member));
		}
	}

	@Override
	public void look() {
		for (MemberRun run : this.cluster.applications()) {
			Listener listener = this.listeners.get(run);
			if (listener != null && InternalCluster.of(run.cluster).metrics().listeners().depth() == 0) {
				listener.compare();
			}
		}
	}

	@Override
	public @Nullable String missing() {
		return this.cluster.applications()
			.stream()
			.map((run) -> this.listeners.computeIfAbsent(run, Listener::new))
			.flatMap((listener) -> listener.differences().stream())
			.findFirst()
			.orElse(null);
	}

	@Override
	public String toString() {
		return "Events tell the whole story";
	}

	/** What the events have to keep up to date. */
	private record Listed(MemberStatus status, Map<String, String> tags, InetSocketAddress address) {

		Listed(ClusterMember member) {
			this(member.status(), member.tags(), member.address());
		}

	}

	/** The listener of one process. */
	private final class Listener {

		private final CampaignCluster cluster = EventLists.this.cluster;

		private final MemberRun run;

		private final Map<String, Listed> list = new HashMap<>();

		/** The run of each member's last join, or else the first one seen after it. */
		private final Map<String, Long> runs = new HashMap<>();

		/** The differences that coalescing may explain, and when each was first seen. */
		private final Map<String, Long> pending = new HashMap<>();

		/**
		 * The member list at the last comparison, if it was equal and nothing came since.
		 */
		private @Nullable List<ClusterMember> agreed;

		Listener(MemberRun run) {
			this.run = run;
		}

		void changed(MemberChange type, ClusterMember member) {
			this.agreed = null;
			this.pending.keySet().removeIf((difference) -> difference.startsWith(about(member.name())));
			this.list.compute(member.name(), (name, before) -> member.isPresent() ? new Listed(member) : null);
			if (type == MemberChange.JOINED) {
				// By the next look, a delayed message may have brought back an earlier
				// run.
				this.runs.compute(member.name(),
						(name, before) -> (member instanceof MemberDetails details && details.hasRunId())
								? details.runId() : null);
			}
		}

		@SuppressWarnings("ReferenceEquality")
		void compare() {
			List<ClusterMember> members = this.run.cluster.allMembers();
			if (members == this.agreed) {
				return;
			}
			List<String> differences = differences();
			this.agreed = differences.isEmpty() ? members : null;
			if (this.cluster.scenario.settings().coalescing()) {
				compareWithDelay(differences);
				return;
			}
			differences.forEach(this.cluster::broken);
			// a full mailbox merges a failure and a join
			if (this.run.cluster.metrics().listeners().merged() == 0) {
				this.run.cluster.memberlist().gossipMembers().forEach(this::compareRun);
			}
		}

		private void compareWithDelay(List<String> differences) {
			long now = this.cluster.now();
			this.pending.keySet().retainAll(differences);
			for (String difference : differences) {
				long since = this.pending.computeIfAbsent(difference, (added) -> now);
				// the timers of a paused process do not run
				if (now - since > HELD_BACK && !this.cluster.disturbances.since(this.run.node.name, now - HELD_BACK)) {
					this.cluster.broken(difference);
				}
			}
		}

		private void compareRun(Member member) {
			long run = ((DefaultMember) member).state().run();
			if (member.status().isPresent() && run != 0
					&& run > this.runs.computeIfAbsent(member.name(), (name) -> run)) {
				this.cluster.broken(about(member.name()) + "has missed a restart");
			}
		}

		List<String> differences() {
			Map<String, Listed> actual = new TreeMap<>();
			this.run.cluster.allMembers()
				.stream()
				.filter(ClusterMember::isPresent)
				.forEach((member) -> actual.put(member.name(), new Listed(member)));
			return Stream.concat(actual.keySet().stream(), this.list.keySet().stream())
				.distinct()
				.filter((name) -> !Objects.equals(actual.get(name), this.list.get(name)))
				.map((name) -> about(name) + "has " + this.list.get(name) + " instead of " + actual.get(name))
				.toList();
		}

		private String about(String name) {
			return "the listener of " + this.run + ", for " + name + ", ";
		}

	}

}
