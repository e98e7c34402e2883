package io.membership.leadership.internal.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/**
 * The {@code membership.leadership.*} properties: leader election by consensus of a few
 * members.
 *
 * @param voters Comma-separated list of the names of the members that vote: three or
 * five, or one for development. Use the same list on all members.
 * @param port TCP port of the voter; 0 for any free one.
 * @param bindAddress Address of the voter to bind to. Without certificates it is a
 * loopback address, and by default 127.0.0.1; with certificates the default is all
 * addresses.
 * @param storage Directory in which the voter keeps its log. Required for voters; must
 * survive restarts.
 * @param lease How long a member keeps its roles when it cannot reach a voter. A shorter
 * lease replaces a failed leader sooner, and a longer one survives longer interruptions.
 * @param lockDelay How long a role remains unavailable after its lease has expired, so
 * that the leader can stop its work. Raise it if the work takes longer to stop; a failed
 * leader is then replaced that much later.
 * @param ssl Certificates of the voters and their clients.
 */
@ConfigurationProperties("membership.leadership")
public record MembershipLeadershipProperties(@DefaultValue List<String> voters, @DefaultValue("7947") int port,
		@Nullable String bindAddress, @Nullable Path storage, @DefaultValue("5s") Duration lease,
		@DefaultValue("1s") Duration lockDelay, @DefaultValue Ssl ssl) {

	/**
	 * Certificates of the voters and their clients.
	 *
	 * @param bundle Name of the SSL bundle with a key and a trust store. Its authorities
	 * must issue certificates to members of this cluster only: they prove that a peer
	 * belongs to it.
	 */
	public record Ssl(@Nullable String bundle) {

		/** An empty name disables SSL, so that one file can override another. */
		public Ssl {
			bundle = StringUtils.hasText(bundle) ? bundle.strip() : null;
		}

	}

}
