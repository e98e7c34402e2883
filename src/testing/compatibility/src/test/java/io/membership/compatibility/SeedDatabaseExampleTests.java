package io.membership.compatibility;

import java.net.URLClassLoader;
import java.nio.file.Path;

import javax.sql.DataSource;

import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.DocumentExamples;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the guide's example of a separate database for seeds. It is in this module because
 * no other test here is affected by the auto-configuration of a {@code DataSource}.
 */
@Tag("ci")
class SeedDatabaseExampleTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class);

	@Test
	void theApplicationKeepsItsOwnDatabase(@TempDir Path classes) throws Exception {
		try (URLClassLoader loader = DocumentExamples.load(classes, "SeedDatabase")) {
			ApplicationContext context = this.applications.withSources(loader.loadClass("SeedDatabase"))
				.start("a", "spring.datasource.url=jdbc:h2:mem:orders", "app.seeds.jdbc-url=jdbc:h2:mem:seeds",
						"membership.seeds.jdbc.enabled=true", "membership.encryption.required=false");
			assertThat(context.getBean(JdbcTemplate.class).queryForObject("SELECT DATABASE()", String.class))
				.isEqualTo("ORDERS");
			JdbcTemplate seeds = new JdbcTemplate(context.getBean("membershipDataSource", DataSource.class));
			await("the member's row").ignoreExceptions()
				.until(() -> seeds.queryForList("SELECT * FROM SEEDS.PUBLIC.MEMBERSHIP_SEEDS").size() == 1);
		}
	}

	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
			MembershipAutoConfiguration.class })
	static class Application {

	}

}
