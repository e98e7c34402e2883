package io.membership.bus.cache;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Runs work when the transaction of this thread has been committed, or at once if there
 * is none. Earlier, another member would read the old value again.
 */
final class AfterCommit {

	private static final boolean TRANSACTIONS = ClassUtils.isPresent(
			"org.springframework.transaction.support.TransactionSynchronizationManager",
			AfterCommit.class.getClassLoader());

	private AfterCommit() {
	}

	static void run(Runnable work) {
		if (!TRANSACTIONS || !Transactions.register(work)) {
			work.run();
		}
	}

	/** Loaded only if Spring's transactions are on the class path. */
	private static final class Transactions {

		private static boolean register(Runnable work) {
			if (!TransactionSynchronizationManager.isSynchronizationActive()
					|| !TransactionSynchronizationManager.isActualTransactionActive()) {
				return false;
			}
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					work.run();
				}

			});
			return true;
		}

	}

}
