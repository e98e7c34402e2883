package io.membership.bus.cache;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Runs a task after the current transaction commits, or immediately if there is none. If
 * an eviction were sent before the commit, another member could cache the old value
 * again.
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

	/** Loaded only if spring-tx is on the class path. */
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
