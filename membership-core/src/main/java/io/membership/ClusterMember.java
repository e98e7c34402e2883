package io.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;

import io.membership.cluster.internal.AnnouncedTags;
import io.membership.gossip.Member;
import io.membership.gossip.Membership;
import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * One instance of an application in the cluster, as the local instance saw it at one
 * moment. Immutable: look the member up again, or listen to member events, to see later
 * changes. Identify a member by its {@link #name()}, because {@code equals} compares
 * everything.
 * <p>
 * Most applications need only {@link #name()}, {@link #address()}, {@link #tags()} and
 * {@link #status()}. A member has joined and is not shutting down while its status
 * {@linkplain MemberStatus#isAliveOrSuspect() is alive or suspect}.
 * <p>
 * Names and tags come from the network, so treat them as untrusted text.
 * {@link #toString()} is safe to log.
 *
 * @param name the name, which is unique in the cluster
 * @param address the IP address and port that members use to talk to each other. This is
 * not the port of a web server; publish that in a tag
 * @param tags the key-value pairs with which the member describes itself, such as its
 * tier or zone, sorted by key; empty with {@code membership.protocol=memberlist}
 * @param status whether it is running, shutting down or gone
 * @param suspect whether it has missed a health probe and may be about to fail. Unlike
 * the status {@link MemberStatus#SUSPECT}, this also applies to a member that is leaving
 * @param since when it joined, came under suspicion, recovered, left or failed, whichever
 * was last, by this machine's clock
 * @param statusTime protocol detail: the unsigned Lamport time of its latest join or
 * leave announcement; 0 with memberlist's protocol
 * @param versions protocol detail: the protocol versions that it supports
 * @param reapAt when a member that has left or failed will be removed from the list;
 * otherwise {@code null}, as always with memberlist's protocol
 * @param channels protocol detail: whether it supports state channels; always
 * {@code true} with memberlist's protocol
 * @param runId protocol detail: its {@linkplain Membership#runId() run id} if it has
 * opened a channel in this run; otherwise 0, as always with memberlist's protocol
 * @param failureConfirmed whether it has failed and its process is known to have exited.
 * Otherwise a failed member is only unreachable, and may still be running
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
	@Internal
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
	 * Creates a member for a unit test. It is alive, and has a loopback address.
	 * @param name its name
	 * @param tags its tags
	 * @return the member
	 */
	public static ClusterMember of(String name, Map<String, String> tags) {
		return new ClusterMember(name, new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946), tags,
				MemberStatus.ALIVE, false, Instant.EPOCH, 0, ProtocolVersions.UNKNOWN, null, false, 0, false);
	}

	/**
	 * Creates a member for one that speaks memberlist's protocol, or that only the gossip
	 * layer knows yet.
	 * @param member the member as the gossip layer knows it
	 * @return the same member, without tags
	 */
	@Internal
	public static ClusterMember of(Member member) {
		return new ClusterMember(member.name(), member.address(), Map.of(), member.status(),
				member.status() == MemberStatus.SUSPECT, member.since(), 0, member.versions(), null, true, 0,
				member.failureConfirmed());
	}

	/**
	 * Returns a copy with another status, for a unit test.
	 * @param status the status of the copy
	 * @return the copy
	 */
	public ClusterMember withStatus(MemberStatus status) {
		return new ClusterMember(this.name, this.address, this.tags, status, false, this.since, this.statusTime,
				this.versions, this.reapAt, this.channels, this.runId, this.failureConfirmed);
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
