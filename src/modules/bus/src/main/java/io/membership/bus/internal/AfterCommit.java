package io.membership.bus.internal;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Decides when remote events and cache evictions are sent. An event waits for the commit
 * of its transaction, or other members could act on data that is not visible yet, or
 * never will be. An eviction only costs a cache miss, so it is sent whenever it may be
 * needed. Both are sent immediately if there is no transaction or it has already ended. A
 * transaction without synchronization, such as a Kafka-only one, cannot be detected.
 */
public final class AfterCommit {

	private static final boolean TRANSACTIONS_PRESENT = isClassPresent(
			"org.springframework.transaction.TransactionManager");

	private static final boolean REACTIVE_TRANSACTIONS_PRESENT = TRANSACTIONS_PRESENT
			&& isClassPresent("reactor.core.publisher.Mono");

	private AfterCommit() {
	}

	/**
	 * Sends a message now, or when its transaction has committed.
	 * @param source the source of the application event, which identifies a reactive
	 * transaction; {@code null} for none
	 */
	static void send(Message message, @Nullable Object source) {
		boolean deferred = (REACTIVE_TRANSACTIONS_PRESENT && ReactiveSynchronization.deferUntilCommit(message, source))
				|| (TRANSACTIONS_PRESENT && ThreadSynchronization.deferUntilCommit(message));
		if (!deferred) {
			message.send();
		}
	}

	/**
	 * Sends an eviction again when the current transaction ends, whatever the outcome.
	 * @return {@code false} if there is no open transaction
	 */
	static boolean repeatAtTheEnd(Message eviction) {
		return TRANSACTIONS_PRESENT && ThreadSynchronization.repeatAtTheEnd(eviction);
	}

	/** Implements {@link io.membership.bus.internal.cache.Transactions}. */
	public static void updateCacheAtTheEnd(Consumer<Boolean> update) {
		if (TRANSACTIONS_PRESENT) {
			ThreadSynchronization.updateCacheAtTheEnd(update);
		}
	}

	private static boolean isClassPresent(String name) {
		return ClassUtils.isPresent(name, AfterCommit.class.getClassLoader());
	}

	/** An encoded event. */
	interface Message {

		/** Sends the event, and throws an exception if the send queue stays full. */
		void send();

		/**
		 * Sends the event, and logs a failure, which must not look like a failed commit.
		 */
		void sendOrLogFailure();

		/**
		 * Called instead of sending the event if the transaction's outcome is unknown.
		 */
		void onUnknownOutcome();

	}

}
