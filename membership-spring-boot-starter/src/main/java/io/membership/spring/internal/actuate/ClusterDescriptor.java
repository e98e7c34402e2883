package io.membership.spring.internal.actuate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.Member;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.QueueKind;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.actuate.ClusterEndpointContributor;
import io.membership.spring.internal.spi.LocalNode;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The cluster as the local member knows it.
 *
 * @param name the cluster name; absent if none is configured
 * @param self the local member
 * @param counts the numbers of listed members by status
 * @param broadcastQueue the broadcasts that the local member has not finished sending
 * @param members the members that match the request, sorted by name, including failed and
 * left ones that have not been reaped
 * @param sections what the {@link ClusterEndpointContributor contributors} have added
 */
public record ClusterDescriptor(@Nullable String name, Self self, Counts counts, BroadcastQueue broadcastQueue,
		List<MemberDescriptor> members, Map<String, Object> sections) implements OperationResponseBody {

	/**
	 * Returns the contributed sections, which are top-level fields in JSON.
	 * @return the sections by name
	 */
	@Override
	@JsonAnyGetter
	public Map<String, Object> sections() {
		return this.sections;
	}

	static ClusterDescriptor of(LocalNode node, List<MemberDescriptor> members, Map<String, Object> sections) {
		String name = node.memberlist().config().label();
		return new ClusterDescriptor(name.isEmpty() ? null : name, Self.of(node), Counts.of(members),
				BroadcastQueue.of(node), members, sections);
	}

	/**
	 * The local member.
	 *
	 * @param name its name
	 * @param address the address and port that it advertises
	 * @param status its status as in the member list, or {@code stopped} if it is not
	 * running
	 * @param arrival whether it has found its cluster, such as {@code searching}
	 * @param healthScore its local health score; 0 is healthy
	 */
	public record Self(String name, String address, String status, String arrival, int healthScore) {

		static Self of(LocalNode node) {
			InternalMemberlist memberlist = node.memberlist();
			Member local = memberlist.localMember();
			MemberStatus status = node.member(local.name()).map(ClusterMember::status).orElse(local.status());
			return new Self(local.name(), Addresses.format(local.address()),
					memberlist.isRunning() ? MemberDescriptor.formatStatus(status) : "stopped",
					memberlist.arrivalState().name().toLowerCase(Locale.ROOT), memberlist.healthScore());
		}

	}

	/**
	 * The numbers of members by status. Each member is counted once.
	 *
	 * @param alive members that respond to probes
	 * @param suspect members that missed a probe and have not refuted the suspicion yet
	 * @param leaving members that are shutting down; none with memberlist's protocol
	 * @param failed members that crashed or are unreachable
	 * @param left members that left or were removed
	 */
	public record Counts(int alive, int suspect, int leaving, int failed, int left) {

		static Counts of(List<MemberDescriptor> members) {
			return new Counts(countWithStatus(members, MemberStatus.ALIVE),
					countWithStatus(members, MemberStatus.SUSPECT), countWithStatus(members, MemberStatus.LEAVING),
					countWithStatus(members, MemberStatus.FAILED), countWithStatus(members, MemberStatus.LEFT));
		}

		private static int countWithStatus(List<MemberDescriptor> members, MemberStatus status) {
			String text = MemberDescriptor.formatStatus(status);
			return (int) members.stream().filter((member) -> member.status().equals(text)).count();
		}

	}

	/**
	 * The broadcasts that the local member has accepted and not finished sending.
	 *
	 * @param depth their number, see {@link MemberlistMetrics#broadcastQueueDepth()}
	 * @param bytes their size
	 * @param dropped number of user events and other application broadcasts that were
	 * dropped or refused since startup, for example because a queue was full
	 * @param depthByQueue the parts of the depth, by the values of the meter's
	 * {@code queue} tag
	 */
	public record BroadcastQueue(int depth, long bytes, long dropped, Map<String, Integer> depthByQueue) {

		static BroadcastQueue of(LocalNode node) {
			MemberlistMetrics metrics = node.memberlist().metrics();
			long refused = node.cluster()
				.map((cluster) -> cluster.metrics().count(ClusterMetrics.Counter.EVENTS_NOT_SENT))
				.orElse(0L);
			Map<String, Integer> depths = new LinkedHashMap<>();
			for (QueueKind queue : QueueKind.values()) {
				depths.put(queue.name().toLowerCase(Locale.ROOT), metrics.broadcastQueueDepth(queue));
			}
			// The queues keep changing, so a second reading might not match the parts.
			int depth = depths.values().stream().mapToInt(Integer::intValue).sum();
			return new BroadcastQueue(depth, metrics.broadcastQueueBytes(),
					metrics.count(MemberlistMetrics.Counter.BROADCASTS_DROPPED) + refused, depths);
		}

	}

}
