package io.membership.leadership;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Manages roles that only one member of the cluster holds at a time, such as writing the
 * reports. A member's lease expires by its own clock before any other member can acquire
 * the role.
 * <p>
 * After a long process pause, work that started in time can still reach a database late.
 * Where that would be harmful, include the {@linkplain #token fencing token} and have the
 * database reject any token lower than the highest it has seen.
 * <p>
 * Thread-safe.
 *
 * @since 0.1.0
 */
public interface Leadership {

	/**
	 * Makes this member a candidate for a role for as long as the application runs. Not
	 * required for roles declared with {@link LeaderElected}.
	 * @param role name of the role, the same on all members
	 */
	void stand(String role);

	/**
	 * Returns whether this member holds a role. Never blocks.
	 * @param role name of the role
	 * @return {@code true} if no other member can hold the role at this moment
	 */
	boolean isLeader(String role);

	/**
	 * Returns the fencing token of this member. Tokens increase with each new leader, as
	 * long as the voters or any member remember the previous token.
	 * @param role name of the role
	 * @return the token; empty if this member does not hold the role
	 */
	OptionalLong token(String role);

	/**
	 * Relinquishes a role and stays out of the election for one lease period. Returns
	 * immediately. No new {@link LeaderElected} call starts, and the role is released
	 * when the running ones have returned. Does nothing if this member does not hold the
	 * role.
	 * @param role name of the role
	 */
	@SuppressWarnings("NamedLikeContextualKeyword") // the usual term for giving up a role
	void yield(String role);

	/**
	 * Asks the voters which member holds a role. Blocks for at most a few seconds.
	 * @param role name of the role
	 * @param consistency the required consistency
	 * @return name of the member, which is untrusted text; empty if no member holds the
	 * role
	 * @throws VotersUnavailableException if no voter can answer with this consistency
	 */
	Optional<String> leader(String role, Consistency consistency);

}
