package io.membership.leadership;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The roles that one member of the cluster has at a time, such as the one that writes the
 * reports. A member loses a role by its own clock before any other member can get it.
 * <p>
 * Work that began in time may still reach a database late, after a long pause of the
 * process. Where that does harm, send the {@linkplain #token fencing token} along, and
 * let the database refuse one that is lower than the highest it has seen.
 * <p>
 * Thread-safe.
 *
 * @since 0.1.0
 */
public interface Leadership {

	/**
	 * Lets this member stand for a role, from now on and as long as the application runs.
	 * Roles of {@link LeaderElected} need no call.
	 * @param role name of the role, the same on all members
	 */
	void stand(String role);

	/**
	 * Returns whether this member has a role. Answers from memory, at any time.
	 * @param role name of the role
	 * @return {@code true} if no other member can have the role at this moment
	 */
	boolean isLeader(String role);

	/**
	 * Returns the fencing token of this member. Each leader has a higher one than those
	 * before.
	 * @param role name of the role
	 * @return the token; empty if this member does not have the role
	 */
	OptionalLong token(String role);

	/**
	 * Gives up a role, and lets the others try for the time of a lease. Does nothing if
	 * this member does not have the role.
	 * @param role name of the role
	 */
	@SuppressWarnings("NamedLikeContextualKeyword") // as Spring Integration calls it
	void yield(String role);

	/**
	 * Asks the voters which member has a role. Blocks for some seconds at most.
	 * @param role name of the role
	 * @param consistency how current the answer must be
	 * @return name of the member, which is untrusted text; empty if no member has the
	 * role
	 * @throws VotersUnavailableException if no voter can answer with this consistency
	 */
	Optional<String> leader(String role, Consistency consistency);

}
