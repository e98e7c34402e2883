package io.membership.bus.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.membership.bus.RemoteEvent;
import io.membership.bus.internal.cache.CacheClock;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.testing.ExpectedError;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.event.TransactionalEventListenerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.CollectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;

/** When the events and evictions of a transaction on H2 reach another member. */
class TransactionTests {

	private static final String[] REFUSAL = { "[count]", "@JsonProperty" };

	private static final Changed EVICTION = new Changed("eviction");

	private final SimulatedApplications applications = new SimulatedApplications();

	private final AbstractApplicationContext sender = this.applications.start(0, MessageObserver.NONE, CacheClock.class,
			TransactionManagerPostProcessor.class, TransactionalEventListenerFactory.class, Application.class);

	private DataSourceTransactionManager manager = this.sender.getBean(DataSourceTransactionManager.class);

	/** What had arrived at certain points; Spring swallows failures in some callbacks. */
	private final List<String> snapshots = new ArrayList<>();

	TransactionTests() {
		this.applications.start(1, MessageObserver.NONE);
	}

	@AfterEach
	void close() {
		this.applications.close();
	}

	@Test
	@Verifies("remote-events-transactions")
	void eventsAreSentInOrderAfterTheCommitAndNeverAfterARollback() {
		rollBack(Propagation.REQUIRED, () -> publish("rolled back"));
		commit(Propagation.REQUIRED, () -> {
			publish("a");
			commit(Propagation.REQUIRED, () -> publish("b"));
			assertThat(received()).isEmpty();
		});
		publish("c");
		assertThat(received()).isEqualTo("a b c");
	}

	@ParameterizedTest
	@CsvSource({ "beforeCommit,true,'',first second", "beforeCompletion,true,'',first second",
			"afterCommit,true,first second,first second", "afterCompletion,true,first second,first second",
			"beforeCompletion,false,'',''", "afterCompletion,false,second,second" })
	void aSynchronizationWaitsOnlyWhileTheOutcomeIsOpen(String phase, boolean commit, String during, String after) {
		run(Propagation.REQUIRED, commit, () -> {
			in(phase, () -> publishAndLook("second"));
			publish("first");
		});
		assertThat(this.snapshots).containsExactly(during);
		assertThat(received()).isEqualTo(after);
	}

	@ParameterizedTest
	@CsvSource({ "BEFORE_COMMIT,true,'',a", "AFTER_COMMIT,true,a,a", "AFTER_COMPLETION,true,a,a",
			"AFTER_ROLLBACK,false,a,a", "AFTER_COMPLETION,false,a,a" })
	void aTransactionalEventListenerCanPublishInEveryPhase(TransactionPhase phase, boolean commit, String during,
			String after) {
		run(Propagation.REQUIRED, commit, () -> this.sender.publishEvent(new Task(phase, () -> publishAndLook("a"))));
		assertThat(this.snapshots).containsExactly(during);
		assertThat(received()).isEqualTo(after);
	}

	@Test
	void theFirstEventOfATransactionIsSentImmediatelyFromAfterCommit() {
		commit(Propagation.REQUIRED, () -> in("afterCommit", () -> publishAndLook("a")));
		assertThat(this.snapshots).containsExactly("a");
	}

	@Test
	void theRuleHoldsForATransactionManagerThatIsNotABean() {
		this.manager = new DataSourceTransactionManager(this.manager.getDataSource());
		commit(Propagation.REQUIRED, () -> in("afterCommit", () -> publish("a")));
		rollBack(Propagation.REQUIRED, () -> publish("rolled back"));
		commit(Propagation.REQUIRED, () -> {
			rollBack(Propagation.NESTED, () -> publish("rolled back"));
			publishAndLook("b");
		});
		assertThat(this.snapshots).containsExactly("a");
		assertThat(received()).isEqualTo("a b");
	}

	@ParameterizedTest
	@ValueSource(strings = { "afterCommit", "afterCompletion" })
	void aLaterPhaseCanCallTransactionalCode(String phase) {
		commit(Propagation.REQUIRED, () -> in(phase, () -> {
			rollBack(Propagation.REQUIRES_NEW, () -> publish("rolled back"));
			commit(Propagation.REQUIRES_NEW, () -> publishAndLook("a"));
			commit(Propagation.REQUIRED, () -> publish("b"));
			publishAndLook("c");
		}));
		assertThat(this.snapshots).containsExactly("", "a b c");
	}

