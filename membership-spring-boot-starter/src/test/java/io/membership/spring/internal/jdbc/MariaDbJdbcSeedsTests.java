package io.membership.spring.internal.jdbc;

import io.membership.testing.MariaDbServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Seeds from a real MariaDB server. */
@Tag("interop")
class MariaDbJdbcSeedsTests extends AbstractJdbcSeedsTests {

	private MariaDbServer server;

	@BeforeAll
	void createDatabase() {
		this.server = new MariaDbServer();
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
		return "SET time_zone = '+09:00'";
	}

}
