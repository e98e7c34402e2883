package io.membership.bus.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.membership.bus.internal.AfterCommit.Message;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/**
 * Holds the messages of a reactive transaction until it commits. As with
 * {@link ThreadSynchronization}, a transaction has only one. Spring's
 * {@code TransactionalEventPublisher} passes the transaction as the source of the event.
 * Loaded only if spring-tx and Reactor are on the class path.
 */
final class ReactiveSynchronization implements TransactionSynchronization {

	private final List<Message> messages = new ArrayList<>();

	private final TransactionContext context;

	private ReactiveSynchronization(TransactionContext context) {
		this.context = context;
	}

	/** Returns {@code false} if there is no commit to wait for. */
	static boolean deferUntilCommit(Message message, @Nullable Object source) {
		if (source instanceof TransactionContext context) {
			TransactionSynchronizationManager transaction = new TransactionSynchronizationManager(context);
			if (transaction.isSynchronizationActive() && transaction.isActualTransactionActive()) {
				return getOrRegister(context).messages.add(message);
			}
		}
		return false;
	}

	private static ReactiveSynchronization getOrRegister(TransactionContext context) {
		Set<TransactionSynchronization> registered = Objects.requireNonNull(context.getSynchronizations());
		// The context outlives its transactions, so the resource may belong to one that
		// is suspended or has ended.
		if (context.getResources().get(ReactiveSynchronization.class) instanceof ReactiveSynchronization latest
				&& registered.contains(latest)) {
			return latest;
		}
		ReactiveSynchronization created = new ReactiveSynchronization(context);
		registered.add(created);
		context.getResources().put(ReactiveSynchronization.class, created);
		return created;
	}

	@Override
	public Mono<Void> resume() {
		return Mono.fromRunnable(() -> this.context.getResources().put(ReactiveSynchronization.class, this));
	}

	@Override
	public Mono<Void> afterCompletion(int status) {
		if (status == STATUS_ROLLED_BACK) {
			return Mono.empty();
		}
		// Sending blocks under back pressure, so it must not run on the database driver's
		// event loop.
		return Mono
			.<Void>fromRunnable(() -> this.messages
				.forEach((status == STATUS_COMMITTED) ? Message::sendOrLogFailure : Message::onUnknownOutcome))
			.subscribeOn(Schedulers.boundedElastic());
	}

}
