package io.membership.leadership;

/**
 * Published when this member has acquired a role.
 *
 * @since 0.1.0
 */
public final class LeadershipGrantedEvent extends LeadershipEvent {

	/**
	 * Creates the event.
	 * @param source the leadership
	 * @param role name of the role
	 * @param token fencing token
	 */
	public LeadershipGrantedEvent(Leadership source, String role, long token) {
		super(source, role, token);
	}

}
