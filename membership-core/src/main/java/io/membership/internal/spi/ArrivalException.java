package io.membership.internal.spi;

/** Reports that a member was refused, or could not get its seeds or their state. */
public final class ArrivalException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final String problem;

	private final String action;

	public ArrivalException(String problem, String action) {
		super(problem + " " + action);
		this.problem = problem;
		this.action = action;
	}

	public String problem() {
		return this.problem;
	}

	public String action() {
		return this.action;
	}

}
