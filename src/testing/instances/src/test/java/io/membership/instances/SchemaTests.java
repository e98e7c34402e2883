package io.membership.instances;

import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import io.membership.test.TestMember;
import jakarta.persistence.EntityManagerFactory;
import org.flywaydb.core.Flyway;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.DataSourceInitializer;
import org.springframework.jdbc.datasource.init.DatabasePopulator;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.hibernate.LocalSessionFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** An instance neither empties the database when it starts, nor when it stops. */
@Tag("ci")
class SchemaTests {

	@DirtiesContext
	abstract static class KeepsTheRows {

		@Test
		void theRowsSurviveACrashARestartAndAStop(@Autowired JdbcTemplate jdbc, @Autowired TestCluster cluster) {
			jdbc.update("insert into item (name) values ('tea')");
			TestMember instance = cluster.member("instance-1");
			instance.crash();
			instance.restart();
			assertThat(names(instance.getBean(JdbcTemplate.class))).containsExactly("tea");
			instance.stop();
			assertThat(names(jdbc)).containsExactly("tea");
		}

		private static List<String> names(JdbcTemplate jdbc) {
			return jdbc.query("select name from item", (row, _) -> row.getString(1));
		}

	}

	@Nested
	@MembershipTest(instances = 1, properties = "spring.liquibase.drop-first=true")
	@ImportAutoConfiguration(LiquibaseAutoConfiguration.class)
	class WithLiquibase extends KeepsTheRows {

	}

	@Nested
	@MembershipTest(instances = 1, properties = "spring.flyway.clean-disabled=false")
	@ImportAutoConfiguration(FlywayAutoConfiguration.class)
	@Import(CleaningStrategy.class)
	class WithAFlywayStrategy extends KeepsTheRows {

		@Test
		void anInstanceCanInjectFlyway(@Autowired TestCluster cluster) {
			assertThat(cluster.member("instance-1").getBean(Flyway.class).info().applied()).hasSize(1);
		}

	}

	@Nested
	@MembershipTest(instances = 1, properties = "spring.sql.init.schema-locations=classpath:db/recreate.sql")
	@ImportAutoConfiguration(DataSourceInitializationAutoConfiguration.class)
	@Import(CustomInitializers.class)
	class WithScriptsAndCustomBeans extends KeepsTheRows {

	}

	@Nested
	@MembershipTest(instances = 1, properties = "spring.jpa.properties.hibernate.hbm2ddl.auto=create-drop")
	@ImportAutoConfiguration(HibernateJpaAutoConfiguration.class)
	class WithHibernatesProperty extends KeepsTheRows {

	}

	@Nested
	@MembershipTest(instances = 1)
	@Import(CustomFactories.class)
	class WithOtherSpellingsInCode extends KeepsTheRows {

	}

	@Test
	void aFactoryThatSpringDoesNotInitializeIsRefusedBeforeItEmptiesTheDatabase() {
		TestContext test = new TestContextManager(Refused.class).getTestContext();
		try {
			JdbcTemplate jdbc = test.getApplicationContext().getBean(JdbcTemplate.class);
			jdbc.update("insert into item (name) values ('tea')");
			assertThatIllegalStateException()
				.isThrownBy(test.getApplicationContext().getBean(TestCluster.class)::otherMembers)
				.withMessageContainingAll("'entityManagerFactory'", "hibernate.hbm2ddl.auto=create-drop",
						"LocalContainerEntityManagerFactoryBean");
			assertThat(KeepsTheRows.names(jdbc)).containsExactly("tea");
		}
		finally {
			test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		}
	}

	private static LocalContainerEntityManagerFactoryBean factory(DataSource dataSource, String key, String action) {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(dataSource);
		factory.setManagedTypes(PersistenceManagedTypes.of(Item.class.getName()));
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setJpaPropertyMap(Map.of(key, action));
		return factory;
	}

	static class CleaningStrategy {

		@Bean
		FlywayMigrationStrategy strategy() {
			return (flyway) -> {
				flyway.clean();
				flyway.migrate();
			};
		}

	}

	static class CustomInitializers {

		@Bean
		DataSourceInitializer initializer(DataSource dataSource) {
			DatabasePopulator recreate = new ResourceDatabasePopulator(new ClassPathResource("db/recreate.sql"));
			DataSourceInitializer initializer = new DataSourceInitializer();
			initializer.setDataSource(dataSource);
			initializer.setDatabasePopulator(recreate);
			initializer.setDatabaseCleaner(recreate);
			return initializer;
		}

		@Bean
		Flyway flyway(DataSource dataSource) {
			Flyway flyway = Flyway.configure().dataSource(dataSource).cleanDisabled(false).load();
			flyway.clean();
			flyway.migrate();
			return flyway;
		}

	}

	static class CustomFactories {

		@Bean
		LocalContainerEntityManagerFactoryBean jakarta(DataSource dataSource) {
			return factory(dataSource, "jakarta.persistence.schema-generation.database.action", "drop-and-create");
		}

		@Bean
		LocalContainerEntityManagerFactoryBean javax(DataSource dataSource) {
			return factory(dataSource, "javax.persistence.schema-generation.database.action", "drop-and-create");
		}

		@Bean
		LocalContainerEntityManagerFactoryBean contributor(DataSource dataSource) {
			return factory(dataSource, "hibernate.hbm2ddl.auto.orm", "create-drop");
		}

		@Bean
		LocalSessionFactoryBean sessionFactory(DataSource dataSource) {
			LocalSessionFactoryBean factory = new LocalSessionFactoryBean();
			factory.setDataSource(dataSource);
			factory.setAnnotatedClasses(Item.class);
			factory.getHibernateProperties().put("hibernate.hbm2ddl.auto", "create");
			return factory;
		}

		@Bean(destroyMethod = "")
		SessionFactory unwrapped(@Qualifier("jakarta") EntityManagerFactory factory) {
			return factory.unwrap(SessionFactory.class);
		}

		/** Leaves the schema alone, so it is no reason for a refusal. */
		@Bean
		EntityManagerFactory finished(DataSource dataSource) {
			LocalContainerEntityManagerFactoryBean factory = factory(dataSource, "hibernate.hbm2ddl.auto", "update");
			factory.afterPropertiesSet();
			return factory.getObject();
		}

	}

	@MembershipTest(instances = 1)
	@Import(FinishedFactory.class)
	static class Refused {

	}

	static class FinishedFactory {

		@Bean
		EntityManagerFactory entityManagerFactory(DataSource dataSource) {
			LocalContainerEntityManagerFactoryBean factory = factory(dataSource, "hibernate.hbm2ddl.auto",
					"create-drop");
			factory.afterPropertiesSet();
			return factory.getObject();
		}

	}

}
