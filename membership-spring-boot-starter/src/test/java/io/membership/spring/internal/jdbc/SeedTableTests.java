package io.membership.spring.internal.jdbc;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link SeedTable} with databases that have no script. */
class SeedTableTests {

	private static final String SCRIPT = "classpath:io/membership/jdbc/schema-@@platform@@.sql";

	@Test
	void aRowIsWrittenToHsqldbThroughHikari() throws SQLException {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl("jdbc:hsqldb:mem:" + UUID.randomUUID());
			SeedTable table = new SeedTable(() -> pool,
					new SeedSchema("MEMBERSHIP_SEEDS", SCRIPT, "h2", (url) -> true, new DefaultResourceLoader()),
					"orders");
			table.refreshRow("crashed", "10.0.0.2:1", Duration.ofHours(-2));
			table.refreshRow("a", "10.0.0.1:1", Duration.ofMinutes(30));
			assertThat(table.readRows().keySet()).containsExactly("10.0.0.1:1");
		}
	}

	/** The driver reports the state 42000 if its option {@code xopenStates} is set. */
	@ParameterizedTest
	@CsvSource({ "S0002, 3906", "S0004, 9002", "S0001, 10928", "42000, 3906", "42000, 40501" })
	void aReadOnlyFullOrBusySqlServerDoesNotMakeTheTableUnusable(String state, int code) {
		SQLException failure = new SQLException("Try again", state, code);
		assertThatExceptionOfType(SQLException.class).isThrownBy(failingSqlServer(failure, false)::readRows)
			.isSameAs(failure);
	}

	@ParameterizedTest
	@CsvSource({ "S0001, 207", "S0002, 208", "S0005, 229", "S0001, 230", "42S02, 208", "42000, 229" })
	void aMissingColumnTableOrPrivilegeInSqlServerMakesTheTableUnusable(String state, int code) {
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(failingSqlServer(new SQLException("No", state, code), false)::readRows)
			.extracting(SQLException::getSQLState)
			.isEqualTo(SeedTable.UNUSABLE_TABLE_SQL_STATE);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theAdviceNamesAScriptThatExists(boolean initialize) {
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(failingSqlServer(new SQLException("No", "S0002", 208), initialize)::readRows)
			.withMessageContainingAll("schema-h2.sql", "no script for sqlserver")
			.withMessageNotContainingAny("schema-sqlserver.sql", "initialize-schema");
	}

	private static SeedTable failingSqlServer(SQLException failure, boolean initialize) {
		ClassLoader loader = SeedTableTests.class.getClassLoader();
		Object metadata = Proxy.newProxyInstance(loader, new Class<?>[] { DatabaseMetaData.class }, (proxy, method,
				arguments) -> method.getName().equals("getURL") ? "jdbc:sqlserver://db" : "Microsoft SQL Server");
		Connection connection = (Connection) Proxy.newProxyInstance(loader, new Class<?>[] { Connection.class },
				(proxy, method, arguments) -> switch (method.getName()) {
					case "getMetaData" -> metadata;
					case "getNetworkTimeout" -> 0;
					case "getAutoCommit", "isClosed" -> false;
					case "prepareStatement" -> throw failure;
					default -> null;
				});
		return new SeedTable(() -> new SingleConnectionDataSource(connection, false),
				new SeedSchema("MEMBERSHIP_SEEDS", SCRIPT, null, (url) -> initialize, new DefaultResourceLoader()),
				"orders");
	}

}
