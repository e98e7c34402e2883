package io.membership.leadership.internal.session;

/**
 * Reacts to the terms of this member. Each role has one thread that starts and stops its
 * work and another for notifications, so that a slow notification never delays the stop.
 * When the lease is lost, {@link #startWork} and {@link #onGranted} are interrupted.
 */
public interface RoleListener {

	default void startWork(String role) {
	}

	/**
	 * Stops the work of a role, even if it has started only partly.
	 */
	default void stopWork(String role) {
	}

	/**
	 * Called when this member has become the leader and has started the work.
	 * @param token fencing token
	 */
	void onGranted(String role, long token);

	/**
	 * Called when this member is no longer the leader and has stopped the work. If the
	 * member relinquished the role itself, no other member leads before this method has
	 * returned or timed out.
	 * @param token fencing token
	 */
	void onRevoked(String role, long token);

}
