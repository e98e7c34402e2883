package io.membership.spring.internal.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.Supplier;

import javax.sql.DataSource;

import org.springframework.core.NestedExceptionUtils;

/**
 * Reads and writes the rows of one cluster. Every statement commits by itself, so a
 * member that stalls holds no lock. All times come from the database, so the clocks and
 * time zones of the members do not matter.
 */
record SeedTable(Supplier<DataSource> dataSource, SeedSchema schema, String clusterName) {

	/** The SQLSTATE of a failure that lasts until someone fixes the table. */
	static final String UNUSABLE_TABLE_SQL_STATE = "MS001";

	private static final Duration EXPIRED_ROW_RETENTION = Duration.ofHours(1);

	private static final int MAX_ROWS = 1000;

	private static final int MAX_NAME_LENGTH = 255;

	private static final int QUERY_TIMEOUT_SECONDS = 10;

	/**
	 * Returns the addresses, the most recent first, and whether each has expired.
	 * Includes expired ones, because live members cannot refresh their rows while the
	 * database is read-only.
	 */
	Map<String, Boolean> readRows() throws SQLException {
		return withConnection((connection) -> {
			long now = databaseTimeMillis(connection);
			Map<String, Boolean> addresses = new LinkedHashMap<>();
			try (PreparedStatement select = prepareStatement(connection,
					"SELECT ADDRESS, EXPIRY_TIME FROM %T WHERE CLUSTER_NAME = ? ORDER BY EXPIRY_TIME DESC",
					this.clusterName)) {
				select.setMaxRows(MAX_ROWS);
				try (ResultSet rows = select.executeQuery()) {
					while (rows.next()) {
						addresses.put(rows.getString(1), rows.getLong(2) <= now);
					}
				}
			}
			return addresses;
		});
	}

	/** Returns whether the row of an address has the name of another member. */
	boolean hasOtherMemberAt(String name, String address) throws SQLException {
		return withConnection((connection) -> queryForLong(connection,
				"SELECT COUNT(*) FROM %T WHERE CLUSTER_NAME = ? AND ADDRESS = ? AND MEMBER_NAME <> ?", this.clusterName,
				address, truncateName(name))) > 0;
	}

	/** Writes the row of a member, and deletes the long-expired rows of all clusters. */
	void refreshRow(String name, String address, Duration expiry) throws SQLException {
		withConnection((connection) -> {
			long now = databaseTimeMillis(connection);
			Object[] row = { truncateName(name), now + expiry.toMillis(), this.clusterName, address };
			if (executeUpdate(connection,
					"UPDATE %T SET MEMBER_NAME = ?, EXPIRY_TIME = ? WHERE CLUSTER_NAME = ? AND ADDRESS = ?",
					row) == 0) {
				executeUpdate(connection,
						"INSERT INTO %T (MEMBER_NAME, EXPIRY_TIME, CLUSTER_NAME, ADDRESS) VALUES (?, ?, ?, ?)", row);
			}
			long cutoff = now - EXPIRED_ROW_RETENTION.toMillis();
			// With sql_safe_updates, a DELETE needs a key or a limit.
			String limit = isMySql(connection) ? " LIMIT " + MAX_ROWS : "";
			// Delete only if there is something to delete, because InnoDB locks every row
			// that a DELETE scans.
			return (queryForLong(connection, "SELECT COUNT(*) FROM %T WHERE EXPIRY_TIME <= ?", cutoff) > 0)
					? executeUpdate(connection, "DELETE FROM %T WHERE EXPIRY_TIME <= ?" + limit, cutoff) : 0;
		});
	}

	/** Deletes the row of a member, unless another member has taken over the address. */
	void deleteRow(String name, String address) throws SQLException {
		withConnection((connection) -> executeUpdate(connection,
				"DELETE FROM %T WHERE CLUSTER_NAME = ? AND ADDRESS = ? AND MEMBER_NAME = ?", this.clusterName, address,
				truncateName(name)));
	}

	private static String truncateName(String name) {
		return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
	}

	@SuppressWarnings("try")
	private <T> T withConnection(ConnectionCallback<T> work) throws SQLException {
		try (Connection connection = this.dataSource.get().getConnection();
				SettingRestorer timeout = applyNetworkTimeout(connection);
				SettingRestorer autoCommit = enableAutoCommit(connection)) {
			try {
				return work.run(connection);
			}
			catch (SQLException ex) {
				return recoverAndRetry(connection, work, ex);
			}
		}
	}

