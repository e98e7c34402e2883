package io.membership.leadership.internal.spring;

/** Thrown when a class or method cannot be annotated with {@code @LeaderElected}. */
public final class InvalidLeaderElectedException extends RuntimeException {

	private final String action;

	InvalidLeaderElectedException(String problem, String action) {
		super(problem);
		this.action = action;
	}

	/** Returns a sentence that says how to fix the problem. */
	public String action() {
		return this.action;
	}

}
