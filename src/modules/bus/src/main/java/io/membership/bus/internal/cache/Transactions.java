package io.membership.bus.internal.cache;

import java.util.function.Consumer;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Lets the local caches react to the outcome of the current transaction. */
final class Transactions {

	private static final boolean SPRING_TX_PRESENT = ClassUtils.isPresent(
			"org.springframework.transaction.support.TransactionSynchronizationManager",
			Transactions.class.getClassLoader());

	private Transactions() {
	}

	/**
	 * Registers a callback. Does nothing outside a transaction.
	 * @param callback receives whether the transaction has committed; a rollback to a
	 * savepoint also counts as a rollback
	 */
	static void afterCompletion(Consumer<Boolean> callback) {
		if (SPRING_TX_PRESENT) {
			Synchronization.register(callback);
		}
	}

	/** Loaded only if spring-tx is on the class path. */
	private static final class Synchronization implements TransactionSynchronization {

		private final Consumer<Boolean> callback;

		private boolean partlyRolledBack;

		private Synchronization(Consumer<Boolean> callback) {
			this.callback = callback;
		}

		private static void register(Consumer<Boolean> callback) {
			if (TransactionSynchronizationManager.isSynchronizationActive()) {
				TransactionSynchronizationManager.registerSynchronization(new Synchronization(callback));
			}
		}

		@Override
		public void savepointRollback(Object savepoint) {
			this.partlyRolledBack = true;
		}

		@Override
		public void afterCompletion(int status) {
			this.callback.accept(status == STATUS_COMMITTED && !this.partlyRolledBack);
		}

	}

}
