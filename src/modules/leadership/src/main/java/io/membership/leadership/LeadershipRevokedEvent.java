package io.membership.leadership;

/**
 * Published when this member no longer holds a role. If its lease has expired, another
 * member can acquire the role after {@code membership.leadership.lock-delay}; otherwise
 * not before all listeners have returned or the shutdown timeout has expired.
 *
 * @since 0.1.0
 */
public final class LeadershipRevokedEvent extends LeadershipEvent {

	/**
	 * Creates the event.
	 * @param source the leadership
	 * @param role name of the role
	 * @param token fencing token
	 */
	public LeadershipRevokedEvent(Leadership source, String role, long token) {
		super(source, role, token);
	}

}
