package io.membership.spring.internal.jdbc;

import java.sql.SQLException;
import java.time.Duration;

import io.membership.testing.MariaDbServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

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

	@Test
	void expiredRowsAreDeletedInSafeUpdateMode() throws SQLException {
		this.pool.setConnectionInitSql("SET sql_safe_updates = 1");
		SeedTable table = new SeedTable(() -> this.pool, SCHEMA, "orders");
		table.refreshRow("crashed", "10.0.0.1:1", Duration.ofHours(-2));
		table.refreshRow("a", "10.0.0.2:1", Duration.ofMinutes(30));
		assertThat(table.readRows().keySet()).containsExactly("10.0.0.2:1");
		table.deleteRow("a", "10.0.0.2:1");
		assertThat(table.readRows().keySet()).isEmpty();
	}

}
