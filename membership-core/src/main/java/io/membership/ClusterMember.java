package io.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonKey;
import com.fasterxml.jackson.annotation.JsonValue;
import io.membership.internal.spi.MemberDetails;

/**
 * One instance of an application in the cluster, as the local instance saw it at one
 * moment. Immutable: look the member up again, or listen to member events, to see later
 * changes.
 * <p>
 * Two members are equal if they have the same {@link #name()}, even if their status or
 * tags differ. Jackson reads and writes a member as an object with the fields
 * {@code name}, {@code address} (such as {@code "10.0.0.1:7946"}), {@code tags},
 * {@code status}, {@code since} and {@code failureConfirmed}.
 * <p>
 * Names and tags come from the network, so treat them as untrusted text.
 * {@code toString()} is safe to log.
 * <p>
 * Do not implement this interface, because it can gain methods. In tests, use
 * {@link #of}.
 *
 * @since 0.1.0
 */
public interface ClusterMember {

	/**
	 * Creates a member for a unit test. It is alive, and has a loopback address.
	 * @param name its name
	 * @param tags its tags
	 * @return the member
	 */
	static ClusterMember of(String name, Map<String, String> tags) {
		return new MemberDetails(name, new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946), tags,
				MemberStatus.ALIVE, false, Instant.EPOCH, 0, ProtocolVersions.UNKNOWN, null, false, 0, false);
	}

	/**
	 * Returns the name.
	 * @return the name, which is unique in the cluster
	 */
	@JsonKey
	String name();

	/**
	 * Returns the address that members use to talk to each other. Its port is not that of
	 * a web server; publish that in a tag.
	 * @return the IP address and the gossip port
	 */
	InetSocketAddress address();

	/**
	 * Returns the key-value pairs that describe the member, such as its tier or zone.
	 * @return the tags, sorted by key; empty with {@code membership.protocol=memberlist}
	 */
	Map<String, String> tags();

	/**
	 * Returns whether the member is running, shutting down or gone.
	 * @return the status
	 */
	MemberStatus status();

	/**
	 * Returns when the member joined, came under suspicion, recovered, left or failed,
	 * whichever was last.
	 * @return the time by this machine's clock
	 */
	Instant since();

	/**
	 * Returns whether the member has failed and its process is known to have exited.
	 * Otherwise a failed member is only unreachable, and may still be running.
	 * @return whether the failure is confirmed
	 */
	boolean failureConfirmed();

	/**
	 * Returns a copy with another status, for a unit test.
	 * @param status the status of the copy
	 * @return the copy
	 */
	ClusterMember withStatus(MemberStatus status);

	/**
	 * Returns whether the member belongs to the cluster, even if it is shutting down.
	 * @return {@code true} unless it has failed or left
	 */
	default boolean isPresent() {
		return status().isPresent();
	}

	/**
	 * Returns whether the member left, gracefully or removed by an operator.
	 * @return whether its status is {@link MemberStatus#LEFT}
	 */
	default boolean hasLeft() {
		return status() == MemberStatus.LEFT;
	}

	/**
	 * Returns whether the member failed and is not forgotten yet.
	 * @return whether its status is {@link MemberStatus#FAILED}
	 */
	default boolean hasFailed() {
		return status() == MemberStatus.FAILED;
	}

	// Jackson is optional. When it is missing, javac warns about each of its annotations
	// that has arguments, so the following ones have none. The methods are declared here
	// because schema generators see only this interface, not its implementation.

	@JsonValue
	@SuppressWarnings("UnusedMethod") // Jackson calls it.
	private MemberDetails.ClusterMemberJson toJson() {
		return MemberDetails.of(this).toJson();
	}

	@MemberDetails.DelegatingCreator
	@SuppressWarnings("UnusedMethod") // Jackson calls it.
	private static ClusterMember fromJson(MemberDetails.ClusterMemberJson json) {
		return MemberDetails.fromJson(json);
	}

}
