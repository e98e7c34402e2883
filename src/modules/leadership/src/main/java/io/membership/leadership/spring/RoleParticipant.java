package io.membership.leadership.spring;

/** Work of another framework that must stop with a role, before any listener runs. */
public interface RoleParticipant {

	/**
	 * Stops the work of a role.
	 * @param role name of the role
	 */
	void stop(String role);

}
