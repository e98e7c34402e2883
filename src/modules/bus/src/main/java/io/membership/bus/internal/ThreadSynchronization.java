package io.membership.bus.internal;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

import io.membership.bus.internal.AfterCommit.Message;
import org.jspecify.annotations.Nullable;

import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Holds the messages of a thread-bound transaction until it commits, and its evictions
 * until it ends. Runs before all other synchronizations, so that their messages follow
 * those of the transaction. Loaded only if spring-tx is on the class path.
 */
final class ThreadSynchronization implements TransactionSynchronization, PriorityOrdered {

	private static final ThreadLocal<@Nullable ThreadSynchronization> current = new ThreadLocal<>();

	private final List<Message> messages = new ArrayList<>();

	/** Sent before the messages, whose listeners may read the cache. */
	private final List<Message> evictions = new ArrayList<>();

	/** The number of messages at each savepoint. A missing entry means zero. */
	private final IdentityHashMap<Object, Integer> messageCountsBySavepoint = new IdentityHashMap<>(1);

	private boolean committed;

	/**
	 * Marks an outdated value of {@link #current}. JTA may complete a transaction on
	 * another thread, which cannot clear the original thread's value.
	 */
	private volatile boolean completed;

	/** Returns {@code false} if there is no commit to wait for. */
	static boolean deferUntilCommit(Message message) {
		ThreadSynchronization transaction = getOrRegister();
		return transaction != null && !transaction.committed && transaction.messages.add(message);
	}

	/** Returns {@code false} if there is no open transaction. */
	static boolean repeatAtTheEnd(Message eviction) {
		ThreadSynchronization transaction = getOrRegister();
		return transaction != null && !transaction.committed && transaction.evictions.add(eviction);
	}

	/** Returns the synchronization of the current transaction, if there is one. */
	static @Nullable ThreadSynchronization getOrRegister() {
		if (!TransactionSynchronizationManager.isSynchronizationActive()
				|| !TransactionSynchronizationManager.isActualTransactionActive()) {
			return null;
		}
		ThreadSynchronization transaction = current.get();
		if (transaction == null || transaction.completed) {
			transaction = new ThreadSynchronization();
			TransactionSynchronizationManager.registerSynchronization(transaction);
			current.set(transaction);
		}
		return transaction;
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public void suspend() {
		current.remove();
	}

	@Override
	public void resume() {
		current.set(this);
	}

	@Override
	public void savepoint(Object savepoint) {
		if (!this.messages.isEmpty()) {
			this.messageCountsBySavepoint.put(savepoint, this.messages.size());
		}
	}

	@Override
	public void savepointRollback(Object savepoint) {
		int size = this.messages.size();
		this.messages.subList(Math.min(size, this.messageCountsBySavepoint.getOrDefault(savepoint, 0)), size).clear();
	}

	@Override
	public void afterCommit() {
		this.committed = true;
		sendAndClear(this.evictions);
		sendAndClear(this.messages);
	}

	@Override
	public void afterCompletion(int status) {
		this.completed = true;
		if (current.get() == this) {
			current.remove();
		}
		sendAndClear(this.evictions);
		if (status == STATUS_COMMITTED) {
			// Spring does not call afterCommit() on a synchronization that was registered
			// during that phase, so send its messages now.
			afterCommit();
		}
		else if (status == STATUS_UNKNOWN) {
			this.messages.forEach(Message::onUnknownOutcome);
		}
	}

	private static void sendAndClear(List<Message> held) {
		held.forEach(Message::sendOrLogFailure);
		held.clear();
	}

}
