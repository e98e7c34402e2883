package io.membership.leadership;

import org.springframework.context.ApplicationEvent;

/**
 * Base class of the events that this member publishes when it acquires or loses a role.
 * Each role's events are published in order on a dedicated thread, which listeners may
 * block.
 *
 * @since 0.1.0
 */
public abstract sealed class LeadershipEvent extends ApplicationEvent
		permits LeadershipGrantedEvent, LeadershipRevokedEvent {

	private final String role;

	private final long token;

	LeadershipEvent(Leadership source, String role, long token) {
		super(source);
		this.role = role;
		this.token = token;
	}

	/**
	 * Returns the role.
	 * @return its name
	 */
	public final String getRole() {
		return this.role;
	}

	/**
	 * Returns the fencing token of this leadership.
	 * @return the token, higher than that of any previous leader
	 */
	public final long getToken() {
		return this.token;
	}

	@Override
	public String toString() {
		return getClass().getSimpleName() + "[" + this.role + ", " + this.token + "]";
	}

}
