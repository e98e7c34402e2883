package io.membership.instances;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import com.zaxxer.hikari.HikariDataSource;
import io.membership.bus.RemoteEvent;
import io.membership.test.AutoConfigureMembership;
import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import io.membership.test.TestMember;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jmx.JmxAutoConfiguration;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** The transaction of a test belongs to the application, and no instance joins it. */
@Tag("ci")
class TransactionTests {

	@DirtiesContext
	@Transactional
	@Import(Stock.class)
	abstract static class InATransaction {

		@Autowired
		private Items items;

		@Autowired
		private TestCluster cluster;

		@Test
		void anInstanceCommitsSeparately() {
			this.items.saveAndFlush(new Item("uncommitted"));
			Stock stock = this.cluster.member("instance-1").getBean(Stock.class);
			assertThat(stock.add("tea")).isTrue();
			assertThat(this.items.existsById("tea")).isTrue();
			assertThat(this.cluster.member("instance-1").getBean(Items.class).existsById("uncommitted")).isFalse();
			TestTransaction.end();
			assertThat(this.items.existsById("tea")).isTrue();
			assertThat(this.items.existsById("uncommitted")).isFalse();
		}

		@Test
		void anInstanceDoesNotReadUncommittedRowsThroughJdbc() {
			this.items.saveAndFlush(new Item("uncommitted"));
			TestMember instance = this.cluster.member("instance-1");
			assertThat(instance.getBean(JdbcTemplate.class).queryForList("select name from item", String.class))
				.doesNotContain("uncommitted");
			assertThat(instance.getBean(Stock.class).add("coffee")).isTrue();
		}

		@Test
		void aRestartedInstanceRunsItsRunnerOutsideTheTransaction() {
			TestMember instance = this.cluster.member("instance-1");
			instance.crash();
			instance.restart();
			assertThat(instance.getBean(Starter.class).inTransaction).isFalse();
		}

		@Test
		void aRemoteEventOfAnInstanceDoesNotWaitForTheTransaction(@Autowired Stock stock) {
			this.cluster.member("instance-1").sendRemoteEvent(new Sold("tea"));
			eventually(() -> assertThat(stock.sold()).containsOnlyOnce("tea"));
		}

		@Test
		void theEventsOfAnInstancesBeanDependOnlyOnItsOwnTransaction(@Autowired Stock stock) {
			TestMember instance = this.cluster.member("instance-1");
			Stock other = instance.getBean(Stock.class);
			new TransactionTemplate(instance.getBean(PlatformTransactionManager.class))
				.executeWithoutResult((transaction) -> {
					other.sell("rolled back");
					transaction.setRollbackOnly();
				});
			other.sell("milk");
			assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isTrue();
			eventually(() -> assertThat(stock.sold()).contains("milk").doesNotContain("rolled back"));
		}

	}

	@Nested
	@MembershipTest(instances = 1, properties = "spring.jmx.enabled=true")
	@ImportAutoConfiguration({ HibernateJpaAutoConfiguration.class, DataJpaRepositoriesAutoConfiguration.class,
			TransactionAutoConfiguration.class, JmxAutoConfiguration.class })
	class WithJmx extends InATransaction {

		@Test
		void thePoolKeepsItsClassAndCannotBeClosedByAnInstance(@Autowired HikariDataSource pool,
				@Autowired TestCluster cluster) {
			cluster.member("instance-1").getBean(HikariDataSource.class).close();
			assertThat(pool.isClosed()).isFalse();
		}

	}

	@Nested
	@DataJpaTest(showSql = false, properties = "spring.liquibase.enabled=false")
	@AutoConfigureMembership(instances = 1)
	class InASlice extends InATransaction {

	}

	@RemoteEvent
	record Sold(String item) {
	}

	static class Starter implements ApplicationRunner {

		private final Items items;

		private volatile boolean inTransaction;

		Starter(Items items) {
			this.items = items;
		}

		@Override
		public void run(ApplicationArguments arguments) {
			this.inTransaction = TransactionSynchronizationManager.isActualTransactionActive();
			this.items.count();
		}

	}

	@Import(Starter.class)
	static class Stock {

		private final Items items;

		private final List<String> sold = new CopyOnWriteArrayList<>();

		private final ApplicationEventPublisher events;

		Stock(Items items, ApplicationEventPublisher events) {
			this.items = items;
			this.events = events;
		}

		void sell(String item) {
			this.events.publishEvent(new Sold(item));
		}

		@EventListener
		void onSold(Sold event) {
			this.sold.add(event.item());
		}

		List<String> sold() {
			return this.sold;
		}

		/** Returns a flag that the commit sets. */
		@Transactional
		AtomicBoolean add(String name) {
			this.items.save(new Item(name));
			AtomicBoolean committed = new AtomicBoolean();
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					committed.set(true);
				}

			});
			return committed;
		}

	}

}