	@ParameterizedTest
	@EnumSource(names = { "REQUIRES_NEW", "NOT_SUPPORTED" })
	void aSuspendedTransactionHoldsBackOnlyItsOwnEvents(Propagation propagation) {
		rollBack(Propagation.REQUIRED, () -> {
			publish("before");
			commit(propagation, () -> publish("inner"));
			publishAndLook("after");
		});
		commit(Propagation.REQUIRED, () -> {
			publish("a");
			rollBack(Propagation.REQUIRES_NEW, () -> publish("rolled back"));
			publish("b");
		});
		assertThat(this.snapshots).containsExactly("inner");
		assertThat(received()).isEqualTo("inner a b");
	}

	@ParameterizedTest
	@EnumSource(names = { "SUPPORTS", "NOT_SUPPORTED", "NEVER" })
	void aScopeWithoutATransactionSendsImmediately(Propagation propagation) {
		rollBack(propagation, () -> publishAndLook("a"));
		assertThat(this.snapshots).containsExactly("a");
	}

	@Test
	void aNewTransactionIsIndependentOfAnExternalOneThatSpringHasJoined() {
		DataSourceTransactionManager container = new DataSourceTransactionManager(this.manager.getDataSource());
		container.setTransactionSynchronization(DataSourceTransactionManager.SYNCHRONIZATION_NEVER);
		List<TransactionSynchronization> handedOver = new ArrayList<>();
		this.manager = new DataSourceTransactionManager(this.manager.getDataSource()) {

			/** Like JTA, defers the completion until the external transaction ends. */
			@Override
			protected void registerAfterCompletionWithExistingTransaction(Object transaction,
					List<TransactionSynchronization> synchronizations) {
				handedOver.addAll(synchronizations);
			}

		};
		new TransactionManagerPostProcessor(new CacheClock()).postProcessBeforeInitialization(this.manager,
				"transactionManager");
		new TransactionTemplate(container).executeWithoutResult((status) -> {
			commit(Propagation.REQUIRED, () -> publish("a"));
			rollBack(Propagation.REQUIRES_NEW, () -> publish("rolled back"));
		});
		handedOver.forEach((each) -> each.afterCompletion(TransactionSynchronization.STATUS_COMMITTED));
		assertThat(received()).isEqualTo("a");
	}

	@Test
	void aRollbackToASavepointDiscardsOnlyTheLaterEvents() {
		commit(Propagation.REQUIRED, () -> {
			rollBack(Propagation.NESTED, () -> publish("first"));
			publish("a");
			rollBack(Propagation.NESTED, () -> {
				publish("outer");
				commit(Propagation.NESTED, () -> publish("inner"));
			});
			commit(Propagation.NESTED, () -> {
				publish("b");
				rollBack(Propagation.NESTED, () -> publish("inner"));
			});
			publishAndLook("c");
		});
		assertThat(this.snapshots).containsExactly("");
		assertThat(received()).isEqualTo("a b c");
	}

	@Test
	void aRollbackToASavepointCountsAsARollbackForAllEarlierCacheUpdates() {
		commit(Propagation.REQUIRED, () -> {
			updateCache("before");
			rollBack(Propagation.NESTED, () -> updateCache("nested"));
			updateCache("after");
		});
		assertThat(this.snapshots).containsExactly("before rolled back", "nested rolled back", "after committed");
	}

	@ParameterizedTest
	@EnumSource(names = { "REQUIRES_NEW", "NOT_SUPPORTED" })
	void aSuspendedTransactionHoldsBackOnlyItsOwnCacheUpdates(Propagation propagation) {
		rollBack(Propagation.REQUIRED, () -> {
			updateCache("before");
			commit(propagation, () -> updateCache("inner"));
			updateCache("after");
		});
		assertThat(this.snapshots).containsExactly("inner committed", "before rolled back", "after rolled back");
	}

	@Test
	void theCachesAreUpdatedBeforeTheApplicationsCompletionCallbacks() {
		// not a bean, so that the callbacks are registered first
		this.manager = new DataSourceTransactionManager(this.manager.getDataSource());
		commit(Propagation.REQUIRED, () -> {
			in("afterCompletion", () -> rollBack(Propagation.REQUIRES_NEW, () -> updateCache("afterCompletion")));
			in("afterCommit", () -> updateCache("afterCommit"));
			updateCache("a");
		});
		assertThat(this.snapshots).containsExactly("a committed", "afterCommit committed",
				"afterCompletion rolled back");
	}

	@Test
	@ExpectedError("Could not update a cache")
	void aFailingCacheUpdateSuppressesNeitherLaterOnesNorTheRepeatedEviction() {
		rollBack(Propagation.REQUIRED, () -> {
			AfterCommit.updateCacheAtTheEnd((committed) -> fail());
			updateCache("a");
			evict();
			assertThat(received()).isEqualTo("eviction");
		});
		assertThat(this.snapshots).containsExactly("a rolled back");
		assertThat(received()).isEqualTo("eviction eviction");
	}

