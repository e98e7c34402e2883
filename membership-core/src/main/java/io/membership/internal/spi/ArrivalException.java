package io.membership.internal.spi;

import io.membership.gossip.internal.advice.Advice;

/** Reports that a member was refused by its seeds, or could not fetch their state. */
public final class ArrivalException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final String problem;

	private final String action;

	public ArrivalException(Advice advice) {
		super(advice.toString());
		this.problem = advice.problem();
		this.action = advice.action();
	}

	public String problem() {
		return this.problem;
	}

	public String action() {
		return this.action;
	}

}
