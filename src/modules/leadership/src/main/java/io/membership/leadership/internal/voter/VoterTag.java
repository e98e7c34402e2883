package io.membership.leadership.internal.voter;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.Addresses;
import io.membership.ClusterMember;
import org.jspecify.annotations.Nullable;

/**
 * The tag by which a voter announces itself, such as
 * {@code :7947/1f0c3b9a52d7e684/5d41402a/9c5e...}.
 *
 * @param host its address if it is not the address of the member; otherwise empty
 * @param port its port
 * @param storageId random number of its storage directory
 * @param voterListHash hash of its configured list of voters
 * @param group the group that it has entered, or {@code null}
 */
record VoterTag(String host, int port, String storageId, String voterListHash, @Nullable UUID group) {

	static final String NAME = "leadership";

	private static final Pattern FORMAT = Pattern.compile(
			"([0-9a-fA-F:.]*):([0-9]{1,5})/([0-9a-f]{16})/([0-9a-f]{8})/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})?");

	private static final int MAX_PORT = 65535;

	/**
	 * Reads the tag of a member.
	 * @return the tag; empty if the member does not vote, or the tag is invalid
	 */
	static Optional<VoterTag> of(ClusterMember member) {
		String text = member.tags().get(NAME);
		Matcher matcher = (text != null) ? FORMAT.matcher(text) : null;
		if (matcher == null || !matcher.matches() || Integer.parseInt(matcher.group(2)) > MAX_PORT) {
			return Optional.empty();
		}
		String group = matcher.group(5);
		return Optional.of(new VoterTag(matcher.group(1), Integer.parseInt(matcher.group(2)), matcher.group(3),
				matcher.group(4), (group != null) ? UUID.fromString(group) : null));
	}

	/** Returns the voter's address without a DNS lookup. */
	InetSocketAddress address(ClusterMember member) {
		InetAddress literal = Addresses.literal(this.host);
		return new InetSocketAddress((literal != null) ? literal : member.address().getAddress(), this.port);
	}

	String toTagValue() {
		return this.host + ":" + this.port + "/" + this.storageId + "/" + this.voterListHash + "/"
				+ ((this.group != null) ? this.group : "");
	}

}
