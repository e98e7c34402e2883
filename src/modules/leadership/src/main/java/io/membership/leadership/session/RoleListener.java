package io.membership.leadership.session;

/** Called in order, and by one thread for each role. */
public interface RoleListener {

	/**
	 * Called when this member becomes the leader.
	 * @param role the role
	 * @param token fencing token
	 */
	void granted(String role, long token);

	/**
	 * Called when this member is no longer the leader. No other member leads before this
	 * method was called, and if the member relinquished the role itself, before it has
	 * returned.
	 * @param role the role
	 * @param token fencing token
	 */
	void revoked(String role, long token);

}
