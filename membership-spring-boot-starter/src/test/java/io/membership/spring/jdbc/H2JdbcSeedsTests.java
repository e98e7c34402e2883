package io.membership.spring.jdbc;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Seeds from an H2 database in memory. */
class H2JdbcSeedsTests extends AbstractJdbcSeedsTests {

	private SingleConnectionDataSource exclusive;

	@Override
	String url() {
		return "jdbc:h2:mem:seeds;DB_CLOSE_DELAY=-1";
	}

	/** Closes all other connections, and refuses new ones. */
	@Override
	void stopDatabase() {
		this.exclusive = new SingleConnectionDataSource(url(), true);
		new JdbcTemplate(this.exclusive).execute("SET EXCLUSIVE 2");
	}

	@Override
	void startDatabase() {
		this.exclusive.destroy();
	}

	@Override
	String setTimeZone() {
		return "SET TIME ZONE 'Asia/Tokyo'";
	}

}
