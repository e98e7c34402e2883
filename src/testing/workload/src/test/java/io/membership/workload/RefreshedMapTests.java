package io.membership.workload;

import java.util.Map;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/** A replicated map in a bean that Spring Cloud's refresh destroys. */
@Tag("ci")
class RefreshedMapTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class);

	@Test
	void theNewBeanGetsTheMapWithItsEntries() {
		ConfigurableApplicationContext context = this.applications.start("one");
		Flags flags = context.getBean(Flags.class);
		flags.map().put("payments", "off");
		context.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class).refreshAll();
		assertThat(flags.map().asMap()).isEqualTo(Map.of("payments", "off", "search", "on"));
	}

	interface Flags {

		ReplicatedMap<String> map();

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		@RefreshScope
		Flags flags(ReplicatedMaps maps) {
			ReplicatedMap<String> map = maps.create("flags", String.class,
					() -> Map.of("payments", "on", "search", "on"));
			return () -> map;
		}

	}

}