	@Test
	@Verifies("caches-transactions")
	void anEvictionIsRepeatedBeforeTheEventsOfItsTransaction() {
		commit(Propagation.REQUIRED, () -> {
			publish("a");
			rollBack(Propagation.NESTED, this::evict);
			assertThat(received()).isEqualTo("eviction");
		});
		assertThat(received()).isEqualTo("eviction eviction a");
	}

	@Test
	void anEvictionIsRepeatedAfterACommitWithAnUnknownOutcome() {
		assertThatExceptionOfType(TransactionSystemException.class)
			.isThrownBy(() -> commit(Propagation.REQUIRED, () -> {
				evict();
				assertThat(received()).isEqualTo("eviction");
				breakConnection();
			}));
		assertThat(received()).isEqualTo("eviction eviction");
	}

	@Test
	void anEvictionIsSentOnceIfItsTransactionEndsBeforeTheQueueHasRoom() {
		Changed large = new Changed("x".repeat(300_000));
		rollBack(Propagation.REQUIRED, () -> {
			events().sendEviction(large);
			commit(Propagation.REQUIRES_NEW, this::evict);
			assertThat(this.applications.received()).containsExactly(large, EVICTION);
		});
	}

	@Test
	void aFullQueueNeitherHoldsUpAnOpenTransactionNorDropsItsEviction() {
		Changed large = new Changed("x".repeat(600_000));
		this.sender.publishEvent(large);
		commit(Propagation.REQUIRED, () -> {
			// nothing leaves the queue during this call, so a wait for room would fail
			evict();
			assertThat(this.applications.received()).containsExactly(large, EVICTION);
		});
		assertThat(this.applications.received()).containsExactly(large, EVICTION, EVICTION);
	}

	@Test
	void theEvictionsOfAnOpenTransactionLeaveRoomForOtherPublishers() {
		Changed large = new Changed("x".repeat(200_000));
		rollBack(Propagation.REQUIRED, () -> {
			IntStream.range(0, 3).forEach((i) -> events().sendEviction(large));
			commit(Propagation.NOT_SUPPORTED, () -> publish("a"));
			assertThat(this.applications.received()).containsExactly(large, large, new Changed("a"), large);
		});
	}

	@Test
	void anEvictionFromAfterCommitIsSentOnceAndBeforeLaterEvents() {
		commit(Propagation.REQUIRED, () -> in("afterCommit", () -> {
			evict();
			publish("a");
		}));
		assertThat(received()).isEqualTo("eviction a");
	}

	@Test
	void aCommitThatTurnsIntoARollbackSendsNothing() {
		assertThatExceptionOfType(UnexpectedRollbackException.class)
			.isThrownBy(() -> commit(Propagation.REQUIRED, () -> rollBack(Propagation.REQUIRED, () -> publish("a"))));
		assertThatIllegalStateException().isThrownBy(() -> commit(Propagation.REQUIRED, () -> {
			publish("b");
			in("beforeCommit", TransactionTests::fail);
		}));
		assertThat(received()).isEmpty();
	}

	@Test
	@Verifies("remote-events-losses")
	void theEventsOfACommitWithAnUnknownOutcomeAreReportedAsLost() {
		assertThatExceptionOfType(TransactionSystemException.class)
			.isThrownBy(() -> commit(Propagation.REQUIRED, () -> {
				publish("a");
				breakConnection();
			}));
		assertThat(received()).isEqualTo("lost 1");
	}

	@Test
	void aFailingCallbackDoesNotSuppressTheEventsOfACommit() {
		assertThatIllegalStateException().isThrownBy(() -> commit(Propagation.REQUIRED, () -> {
			in("afterCommit", TransactionTests::fail);
			publish("a");
		}));
		assertThat(received()).isEqualTo("a");
	}

	@Test
	void anEventThatIsTooLargeFailsBeforeTheCommit() {
		commit(Propagation.REQUIRED,
				() -> assertThatIllegalArgumentException().isThrownBy(() -> publish("x".repeat(2_000_000))));
	}

	@Test
	@Verifies("remote-events-losses")
	void anEventThatCannotBeQueuedAfterTheCommitIsReportedAsLost() {
		String large = "x".repeat(600_000);
		commit(Propagation.REQUIRED, () -> {
			publish(large);
			publish("no room");
			in("beforeCompletion", () -> Thread.currentThread().interrupt());
		});
		assertThat(Thread.interrupted()).isTrue();
		assertThat(this.applications.received()).containsExactly(new Changed(large), "lost 1");
	}

