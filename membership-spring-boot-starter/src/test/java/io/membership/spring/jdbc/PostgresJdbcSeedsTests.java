package io.membership.spring.jdbc;

import io.membership.testing.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Seeds from a real PostgreSQL server. */
@Tag("interop")
class PostgresJdbcSeedsTests extends AbstractJdbcSeedsTests {

	private PostgresServer server;

	@BeforeAll
	void createDatabase() {
		this.server = new PostgresServer();
	}

	@AfterAll
	void deleteDatabase() {
		this.server.close();
	}

	@Override
	String url() {
		return this.server.jdbcUrl();
	}

	@Override
	void stopDatabase() {
		this.server.stop();
	}

	@Override
	void startDatabase() {
		this.server.start();
	}

	@Override
	String setTimeZone() {
		return "SET TIME ZONE 'Asia/Tokyo'";
	}

}
