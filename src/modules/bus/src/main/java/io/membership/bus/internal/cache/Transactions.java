package io.membership.bus.internal.cache;

import java.util.function.Consumer;

/** Lets the local caches react to the outcome of the current transaction. */
@FunctionalInterface
public interface Transactions {

	/**
	 * Registers a callback. Does nothing outside a transaction.
	 * @param callback receives whether the transaction has committed; a rollback to a
	 * savepoint also counts as a rollback
	 */
	void afterCompletion(Consumer<Boolean> callback);

}
