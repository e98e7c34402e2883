package io.membership.instances;

import java.util.Map;

import javax.sql.DataSource;

import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import io.membership.test.TestMember;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** However a data source is wrapped, instances share its rows and nothing else. */
@Tag("ci")
class DataSourceTests {

	private static DataSource newDatabase() {
		DataSource database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
			.generateUniqueName(true)
			.build();
		new JdbcTemplate(database).execute("create table item (name varchar(20))");
		return database;
	}

	@DirtiesContext
	@Transactional
	@MembershipTest(instances = 1)
	@ImportAutoConfiguration(DataSourceTransactionManagerAutoConfiguration.class)
	abstract static class SeparateTransactions {

		@Test
		void onlyCommittedRowsAreShared(@Autowired JdbcTemplate jdbc, @Autowired TestCluster cluster) {
			TestMember instance = cluster.member("instance-1");
			JdbcTemplate other = instance.getBean(JdbcTemplate.class);
			jdbc.update("insert into item values ('uncommitted')");
			other.update("insert into item values ('tea')");
			new TransactionTemplate(instance.getBean(PlatformTransactionManager.class))
				.executeWithoutResult((transaction) -> {
					other.update("insert into item values ('rolled back')");
					transaction.setRollbackOnly();
				});
			assertThat(other.queryForList("select name from item", String.class)).containsExactly("tea");
			assertThat(jdbc.queryForList("select name from item", String.class))
				.containsExactlyInAnyOrder("uncommitted", "tea");
		}

	}

	@Nested
	@Import(TransactionAware.class)
	class WithATransactionAwareProxy extends SeparateTransactions {

	}

	@Nested
	@Import(Tenants.class)
	class WithTwoDatabasesAndARouter extends SeparateTransactions {

		@Test
		void anInstanceHasItsOwnRouter(@Autowired Router router, @Autowired TestCluster cluster) {
			cluster.member("instance-1").getBean(Router.class).tenant = "west";
			assertThat(router.tenant).isEqualTo("east");
			assertThat(cluster.member("instance-1").getBean(JdbcTemplate.class).queryForList("select name from item"))
				.isEmpty();
		}

	}

	static class TransactionAware {

		@Bean
		DataSource dataSource() {
			return new TransactionAwareDataSourceProxy(newDatabase());
		}

	}

	static class Tenants {

		@Bean
		DataSource east() {
			return newDatabase();
		}

		@Bean
		West west() {
			return new West();
		}

		@Bean
		@Primary
		Router router(@Qualifier("east") DataSource east, West west) {
			Router router = new Router();
			router.setTargetDataSources(Map.of("east", east, "west", west));
			return router;
		}

	}

	/** Is not public, and is injected by its class. */
	static class West extends DelegatingDataSource {

		West() {
			super(newDatabase());
		}

	}

	static final class Router extends AbstractRoutingDataSource {

		private volatile String tenant = "east";

		@Override
		protected Object determineCurrentLookupKey() {
			return this.tenant;
		}

	}

}
