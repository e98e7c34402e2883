package io.membership.gossip;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.internal.spi.MemberDetails;

/**
 * An immutable snapshot of a cluster member, as seen by the local member. The name and
 * the metadata come from the network: treat them as untrusted text. {@code toString()} is
 * safe to log.
 *
 * @since 0.1.0
 */
public interface Member {

	/**
	 * Returns the name, unique in the cluster.
	 * @return the name, untrusted text
	 */
	String name();

	/**
	 * Returns the address of the UDP and TCP sockets, as the member advertises it.
	 * @return the address, always resolved
	 */
	InetSocketAddress address();

	/**
	 * Returns the status of the member as seen by the local member.
	 * @return the status
	 */
	MemberStatus status();

	/**
	 * Returns whether the member has failed and its process is known to have exited, or
	 * to have shut the member down without leaving. Otherwise a failed member was only
	 * silent, and may still be running. A failure can be confirmed after it was reported.
	 * @return whether the failure is confirmed; {@code false} unless the status is
	 * {@link MemberStatus#FAILED}
	 */
	boolean failureConfirmed();

	/**
	 * Returns the metadata that the member advertises, up to 512 bytes.
	 * @return a copy of the bytes; empty if there is none
	 */
	byte[] metadata();

	/**
	 * Returns the metadata as text.
	 * @return the metadata decoded as UTF-8, malformed bytes replaced; untrusted text
	 */
	default String metadataAsText() {
		return new String(metadata(), StandardCharsets.UTF_8);
	}

	/**
	 * Returns the incarnation. Only the member itself raises it, to refute a suspicion or
	 * to announce a change.
	 * @return the incarnation, 0..2^32-1
	 */
	long incarnation();

	/**
	 * Returns the protocol versions of the member.
	 * @return the versions
	 */
	ProtocolVersions versions();

	/**
	 * Returns when the status last changed, according to the local wall clock.
	 * @return the time of the last status change
	 */
	Instant since();

	/**
	 * Returns this member in the form that the memberlist and Serf APIs share.
	 * @return the member, without metadata or tags
	 */
	default ClusterMember toClusterMember() {
		return new MemberDetails(name(), address(), Map.of(), status(), false, since(), 0, versions(), null, true, 0,
				failureConfirmed());
	}

}
