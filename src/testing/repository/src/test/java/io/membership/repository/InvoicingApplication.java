package io.membership.repository;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.membership.jobs.Owners;
import io.membership.jobs.autoconfigure.MembershipJobsAutoConfiguration;
import io.membership.jobs.event.OwnersChangedEvent;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/**
 * The application of {@link InvoicingRecipeTests}. It declares the beans of Spring Boot's
 * JDBC starter, which would make every application in this module require a database.
 */
@EnableScheduling
@EnableTransactionManagement
@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipJobsAutoConfiguration.class })
class InvoicingApplication {

	static final String CANDIDATES = "Candidates: ";

	public static void main(String[] args) throws ClassNotFoundException {
		new SpringApplication(InvoicingApplication.class, Class.forName("Invoicing")).run(args);
	}

	@Bean
	HikariDataSource dataSource(@Value("${spring.datasource.url}") String url) {
		HikariDataSource dataSource = new HikariDataSource();
		dataSource.setJdbcUrl(url);
		dataSource.setMaximumPoolSize(2);
		dataSource.setConnectionTimeout(3000);
		return dataSource;
	}

	@Bean
	JdbcTemplate jdbcTemplate(DataSource dataSource) {
		return new JdbcTemplate(dataSource);
	}

	@Bean
	JdbcTransactionManager transactionManager(DataSource dataSource) {
		return new JdbcTransactionManager(dataSource);
	}

	@Bean
	ApplicationListener<OwnersChangedEvent> candidatesPrinter(Owners owners) {
		return (event) -> System.out.println(CANDIDATES + owners.owners("any", 3).size());
	}

}
