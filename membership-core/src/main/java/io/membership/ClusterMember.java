package io.membership;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;

import io.membership.cluster.AnnouncedTags;
import io.membership.gossip.Member;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a cluster member, as seen by the local member. Names and tags
 * come from the network: treat them as untrusted text. {@link #toString()} is safe to
 * log.
 *
 * @param name the name, unique in the cluster
 * @param address where it can be reached
 * @param tags its tags, sorted by name, without the one that announces channel support;
 * empty with memberlist's protocol, which has none
 * @param status its status
 * @param suspect whether it is suspected: its status is {@link MemberStatus#SUSPECT}, or
 * it is {@link MemberStatus#LEAVING} and missed a probe
 * @param since when its status last changed, by this machine's wall clock
 * @param statusTime Lamport time of the latest change of its status, unsigned; 0 with
 * memberlist's protocol
 * @param versions its protocol versions; the delegate ones are Serf's
 * @param reapAt when it will be reaped; {@code null} while it is present, and with
 * memberlist's protocol
 * @param channels whether it supports state channels; always {@code true} with
 * memberlist's protocol, which does not announce it
 * @param runId its {@linkplain Membership#runId() run id} if it has opened a channel in
 * this run; otherwise 0, as always with memberlist's protocol. Untrusted
 * @param failureConfirmed whether it has failed and its process is
 * {@linkplain Member#failureConfirmed() known to have exited}. Otherwise a failed member
 * was only silent, and may still be running
 * @since 0.1.0
 */
public record ClusterMember(String name, InetSocketAddress address, Map<String, String> tags, MemberStatus status,
		boolean suspect, Instant since, long statusTime, ProtocolVersions versions, @Nullable Instant reapAt,
		boolean channels, long runId, boolean failureConfirmed) {

	/** Copies the tags, and makes the status and the suspicion agree. */
	public ClusterMember {
		tags = AnnouncedTags.sorted(tags);
		suspect |= status == MemberStatus.SUSPECT;
		failureConfirmed &= status == MemberStatus.FAILED;
		status = (suspect && status == MemberStatus.ALIVE) ? MemberStatus.SUSPECT : status;
	}

	/**
	 * Creates a member from the tags that it announces.
	 * @param name the name
	 * @param address where it can be reached
	 * @param announced all its tags
	 * @param status its status
	 * @param suspect whether it did not answer a probe and has not refuted yet
	 * @param since when its status last changed
	 * @param statusTime Lamport time of the latest change of its status
	 * @param versions its protocol versions
	 * @param reapAt when it will be forgotten, or {@code null}
	 */
	public ClusterMember(String name, InetSocketAddress address, Map<String, String> announced, MemberStatus status,
			boolean suspect, Instant since, long statusTime, ProtocolVersions versions, @Nullable Instant reapAt) {
		this(name, address, status, suspect, since, statusTime, versions, reapAt, AnnouncedTags.of(announced));
	}

	private ClusterMember(String name, InetSocketAddress address, MemberStatus status, boolean suspect, Instant since,
			long statusTime, ProtocolVersions versions, @Nullable Instant reapAt, AnnouncedTags tags) {
		this(name, address, tags.own(), status, suspect, since, statusTime, versions, reapAt, tags.channels(),
				tags.runId(), false);
	}

	/**
	 * Creates a member for one that speaks memberlist's protocol, or that only the gossip
	 * layer knows yet.
	 * @param member the member as the gossip layer knows it
	 * @return the same member, without tags
	 */
	public static ClusterMember of(Member member) {
		return new ClusterMember(member.name(), member.address(), Map.of(), member.status(),
				member.status() == MemberStatus.SUSPECT, member.since(), 0, member.versions(), null, true, 0,
				member.failureConfirmed());
	}

	/**
	 * Returns a copy with what the gossip layer knows of a present member: whether and
	 * since when it is suspected.
	 * @param member the member as the gossip layer knows it
	 * @return this member, suspected or not; unchanged if either has left or failed
	 */
	@Internal
	public ClusterMember seenAs(Member member) {
		if (!this.status.isPresent() || !member.status().isPresent()) {
			return this;
		}
		return new ClusterMember(this.name, this.address, this.tags,
				(this.status == MemberStatus.SUSPECT) ? MemberStatus.ALIVE : this.status,
				member.status() == MemberStatus.SUSPECT, member.since(), this.statusTime, this.versions, this.reapAt,
				this.channels, this.runId, false);
	}

	/**
	 * Returns whether the member belongs to the cluster.
	 * @return {@code true} unless it has failed or left
	 */
	public boolean isPresent() {
		return this.status.isPresent();
	}

	/**
	 * Returns whether the member left, gracefully or removed by an operator.
	 * @return whether its status is {@link MemberStatus#LEFT}
	 */
	public boolean hasLeft() {
		return this.status == MemberStatus.LEFT;
	}

	/**
	 * Returns whether the member failed and is not forgotten yet.
	 * @return whether its status is {@link MemberStatus#FAILED}
	 */
	public boolean hasFailed() {
		return this.status == MemberStatus.FAILED;
	}

	@Override
	public String toString() {
		return SafeText.of(this.name) + "@" + Addresses.format(this.address) + "[" + this.status.serfName()
				+ (this.suspect ? ", suspect" : "") + "]";
	}

}
