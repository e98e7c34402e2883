package io.membership.spring.internal.jdbc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.io.support.EncodedResource;
import org.springframework.jdbc.datasource.init.ScriptUtils;
import org.springframework.util.StringUtils;

/**
 * Creates the table of seeds from a script.
 *
 * @param tableName name of the table, which replaces the default name in the script
 * @param scriptLocation location of the script, in which {@code @@platform@@} is replaced
 * @param platform the platform; {@code null} to detect it
 * @param shouldInitialize whether to run the script on the database with a given URL
 * @param resourceLoader loads the script
 */
public record SeedSchema(String tableName, String scriptLocation, @Nullable String platform,
		Predicate<String> shouldInitialize, ResourceLoader resourceLoader) {

	private static final Pattern EMBEDDED_URL_PATTERN = Pattern.compile("jdbc:(h2:mem:|hsqldb:mem:|derby:memory:)");

	/** Returns whether a JDBC URL denotes an in-memory database. */
	public static boolean isEmbedded(String url) {
		return EMBEDDED_URL_PATTERN.matcher(url).lookingAt();
	}

	static String platformOf(Connection connection) throws SQLException {
		String product = connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT);
		return product.contains("sql server") ? "sqlserver" : product.replaceAll("\\W.*", "");
	}

	/** Creates the table, or throws an exception that explains why it does not. */
	void createTable(Connection connection) throws SQLException, IOException {
		String database = StringUtils.hasText(this.platform) ? this.platform.strip() : platformOf(connection);
		String script = this.scriptLocation.replace("@@platform@@", database);
		if (!this.resourceLoader.getResource(script).exists()) {
			throw new SQLException("There is no script for " + database
					+ ". If the table is missing, create it as in classpath:io/membership/jdbc/schema-h2.sql");
		}
		if (!this.shouldInitialize.test(String.valueOf(connection.getMetaData().getURL()))) {
			throw new SQLException(
					"If the table is missing, set membership.seeds.jdbc.initialize-schema=always, or run " + script);
		}
		String sql = this.resourceLoader.getResource(script)
			.getContentAsString(StandardCharsets.UTF_8)
			.replaceAll("\\bMEMBERSHIP_SEEDS\\b", this.tableName);
		ScriptUtils.executeSqlScript(connection, new EncodedResource(
				new ByteArrayResource(sql.getBytes(StandardCharsets.UTF_8), script), StandardCharsets.UTF_8));
	}

}