	@Test
	void anAsynchronousMulticasterDoesNotBypassTheTransaction() {
		this.sender.getBean(SimpleApplicationEventMulticaster.class).setTaskExecutor((task) -> {
		});
		commit(Propagation.REQUIRED, () -> publishAndLook("a"));
		assertThat(this.snapshots).containsExactly("");
		assertThat(received()).isEqualTo("a");
	}

	@Test
	void aLargeTransactionSendsAllItsEvents() {
		List<Changed> events = IntStream.range(0, 2000).mapToObj((i) -> new Changed("e" + i)).toList();
		commit(Propagation.REQUIRED, () -> events.forEach(this.sender::publishEvent));
		assertThat(this.applications.received()).isEqualTo(events);
	}

	@Test
	void anEventThatWouldLoseAFieldFailsForItsPublisherBeforeAndAfterTheCommit() {
		Runnable publish = () -> this.sender.publishEvent(new Lossy());
		assertThatIllegalArgumentException().isThrownBy(publish::run).withMessageContainingAll(REFUSAL);
		commit(Propagation.REQUIRED,
				() -> assertThatIllegalArgumentException().isThrownBy(publish::run).withMessageContainingAll(REFUSAL));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> commit(Propagation.REQUIRED, () -> in("afterCommit", publish)))
			.withMessageContainingAll(REFUSAL);
		assertThat(received()).isEmpty();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aRefusalInATransactionalEventListenerIsLogged(CapturedOutput output) {
		Task task = new Task(TransactionPhase.AFTER_COMMIT, () -> this.sender.publishEvent(new Lossy()));
		commit(Propagation.REQUIRED, () -> this.sender.publishEvent(task));
		assertThat(output).contains(REFUSAL);
		assertThat(received()).isEmpty();
	}

	private void publish(String name) {
		this.sender.publishEvent(new Changed(name));
	}

	private void evict() {
		events().sendEviction(EVICTION);
	}

	private void updateCache(String name) {
		AfterCommit
			.updateCacheAtTheEnd((committed) -> this.snapshots.add(name + (committed ? " committed" : " rolled back")));
	}

	private RemoteEvents events() {
		return CollectionUtils.findValueOfType(this.sender.getApplicationListeners(), RemoteEvents.class);
	}

	private void publishAndLook(String name) {
		publish(name);
		this.snapshots.add(received());
	}

	private String received() {
		return String.join(" ", this.applications.received().stream().map(Object::toString).toList());
	}

	private void commit(Propagation propagation, Runnable work) {
		run(propagation, true, work);
	}

	private void rollBack(Propagation propagation, Runnable work) {
		run(propagation, false, work);
	}

	private void run(Propagation propagation, boolean commit, Runnable work) {
		TransactionTemplate template = new TransactionTemplate(this.manager);
		template.setPropagationBehavior(propagation.value());
		template.executeWithoutResult((status) -> {
			work.run();
			if (!commit) {
				status.setRollbackOnly();
			}
		});
	}

	private void breakConnection() {
		try {
			Connection connection = DataSourceUtils.getConnection(this.manager.getDataSource());
			connection.close();
		}
		catch (SQLException ex) {
			throw new AssertionError(ex);
		}
	}

	private static void fail() {
		throw new IllegalStateException("Expected by the test");
	}

	private static void in(String phase, Runnable work) {
		registerSynchronization(new Callback(phase, work));
	}

	private record Callback(String phase, Runnable work) implements TransactionSynchronization {

		@Override
		public void beforeCommit(boolean readOnly) {
			reached("beforeCommit");
		}

		@Override
		public void beforeCompletion() {
			reached("beforeCompletion");
		}

		@Override
		public void afterCommit() {
			reached("afterCommit");
		}

		@Override
		public void afterCompletion(int status) {
			reached("afterCompletion");
		}

		private void reached(String current) {
			if (current.equals(this.phase)) {
				this.work.run();
			}
		}

	}

	@RemoteEvent
	record Changed(String name) {

		@Override
		public String toString() {
			return this.name;
		}

	}

	@RemoteEvent
	static class Lossy {

		int count;

	}

	record Task(TransactionPhase phase, Runnable work) {

		void runIn(TransactionPhase current) {
			if (current == this.phase) {
				this.work.run();
			}
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Application {

		@Bean
		DataSourceTransactionManager transactionManager() {
			return new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
		}

		@TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
		void beforeCommit(Task task) {
			task.runIn(TransactionPhase.BEFORE_COMMIT);
		}

		@TransactionalEventListener
		void afterCommit(Task task) {
			task.runIn(TransactionPhase.AFTER_COMMIT);
		}

		@TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
		void afterRollback(Task task) {
			task.runIn(TransactionPhase.AFTER_ROLLBACK);
		}

		@TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
		void afterCompletion(Task task) {
			task.runIn(TransactionPhase.AFTER_COMPLETION);
		}

	}

}
