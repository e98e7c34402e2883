package io.membership.workload;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.jobs.OnOwner;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.testing.ExpectedError;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** A job in a bean that Spring Cloud's refresh destroys. */
@Tag("ci")
class RefreshedJobTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "report.title=first", "report.cron=* * * * * *");

	@Test
	@ExpectedError("Could not recreate bean")
	void aJobFollowsTheSettingsOfEachRefresh() {
		ConfigurableApplicationContext context = this.applications.start("one");
		Set<String> titles = context.getBean(Application.class).titles;
		await("the first run").until(() -> titles.contains("first"));

		refresh(context, "report.title", "second");
		await("a run of the new bean").until(() -> titles.contains("second"));
		assertThat(context.getBean(ScheduledTaskHolder.class).getScheduledTasks()).hasSize(1);

		refresh(context, "report.cron", Scheduled.CRON_DISABLED);
		assertThat(context.getBean(ScheduledTaskHolder.class).getScheduledTasks()).isEmpty();
		await("the handover").until(() -> !hasOwner(context));

		refresh(context, "report.cron", "no expression");
		assertThat(hasOwner(context)).isFalse();

		refresh(context, "report.cron", "0 0 0 29 2 *");
		await("the candidacy").until(() -> hasOwner(context));
	}

	private static boolean hasOwner(ConfigurableApplicationContext context) {
		return context.getBean(JobsRuntime.class).coordination().job("report").owner().isPresent();
	}

	private static void refresh(ConfigurableApplicationContext context, String property, String value) {
		context.getEnvironment()
			.getPropertySources()
			.addFirst(new MapPropertySource(property, Map.of(property, value)));
		context.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class).refreshAll();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		private final Set<String> titles = ConcurrentHashMap.newKeySet();

		@Bean
		@RefreshScope
		Report report(Environment environment) {
			return new Report(environment.getProperty("report.title"), this.titles);
		}

	}

	static class Report {

		private final String title;

		private final Set<String> titles;

		Report(String title, Set<String> titles) {
			this.title = title;
			this.titles = titles;
		}

		@OnOwner("report")
		@Scheduled(cron = "${report.cron}")
		void write() {
			this.titles.add(this.title);
		}

	}

}
