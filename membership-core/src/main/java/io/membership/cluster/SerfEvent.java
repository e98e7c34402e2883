package io.membership.cluster;

import java.net.InetSocketAddress;
import java.util.List;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import org.jspecify.annotations.Nullable;

/**
 * An event in the cluster. Delivered off the event loop, in order, except that events
 * held back for coalescing can be overtaken by unrelated ones.
 *
 * @since 0.1.0
 */
public sealed interface SerfEvent {

	/**
	 * One or more members changed. The event has several members only if events are
	 * coalesced.
	 *
	 * @param type the kind of change
	 * @param members the members that changed, in their state after the change
	 * @param statusOnly whether only the status of a present member changed: a suspicion
	 * began or ended or, in an update, a leave was announced or withdrawn. Serf has no
	 * such events. They bypass coalescing, but coalescing can also produce one, for a
	 * member that departed and returned with only its status changed
	 */
	record MembersChanged(MemberChange type, List<ClusterMember> members, boolean statusOnly) implements SerfEvent {

		/**
		 * Creates an event that is {@code statusOnly} if a suspicion began or ended.
		 * @param type the kind of change
		 * @param members the members that changed
		 */
		public MembersChanged(MemberChange type, List<ClusterMember> members) {
			this(type, members, type.isSuspicion());
		}

	}

	/**
	 * A user event arrived.
	 *
	 * @param time its Lamport time, unsigned
	 * @param name its name, untrusted text
	 * @param payload its payload; the array is shared, and must not be modified
	 * @param coalesce whether only the latest event of that name is wanted
	 * @param traceParent the W3C traceparent header of the sender's span; {@code null} if
	 * the sender does not trace, or the event arrived through push/pull
	 */
	record User(long time, String name, byte[] payload, boolean coalesce,
			@Nullable String traceParent) implements SerfEvent {

		/**
		 * Creates an event that belongs to no trace.
		 * @param time its Lamport time, unsigned
		 * @param name its name
		 * @param payload its payload
		 * @param coalesce whether only the latest event of that name is wanted
		 */
		public User(long time, String name, byte[] payload, boolean coalesce) {
			this(time, name, payload, coalesce, null);
		}

	}

	/**
	 * A query arrived that this member may answer. Only the first answer of all listeners
	 * counts.
	 *
	 * @param query the query
	 */
	record Query(ReceivedQuery query) implements SerfEvent {
	}

	/**
	 * Another node uses this member's name, and the cluster has voted on which of the two
	 * is the real one.
	 *
	 * @param name the name
	 * @param other address of the other node
	 * @param votes number of members that answered
	 * @param forThisMember number of votes for this member
	 * @param lost whether this member lost the vote and withdrew: it stays out of the
	 * cluster while the other node is alive, and {@link Cluster#state()} is
	 * {@link LifecycleState#NAME_LOST}
	 */
	record NameConflict(String name, InetSocketAddress other, int votes, int forThisMember,
			boolean lost) implements SerfEvent {
	}

}
