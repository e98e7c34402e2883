package io.membership.spring.internal.spi;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.gossip.Membership;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.InternalMembership;
import io.membership.internal.spi.RunningListeners;
import org.jspecify.annotations.Nullable;

/**
 * The local member of the application, with either protocol. Thread-safe; never blocks.
 *
 * @param membership the member
 */
public record LocalNode(InternalMembership membership) {

	public LocalNode(Membership membership) {
		this(InternalMembership.of(membership));
	}

	/** Returns the gossip layer, which is present with both protocols. */
	public InternalMemberlist memberlist() {
		return this.membership.memberlist();
	}

	/** Returns Serf's layer; empty with memberlist's protocol. */
	public Optional<InternalCluster> cluster() {
		return (this.membership instanceof InternalCluster cluster) ? Optional.of(cluster) : Optional.empty();
	}

	public RunningListeners runningListeners() {
		return this.membership.runningListeners();
	}

	public Optional<ClusterMember> member(String name) {
		return this.membership.member(name);
	}

	public Counts memberCounts() {
		int suspect = countMembers(MemberStatus.SUSPECT);
		// Serf counts suspected members as alive, but memberlist counts them separately.
		int alive = countMembers(MemberStatus.ALIVE) + (cluster().isPresent() ? 0 : suspect);
		return new Counts(alive, suspect, countMembers(MemberStatus.LEAVING), countMembers(MemberStatus.LEFT),
				countMembers(MemberStatus.FAILED));
	}

	private int countMembers(MemberStatus status) {
		return (this.membership instanceof InternalCluster cluster) ? cluster.metrics().members(status)
				: memberlist().count(status);
	}

	/**
	 * Estimates the round-trip time between the local and another member.
	 * @param name name of the other member
	 * @return the estimate; empty for the local member, for a failed or left one, until
	 * the network coordinates of both members are known, and always with memberlist's
	 * protocol
	 */
	public Optional<Duration> estimateRoundTripTime(String name) {
		if (!(this.membership instanceof InternalCluster cluster) || name.equals(cluster.name())
				|| cluster.member(name).filter(ClusterMember::isPresent).isEmpty()) {
			return Optional.empty();
		}
		return cluster.roundTripTime(cluster.name(), name);
	}

	/**
	 * Leaves the cluster.
	 * @param timeout maximum time to gossip the leave; ignored with Serf's protocol,
	 * which uses the cluster's leave settings
	 * @return completes when the leave has been gossiped. On a timeout, it fails with
	 * memberlist's protocol, but completes normally with Serf's
	 */
	public CompletableFuture<? extends @Nullable Object> leave(Duration timeout) {
		return (this.membership instanceof InternalCluster cluster) ? cluster.leave() : memberlist().leave(timeout);
	}

	/**
	 * Returns the maximum duration of {@link #leave}.
	 * @param timeout the leave timeout
	 * @return the timeout plus the time for which the member keeps answering afterward
	 */
	public Duration maxLeaveDuration(Duration timeout) {
		return (this.membership instanceof InternalCluster cluster)
				? cluster.config().leave().broadcastTimeout().plus(cluster.config().leave().propagateDelay()) : timeout;
	}

	/**
	 * Numbers of members by status. Unlike in the counts of the {@code cluster} endpoint,
	 * a suspected member is counted twice.
	 *
	 * @param alive members that are considered alive, including suspected ones
	 * @param suspect members that did not answer a probe and have not refuted yet, unless
	 * they are leaving
	 * @param leaving members that have announced their leave and are still present; none
	 * with memberlist's protocol
	 * @param left members that have left
	 * @param failed members that have crashed or did not refute a suspicion in time
	 */
	public record Counts(int alive, int suspect, int leaving, int left, int failed) {

		public int unsuspected() {
			return Math.max(0, this.alive - this.suspect);
		}

		public int present() {
			return this.alive + this.leaving;
		}

	}

}
