package io.membership.bus.internal;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

import org.springframework.context.ApplicationEvent;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalEventPublisher;
import org.springframework.transaction.reactive.TransactionalOperator;

import static org.assertj.core.api.Assertions.assertThat;

class ReactiveTransactionTests implements AfterCommit.Message {

	private final List<String> steps = new CopyOnWriteArrayList<>();

	@ParameterizedTest
	@CsvSource({ "commit,commit committed", "rollback,rollback", "failure,inDoubt" })
	void anEventOfATransactionalEventPublisherFollowsTheOutcome(String outcome, String expected) {
		TransactionalEventPublisher publisher = new TransactionalEventPublisher(
				(event) -> AfterCommit.send(this, ((ApplicationEvent) event).getSource()));
		TransactionalOperator.create(new Transactions(outcome.equals("failure"))).execute((status) -> {
			if (outcome.equals("rollback")) {
				status.setRollbackOnly();
			}
			return publisher.publishEvent("event");
		}).onErrorComplete(TransactionSystemException.class).blockLast();
		assertThat(String.join(" ", this.steps)).isEqualTo(expected);
	}

	@Override
	public void send() {
		this.steps.add("send");
	}

	@Override
	public void sendOrLogFailure() {
		this.steps.add("committed");
	}

	@Override
	public void onUnknownOutcome() {
		this.steps.add("inDoubt");
	}

	private final class Transactions extends AbstractReactiveTransactionManager {

		private final boolean failing;

		private Transactions(boolean failing) {
			this.failing = failing;
		}

		@Override
		protected Object doGetTransaction(TransactionSynchronizationManager manager) {
			return new Object();
		}

		@Override
		protected Mono<Void> doBegin(TransactionSynchronizationManager manager, Object transaction,
				TransactionDefinition definition) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return this.failing ? Mono.error(new TransactionSystemException("Connection lost"))
					: Mono.fromRunnable(() -> ReactiveTransactionTests.this.steps.add("commit"));
		}

		@Override
		protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.fromRunnable(() -> ReactiveTransactionTests.this.steps.add("rollback"));
		}

	}

}
