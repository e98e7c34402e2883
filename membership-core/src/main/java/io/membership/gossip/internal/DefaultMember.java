package io.membership.gossip.internal;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.Member;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import io.membership.internal.wire.WireBytes;

/**
 * A {@link Member} that keeps its data in the form of a push/pull entry. A push/pull can
 * then send and compare it without conversion, and the raw address takes a quarter of the
 * memory of an {@link InetSocketAddress}.
 */
public record DefaultMember(Message.NodeState state, ProtocolVersions versions, Instant since) implements Member {

	/**
	 * Creates a description of a member, for a layer that remembers members for longer
	 * than gossip does.
	 * @param address the address of its UDP and TCP sockets; a host name or an IPv6 scope
	 * is not kept
	 * @param metadata the metadata that it advertises; not copied
	 * @param incarnation its incarnation, 0 if that is no longer known
	 * @param since when its status last changed
	 * @throws IllegalArgumentException if the address is unresolved
	 */
	public DefaultMember(String name, InetSocketAddress address, MemberStatus status, byte[] metadata, long incarnation,
			ProtocolVersions versions, Instant since) {
		this(new Message.NodeState(name, ipBytesOf(address), address.getPort(), metadata, incarnation,
				StatusCodes.toMemberlistCode(status), null), versions, since);
	}

	private static byte[] ipBytesOf(InetSocketAddress address) {
		if (address.isUnresolved()) {
			throw new IllegalArgumentException(
					"The address of a member must be resolved: " + Addresses.format(address));
		}
		return address.getAddress().getAddress();
	}

	@Override
	public String name() {
		return this.state.name();
	}

	@Override
	public InetSocketAddress address() {
		try {
			return new InetSocketAddress(InetAddress.getByAddress(this.state.addr()), this.state.port());
		}
		catch (UnknownHostException ex) {
			throw new IllegalStateException("The IP address of a member must have 4 or 16 bytes", ex);
		}
	}

	@Override
	public MemberStatus status() {
		return StatusCodes.fromMemberlistCode(this.state.state());
	}

	@Override
	public boolean failureConfirmed() {
		return this.state.exited() && status() == MemberStatus.FAILED;
	}

	@Override
	public byte[] metadata() {
		return WireBytes.orEmpty(this.state.meta()).clone();
	}

	@Override
	public long incarnation() {
		return this.state.incarnation();
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof DefaultMember that && name().equals(that.name()) && address().equals(that.address())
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

	/** Describes a member's failure and the evidence for it, for the log. */
	public static String describeFailure(Member member) {
		return member.failureConfirmed() ? "has failed: its process has exited" : "has failed: it does not respond";
	}

}
