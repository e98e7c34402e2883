package io.membership.spring.internal.jdbc;

import com.zaxxer.hikari.HikariDataSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** An application with a connection pool. */
@EnableAutoConfiguration
class JdbcApplication {

	public static void main(String[] arguments) {
		SpringApplication.run(JdbcApplication.class, arguments);
	}

	@Bean
	HikariDataSource dataSource(@Value("${url}") String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		return pool;
	}

}
