package io.membership.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import io.membership.ConfigException;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

import static io.membership.spring.internal.jdbc.JdbcMembers.awaitCluster;
import static io.membership.spring.internal.jdbc.JdbcMembers.failures;
import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

/** The properties of JDBC seeds, and their isolation from the application. */
class JdbcSeedsConfigurationTests {

	private final JdbcMembers members = new JdbcMembers();

	private final DataSource database = new DriverManagerDataSource(
			"jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

	@AfterEach
	void stopMembers() {
		this.members.close();
	}

	@Test
	void oneTableWithACustomNameSeparatesClustersByName() {
		String table = "membership.seeds.jdbc.table-name=PUBLIC.PEERS";
		this.members.start(this.database, table);
		awaitCluster(List.of(this.members.start(this.database, table, "membership.cluster-name=orders"),
				this.members.start(this.database, table, "membership.cluster-name=orders")));
		eventually(() -> assertThat(clusters("PEERS")).containsExactlyInAnyOrder("default", "orders", "orders"));
	}

	@Test
	void aTableThatIsDroppedLaterIsDiagnosedWithTheRemedy() {
		this.members.start(this.database).close();
		AnnotationConfigApplicationContext context = this.members.start(this.database,
				"membership.seeds.jdbc.initialize-schema=never");
		new JdbcTemplate(this.database).execute("DROP TABLE MEMBERSHIP_SEEDS");
		eventually(() -> assertThat(JdbcMembers.member(context).diagnose().join().findings().toString())
			.contains("set membership.seeds.jdbc.initialize-schema=always"));
		eventually(() -> assertThat(failures(context)).isPositive());
	}

	@ParameterizedTest
	@CsvSource({ "jdbc:h2:mem:a, true", "jdbc:h2:tcp://db/mem:a, false", "jdbc:h2:file:./a, false",
			"jdbc:postgresql://db/a, false" })
	void onlyAnInMemoryDatabaseCountsAsEmbedded(String url, boolean embedded) {
		assertThat(SeedSchema.isEmbedded(url)).isEqualTo(embedded);
	}

	@Test
	@Tag("ci")
	@Verifies("members-silent-seeds")
	void aDatabaseThatNeverAnswersBlocksNeitherStartupNorShutdown() {
		CompletableFuture<Void> released = new CompletableFuture<>();
		CompletableFuture<Thread> blocked = new CompletableFuture<>();
		try {
			AnnotationConfigApplicationContext context = this.members.start(new DelegatingDataSource(this.database) {

				@Override
				public Connection getConnection() throws SQLException {
					blocked.complete(Thread.currentThread());
					released.join();
					return super.getConnection();
				}

			});
			assertThat(JdbcMembers.member(context).isRunning()).isTrue();
			context.close();
			assertThat(blocked.join().isDaemon()).isTrue();
		}
		finally {
			released.complete(null);
		}
	}

	@Test
	void theRowSurvivesTheRollbackOfAnApplicationTransaction() {
		new TransactionTemplate(new DataSourceTransactionManager(this.database)).executeWithoutResult((status) -> {
			this.members.start(new TransactionAwareDataSourceProxy(this.database));
			status.setRollbackOnly();
		});
		await("the row").ignoreExceptions().until(() -> clusters("MEMBERSHIP_SEEDS").size() == 1);
	}

	@Test
	void aDedicatedDataSourceIsPreferred() {
		AnnotationConfigApplicationContext context = this.members.create(new DriverManagerDataSource("jdbc:none"));
		context.getBeanFactory().registerSingleton("membershipDataSource", this.database);
		context.refresh();
		await("the row").ignoreExceptions().until(() -> clusters("MEMBERSHIP_SEEDS").size() == 1);
	}

	@Test
	void startupFailsWithoutADataSource() {
		assertRefused(this.members.create(), "it requires a DataSource");
	}

	@Test
	void startupFailsWithoutSpringJdbc() {
		AnnotationConfigApplicationContext context = this.members.create(this.database);
		context.setClassLoader(new FilteredClassLoader("org.springframework.jdbc"));
		assertRefused(context, "spring-boot-starter-jdbc");
	}

	@ParameterizedTest
	@CsvSource({ "table-name=a;b, is not a table name", "expiry=60ms, too short",
			"platform=unknown, schema-unknown.sql", "schema=classpath:missing.sql, missing.sql" })
	void startupFailsWithAnInvalidProperty(String property, String message) {
		assertRefused(this.members.create(this.database, "membership.seeds.jdbc." + property), message);
	}

	private static void assertRefused(AnnotationConfigApplicationContext context, String message) {
		assertThat(NestedExceptionUtils.getMostSpecificCause(catchException(context::refresh)))
			.isInstanceOf(ConfigException.class)
			.hasMessageContaining(message);
	}

	private List<String> clusters(String table) {
		return new JdbcTemplate(this.database).queryForList("SELECT CLUSTER_NAME FROM " + table, String.class);
	}

}
