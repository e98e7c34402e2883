package io.membership.bus.internal;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

import org.springframework.context.ApplicationEvent;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalEventPublisher;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;

class ReactiveTransactionTests {

	private final List<String> steps = new CopyOnWriteArrayList<>();

	private final TransactionalEventPublisher publisher = new TransactionalEventPublisher(
			(event) -> AfterCommit.send(new RecordedMessage(), ((ApplicationEvent) event).getSource()));

	@ParameterizedTest
	@CsvSource({ "commit,commit committed", "rollback,rollback", "failure,inDoubt" })
	@Verifies("remote-events-transactions")
	void anEventOfATransactionalEventPublisherFollowsTheOutcome(String outcome, String expected) {
		TransactionalOperator.create(new Transactions(this.steps, outcome.equals("failure"))).execute((status) -> {
			if (outcome.equals("rollback")) {
				status.setRollbackOnly();
			}
			return this.publisher.publishEvent("event");
		}).onErrorComplete(TransactionSystemException.class).blockLast();
		assertThat(String.join(" ", this.steps)).isEqualTo(expected);
	}

	@Test
	void anImportWithATransactionForEachRowKeepsOneSynchronization() {
		Transactions transactions = new Transactions(this.steps, false);
		TransactionalOperator row = TransactionalOperator.create(transactions,
				new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));
		Mono<Integer> importRow = row.transactional(this.publisher.publishEvent("row"))
			.then(this.publisher.publishEvent("caller"))
			.then(TransactionContextManager.currentContext())
			.map((context) -> context.getSynchronizations().size());
		List<Integer> counts = TransactionalOperator.create(transactions)
			.transactional(importRow.repeat(2).collectList())
			.block();
		assertThat(counts).as("synchronizations after each row").containsExactly(1, 1, 1);
		assertThat(String.join(" ", this.steps))
			.isEqualTo("commit committed ".repeat(3) + "commit committed committed committed");
	}

	private final class RecordedMessage implements AfterCommit.Message {

		@Override
		public void send() {
			ReactiveTransactionTests.this.steps.add("send");
		}

		@Override
		public void sendOrLogFailure() {
			ReactiveTransactionTests.this.steps.add("committed");
		}

		@Override
		public void onUnknownOutcome() {
			ReactiveTransactionTests.this.steps.add("inDoubt");
		}

	}

	static final class Transactions extends AbstractReactiveTransactionManager {

		private final List<String> steps;

		private final boolean failing;

		Transactions(List<String> steps, boolean failing) {
			this.steps = steps;
			this.failing = failing;
		}

		@Override
		protected Object doGetTransaction(TransactionSynchronizationManager manager) {
			return manager.isActualTransactionActive();
		}

		@Override
		protected boolean isExistingTransaction(Object transaction) {
			return (Boolean) transaction;
		}

		@Override
		protected Mono<Object> doSuspend(TransactionSynchronizationManager manager, Object transaction) {
			return Mono.just(transaction);
		}

		@Override
		protected Mono<Void> doResume(TransactionSynchronizationManager manager, Object transaction, Object suspended) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doBegin(TransactionSynchronizationManager manager, Object transaction,
				TransactionDefinition definition) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return this.failing ? Mono.error(new TransactionSystemException("Connection lost"))
					: Mono.fromRunnable(() -> this.steps.add("commit"));
		}

		@Override
		protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.fromRunnable(() -> this.steps.add("rollback"));
		}

	}

}
