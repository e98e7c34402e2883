package io.membership.cluster.internal;

import io.membership.cluster.QueryListener;

/**
 * Why a member does not answer a query.
 *
 * @param reason the reason; empty if the member has nothing to say
 * @param notRun whether the handler certainly did not run
 * @param exceptionClassName the class of what the handler threw; empty if it did not
 */
public record Refusal(String reason, boolean notRun, String exceptionClassName) {

	/** Creates a refusal that leaves open whether the handler ran. */
	public Refusal(String reason) {
		this(reason, false, "");
	}

	/** A listener that gets whole refusals, whose texts are safe to display. */
	public interface Listener extends QueryListener {

		void onRefusal(Refusal refusal);

	}

}
