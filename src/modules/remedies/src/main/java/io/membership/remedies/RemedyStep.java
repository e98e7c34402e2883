package io.membership.remedies;

import java.util.Locale;

/**
 * A step that a {@link Remedy} can take for a member.
 *
 * @since 0.1.0
 */
public enum RemedyStep {

	/** Stop work from reaching an unhealthy member. */
	ISOLATE,
	/** Recover an unhealthy member, for example by restarting it. */
	RECOVER,
	/** Return a healthy member to service. */
	UNDO;

	/**
	 * Returns the name for display and for machine-readable output.
	 * @return the name in lower case
	 */
	public String text() {
		return name().toLowerCase(Locale.ROOT);
	}

}
