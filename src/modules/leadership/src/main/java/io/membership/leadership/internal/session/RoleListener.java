package io.membership.leadership.internal.session;

/**
 * Reacts to the terms of this member. Each role has one thread for these calls. If
 * {@link #onGranted} is still running when the role is released or lost, it is
 * interrupted.
 */
public interface RoleListener {

	/**
	 * Called when this member has become the leader.
	 * @param token fencing token
	 */
	void onGranted(String role, long token);

	/**
	 * Called when this member is no longer the leader. If the member relinquished the
	 * role itself, no other member leads before this method has returned or timed out.
	 * @param token fencing token
	 */
	void onRevoked(String role, long token);

}
