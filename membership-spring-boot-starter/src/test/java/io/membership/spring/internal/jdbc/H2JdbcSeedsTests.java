package io.membership.spring.internal.jdbc;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.system.CapturedOutput;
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
		// the pool does not recognize H2's error for a closed session as fatal
		this.pool.getHikariPoolMXBean().softEvictConnections();
	}

	@Test
	@Tag("slow")
	@Override
	void anOutageIsReportedAndOnlyDelaysTheJoinOfNewMembers(CapturedOutput output) {
		super.anOutageIsReportedAndOnlyDelaysTheJoinOfNewMembers(output);
	}

	@Override
	String setTimeZone() {
		return "SET TIME ZONE 'Asia/Tokyo'";
	}

}
