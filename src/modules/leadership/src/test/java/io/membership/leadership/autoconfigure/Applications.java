package io.membership.leadership.autoconfigure;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.leadership.LeaderElected;
import io.membership.leadership.Leadership;
import io.membership.leadership.internal.actuate.LeadershipHealthIndicator;
import io.membership.spring.internal.context.ClusterRuntime;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Applications in this JVM that compete for one role. Each joins those that run. */
final class Applications implements AutoCloseable {

	static final String VOTERS = "membership.leadership.voters=one,two,three";

	final List<ConfigurableApplicationContext> running = new CopyOnWriteArrayList<>();

	private final Path directory;

	Applications(Path directory) {
		this.directory = directory;
	}

	ConfigurableApplicationContext start(String name, String... properties) {
		List<String> seeds = new ArrayList<>();
		this.running.forEach((other) -> seeds.add("127.0.0.1:"
				+ other.getBean(ClusterRuntime.class).node().memberlist().localMember().address().getPort()));
		ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.properties("membership.node-name=" + name, "membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"membership.profile=local", "membership.join=" + String.join(",", seeds),
					"membership.leadership.port=0", "membership.leadership.storage=" + this.directory.resolve(name),
					"spring.main.banner-mode=off")
			.properties(properties)
			.run();
		this.running.add(context);
		return context;
	}

	void stop(ConfigurableApplicationContext context) {
		this.running.remove(context);
		context.close();
	}

	/** Returns the token of the application that leads, or 0. */
	long token() {
		return this.running.stream()
			.mapToLong((context) -> context.getBean(Leadership.class).token("reports").orElse(0))
			.max()
			.orElse(0);
	}

	static Health health(ConfigurableApplicationContext context) {
		return context.getBean(LeadershipHealthIndicator.class).health();
	}

	@Override
	public void close() {
		this.running.forEach(this::stop);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		Reports reports(Leadership leadership) {
			return new Reports();
		}

	}

	static class Reports {

		@LeaderElected("reports")
		void write(AtomicInteger written) {
			written.incrementAndGet();
		}

	}

}
