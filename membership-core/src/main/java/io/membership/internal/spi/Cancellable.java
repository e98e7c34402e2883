package io.membership.internal.spi;

/** The handle of a task that {@link NodeRuntime#schedule} has scheduled. */
@FunctionalInterface
public interface Cancellable {

	/** The initial value for a field that holds the latest timer. */
	Cancellable NONE = () -> {
	};

	/**
	 * Prevents the task from running, unless it has already run. For use on the event
	 * loop only.
	 */
	void cancel();

}
