package io.membership.leadership.session;

/** Called in order, and by one thread for each role. */
public interface RoleListener {

	/**
	 * This member leads.
	 * @param role the role
	 * @param token fencing token
	 */
	void granted(String role, long token);

	/**
	 * This member does not lead any more. No other member leads before this method was
	 * called, and if the member gave up the role itself, before it has returned.
	 * @param role the role
	 * @param token fencing token
	 */
	void revoked(String role, long token);

}
