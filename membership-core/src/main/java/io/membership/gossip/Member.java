package io.membership.gossip;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.Internal;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.internal.MemberDetails;
import io.membership.internal.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import io.membership.internal.wire.WireBytes;

/**
 * An immutable snapshot of a cluster member, as seen by the local member. The name and
 * the metadata come from the network: treat them as untrusted text. {@link #toString()}
 * is safe to log.
 *
 * @since 0.1.0
 */
public final class Member {

	/**
	 * The member as an entry of a push/pull. An exchange sends and compares it as it is,
	 * and its address takes a quarter of the memory of an {@link InetSocketAddress}.
	 */
	private final Message.NodeState state;

	private final ProtocolVersions versions;

	private final Instant since;

	/**
	 * Creates a description of a member, for a layer that remembers members for longer
	 * than gossip does.
	 * @param name the name
	 * @param address the address of its UDP and TCP sockets; a host name or an IPv6 scope
	 * is not kept
	 * @param status the status
	 * @param metadata the metadata that it advertises; not copied
	 * @param incarnation its incarnation, 0 if that is no longer known
	 * @param versions its protocol versions
	 * @param since when its status last changed
	 * @throws IllegalArgumentException if the address is unresolved
	 */
	public Member(String name, InetSocketAddress address, MemberStatus status, byte[] metadata, long incarnation,
			ProtocolVersions versions, Instant since) {
		this(new Message.NodeState(name, hostOf(address), address.getPort(), metadata, incarnation,
				StatusCodes.memberlist(status), null), versions, since);
	}

	@Internal
	public Member(Message.NodeState state, ProtocolVersions versions, Instant since) {
		this.state = state;
		this.versions = versions;
		this.since = since;
	}

	private static byte[] hostOf(InetSocketAddress address) {
		if (address.isUnresolved()) {
			throw new IllegalArgumentException(
					"The address of a member must be resolved: " + Addresses.format(address));
		}
		return address.getAddress().getAddress();
	}

	/**
	 * Returns the name, unique in the cluster.
	 * @return the name, untrusted text
	 */
	public String name() {
		return this.state.name();
	}

	/**
	 * Returns the address of the UDP and TCP sockets, as the member advertises it.
	 * @return the address, always resolved
	 */
	public InetSocketAddress address() {
		try {
			return new InetSocketAddress(InetAddress.getByAddress(this.state.addr()), this.state.port());
		}
		catch (UnknownHostException ex) {
			throw new IllegalStateException("An address has 4 or 16 bytes", ex);
		}
	}

	/**
	 * Returns the status of the member as seen by the local member.
	 * @return the status
	 */
	public MemberStatus status() {
		return StatusCodes.ofMemberlist(this.state.state());
	}

	/**
	 * Returns whether the member has failed and its process is known to have exited, or
	 * to have shut the member down without leaving. Otherwise a failed member was only
	 * silent, and may still be running. A failure can be confirmed after it was reported.
	 * @return whether the failure is confirmed; {@code false} unless the status is
	 * {@link MemberStatus#FAILED}
	 */
	public boolean failureConfirmed() {
		return this.state.exited() && status() == MemberStatus.FAILED;
	}

	/**
	 * Returns the metadata that the member advertises, up to 512 bytes.
	 * @return a copy of the bytes; empty if there is none
	 */
	public byte[] metadata() {
		return WireBytes.orEmpty(this.state.meta()).clone();
	}

	/**
	 * Returns the metadata as text.
	 * @return the metadata decoded as UTF-8, malformed bytes replaced; untrusted text
	 */
	public String metadataAsText() {
		return new String(WireBytes.orEmpty(this.state.meta()), StandardCharsets.UTF_8);
	}

	/**
	 * Returns the incarnation. Only the member itself raises it, to refute a suspicion or
	 * to announce a change.
	 * @return the incarnation, 0..2^32-1
	 */
	public long incarnation() {
		return this.state.incarnation();
	}

	/**
	 * Returns the protocol versions of the member.
	 * @return the versions
	 */
	public ProtocolVersions versions() {
		return this.versions;
	}

	/**
	 * Returns when the status last changed, according to the local wall clock.
	 * @return the time of the last status change
	 */
	public Instant since() {
		return this.since;
	}

	@Internal
	public Message.NodeState state() {
		return this.state;
	}

	/**
	 * Returns this member in the form that both protocols share.
	 * @return the member, without metadata or tags
	 */
	public ClusterMember toClusterMember() {
		return new MemberDetails(name(), address(), Map.of(), status(), false, this.since, 0, this.versions, null, true,
				0, failureConfirmed());
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof Member that && name().equals(that.name()) && address().equals(that.address())
				&& status() == that.status() && failureConfirmed() == that.failureConfirmed()
				&& incarnation() == that.incarnation() && this.versions.equals(that.versions)
				&& this.since.equals(that.since) && Arrays.equals(metadata(), that.metadata());
	}

	@Override
	public int hashCode() {
		return Objects.hash(name(), address(), status(), incarnation());
	}

	@Override
	public String toString() {
		return SafeText.of(name()) + "@" + Addresses.format(address()) + "[" + status() + ", incarnation="
				+ incarnation() + "]";
	}

}
