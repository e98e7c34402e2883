package io.membership.gossip;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.Subscription;

/**
 * The local member of a cluster. Implemented by {@link Memberlist} and by
 * {@code Cluster}, so that code written against this type works with memberlist's and
 * with Serf's protocol. Thread-safe.
 *
 * @since 0.1.0
 */
public interface Membership extends AutoCloseable {

	/**
	 * Returns the name of the local member.
	 * @return the name, unique in the cluster
	 */
	default String name() {
		return memberlist().config().name();
	}

	/**
	 * Binds the sockets and starts the protocol.
	 * @throws IOException if the address or port cannot be bound
	 * @throws IllegalStateException if it is running, or its shutdown has not ended
	 */
	void start() throws IOException;

	/**
	 * Returns whether the local member takes part in the cluster.
	 * @return {@code true} if it is running, has not begun to leave, has not lost its
	 * name, and has not found that the other members cannot reach it
	 */
	boolean isActive();

	/**
	 * Returns the id of the current run, which is assigned at each start. A later run has
	 * a larger id, unless the clock was set back.
	 * @return the time of the start in epoch milliseconds, at least 1
	 * @throws IllegalStateException if this member was not started
	 */
	default long runId() {
		return memberlist().runId();
	}

	/**
	 * Returns the members that are alive or suspect and are not leaving, including the
	 * local one.
	 * @return an immutable snapshot, sorted by name; empty until the member starts
	 */
	List<ClusterMember> members();

	/**
	 * Returns all known members, including the local one, and failed and left ones that
	 * are still remembered.
	 * @return an immutable snapshot, sorted by name; empty until the member starts
	 */
	List<ClusterMember> allMembers();

	/**
	 * Looks up one of {@link #allMembers()}.
	 * @param name its name
	 * @return the member, or empty if it is unknown
	 */
	Optional<ClusterMember> member(String name);

	/**
	 * Adds a listener for all later changes of members, even if the coalescing of member
	 * events is enabled. It has a bounded mailbox; when that is full, the changes of one
	 * member are merged into their net effect.
	 * @param listener receives the kind of change and the member after it; called off the
	 * event loop, one call at a time
	 * @return ends the subscription
	 */
	Subscription subscribeToMembers(BiConsumer<MemberChange, ClusterMember> listener);

	/**
	 * Forgets a failed or left member immediately and stops trying to reach it. Affects
	 * the local member only.
	 * @param name its name
	 * @return {@code true} if it was forgotten; {@code false} if it is unknown or still
	 * present
	 */
	CompletableFuture<Boolean> forget(String name);

	/**
	 * Returns the gossip layer, which exists with both memberlist's and Serf's protocol.
	 * @return the layer below Serf's protocol, or this object
	 */
	Memberlist memberlist();

	/**
	 * Stops without announcing a leave. Unless this member has left before, the others
	 * will consider it failed. Idempotent.
	 * @return completes when the sockets are closed
	 */
	CompletableFuture<Void> shutdown();

	/** Shuts the member down and waits up to 5 s until its sockets are closed. */
	@Override
	void close();

}