	/**
	 * Retries once if the table was missing or the statement conflicted with another
	 * member's. A script that fails is not an error if the table exists afterward:
	 * members race to create it.
	 */
	private <T> T recoverAndRetry(Connection connection, ConnectionCallback<T> work, SQLException failure)
			throws SQLException {
		if (isTransient(failure)) {
			return work.run(connection);
		}
		if (!isTableUnusable(connection, failure)) {
			throw failure;
		}
		String advice = "Check the columns of the table and the privileges of the database user";
		try {
			this.schema.createTable(connection);
		}
		catch (SQLException | IOException | RuntimeException ex) {
			Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
			if (cause instanceof SQLException notCreated && isTransient(notCreated)) {
				return work.run(connection);
			}
			advice = String.valueOf(cause.getMessage());
		}
		try {
			return work.run(connection);
		}
		catch (SQLException ex) {
			// The advice comes first, because the diagnosis truncates long messages.
			throw isTableUnusable(connection, ex)
					? new SQLException(advice + ". " + ex.getMessage(), UNUSABLE_TABLE_SQL_STATE, ex) : ex;
		}
	}

	/**
	 * Returns whether a retry may succeed. That is so after a duplicate key (SQLSTATE
	 * class 23), a deadlock (40), a prepared statement that PgBouncer has mixed up
	 * between connections (26 and 42P05), or one of MySQL's resource limits (42000).
	 */
	private static boolean isTransient(SQLException ex) {
		return (ex.getSQLState() + ":" + ex.getErrorCode()).matches("(23|40|26|42P05).*|42000:(1203|1226|1461)");
	}

	/** Returns whether a table, a column or a privilege is missing. */
	private static boolean isTableUnusable(Connection connection, SQLException ex) throws SQLException {
		if (!String.valueOf(ex.getSQLState()).matches("(42|S0).*") || isTransient(ex)) {
			return false;
		}
		// SQL Server's driver reports these states for almost every error, even a full
		// log, so the code decides.
		return !SeedSchema.platformOf(connection).equals("sqlserver")
				|| List.of(207, 208, 229, 230).contains(ex.getErrorCode());
	}

	/** A query timeout alone does not end the wait for a server that has vanished. */
	private static SettingRestorer applyNetworkTimeout(Connection connection) throws SQLException {
		// HikariCP closes a connection that reports an unsupported feature, as these
		// would.
		if (connection.getMetaData().getDatabaseProductName().matches("HSQL.*|Apache Derby")) {
			return SettingRestorer.NONE;
		}
		try {
			int before = connection.getNetworkTimeout();
			connection.setNetworkTimeout(Runnable::run, (QUERY_TIMEOUT_SECONDS + 5) * 1000);
			return () -> connection.setNetworkTimeout(Runnable::run, before);
		}
		catch (SQLFeatureNotSupportedException ex) {
			return SettingRestorer.NONE;
		}
	}

	private static SettingRestorer enableAutoCommit(Connection connection) throws SQLException {
		boolean before = connection.getAutoCommit();
		connection.setAutoCommit(true);
		return () -> connection.setAutoCommit(before);
	}

	/** Returns the time of the database, in milliseconds since the epoch. */
	private long databaseTimeMillis(Connection connection) throws SQLException {
		if (isMySql(connection)) {
			// In these databases, CURRENT_TIMESTAMP depends on the session's time zone.
			return queryForLong(connection, "SELECT UNIX_TIMESTAMP() * 1000");
		}
		// Not every dialect allows a SELECT without a table. COUNT(*) makes this one
		// return exactly one row in all of them.
		try (PreparedStatement select = prepareStatement(connection,
				"SELECT CURRENT_TIMESTAMP, COUNT(*) FROM %T WHERE 1 = 0"); ResultSet row = select.executeQuery()) {
			row.next();
			return row.getTimestamp(1, Calendar.getInstance(TimeZone.getTimeZone(ZoneOffset.UTC), Locale.ROOT))
				.toInstant()
				.toEpochMilli();
		}
	}

	private static boolean isMySql(Connection connection) throws SQLException {
		return List.of("mysql", "mariadb").contains(SeedSchema.platformOf(connection));
	}

	private long queryForLong(Connection connection, String sql, Object... values) throws SQLException {
		try (PreparedStatement select = prepareStatement(connection, sql, values);
				ResultSet row = select.executeQuery()) {
			row.next();
			return row.getLong(1);
		}
	}

	private int executeUpdate(Connection connection, String sql, Object... values) throws SQLException {
		try (PreparedStatement update = prepareStatement(connection, sql, values)) {
			return update.executeUpdate();
		}
	}

	private PreparedStatement prepareStatement(Connection connection, String sql, Object... values)
			throws SQLException {
		PreparedStatement statement = connection.prepareStatement(sql.replace("%T", this.schema.tableName()));
		// H2 applies the timeout to the whole connection, where it would later affect the
		// application's own statements.
		if (!SeedSchema.platformOf(connection).equals("h2")) {
			statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
		}
		for (int i = 0; i < values.length; i++) {
			statement.setObject(i + 1, values[i]);
		}
		return statement;
	}

	private interface ConnectionCallback<T> {

		T run(Connection connection) throws SQLException;

	}

	/** Restores a setting before the connection returns to the application's pool. */
	private interface SettingRestorer extends AutoCloseable {

		SettingRestorer NONE = () -> {
		};

		@Override
		void close() throws SQLException;

	}

}
