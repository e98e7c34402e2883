package io.membership.bus;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Follows the advice for work that cannot be a job through a rolling update. */
@Tag("ci")
class OneTimeWorkTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "membership.remote-events.packages=" + OrderPlaced.class.getName());

	private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
		.generateUniqueName(true)
		.build();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	@AfterEach
	void close() {
		this.applications.closeAll();
		this.database.shutdown();
	}

	@Test
	void aUniqueKeyRunsStartupWorkAndEachEventOnceDuringARollingUpdate() {
		this.jdbc.execute("create table claims (id varchar primary key); create table results (id varchar)");
		// has no listener, so every event must cross the network
		ConfigurableApplicationContext publisher = this.applications.start("publisher");
		List<ConfigurableApplicationContext> old = List.of(startWorker("a", "v1"), startWorker("b", "v1"));
		CompletableFuture<?> update = CompletableFuture.runAsync(() -> {
			startWorker("c", "v2");
			old.get(0).close();
			startWorker("d", "v2");
			old.get(1).close();
		}, new SimpleAsyncTaskExecutor());
		List<String> expected = new ArrayList<>(List.of("startup-v1", "startup-v2"));
		await("the update").until(() -> {
			boolean done = update.isDone();
			String id = "order-" + expected.size();
			expected.add(id);
			publisher.publishEvent(new OrderPlaced(id));
			return done;
		});
		update.join();
		eventually(() -> assertThat(results()).containsAll(expected));
		this.applications.closeAll();
		assertThat(results()).containsExactlyInAnyOrderElementsOf(expected);
	}

	private List<String> results() {
		return this.jdbc.queryForList("select id from results", String.class);
	}

	private ConfigurableApplicationContext startWorker(String name, String version) {
		Worker worker = new Worker(version, this.jdbc,
				new TransactionTemplate(new JdbcTransactionManager(this.database)));
		return this.applications.withInitializer((context) -> context.registerBean(Worker.class, () -> worker))
			.start(name, "membership.wait-for-join=1m");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	@RemoteEvent
	record OrderPlaced(String id) {
	}

	record Worker(String version, JdbcTemplate jdbc, TransactionTemplate transactions) {

		@EventListener(ApplicationReadyEvent.class)
		void onStartup() {
			runOnce("startup-" + this.version);
		}

		@EventListener
		void onOrder(OrderPlaced order) {
			runOnce(order.id());
		}

		private void runOnce(String key) {
			try {
				this.transactions.executeWithoutResult((status) -> {
					this.jdbc.update("insert into claims values (?)", key);
					this.jdbc.update("insert into results values (?)", key);
				});
			}
			catch (DuplicateKeyException ignored) {
				// another instance has done the work
			}
		}

	}

}
