package io.membership;

/**
 * A listener's registration: the listener is called until it is closed. Thread-safe.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface Subscription extends AutoCloseable {

	/**
	 * Starts delivering events if the subscription was created paused, beginning with the
	 * buffered ones. Idempotent; has no effect if the subscription was not paused.
	 */
	default void resume() {
	}

	/** Ends the subscription. A running call of the listener continues. Idempotent. */
	@Override
	void close();

}
