package io.membership.spring.integration;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;

import io.membership.cluster.Cluster;
import io.membership.internal.spi.InternalCluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.MemberJoinedEvent;
import io.membership.testing.JsonApi;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AliasFor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionalEventListener;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Settings of Spring Boot that change when and where beans are created and called. */
@Tag("ci")
class ApplicationSettingsTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class).withWebServer();

	@ParameterizedTest
	@ValueSource(strings = { "spring.main.lazy-initialization=true", "spring.threads.virtual.enabled=true",
			"management.server.port=0" })
	void theMemberReceivesEventsAndAnswersQueries(String setting) {
		ConfigurableApplicationContext context = this.applications.start("one", setting,
				"spring.application.name=orders", "membership.profile=local",
				"management.endpoints.web.exposure.include=*", "management.prometheus.metrics.export.enabled=true");
		ClusterTemplate template = context.getBean(ClusterTemplate.class);
		template.publish("deployed", "v7").join();
		Set<String> heard = context.getBean(Heard.class).events();
		await("all events").until(() -> heard.size() == 4);
		assertThat(heard).containsExactly("async v7", "deployed v7", "joined one", "transactional one");
		assertThat(template.query("size", null, Integer.class)).containsValue(42);
		String port = context.getEnvironment()
			.getProperty("local.management.port", context.getEnvironment().getProperty("local.server.port"));
		assertThat(new JsonApi("http://127.0.0.1:" + port).send("GET", "actuator/prometheus", null).body())
			.contains("membership_members");
	}

	/** Virtual threads are not preempted, so requests that compute would starve them. */
	@Test
	void theMemberWorksOnPlatformThreadsEvenIfVirtualThreadsAreEnabled() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class))
			.withPropertyValues("spring.threads.virtual.enabled=true", "membership.bind-address=127.0.0.1",
					"membership.bind-port=0")
			.run((context) -> {
				Executor executor = InternalCluster.of(context.getBean(Cluster.class)).runtime().blockingExecutor();
				Thread thread = CompletableFuture.supplyAsync(Thread::currentThread, executor).join();
				assertThat(thread.getClass().getName()).doesNotContain("Virtual");
			});
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableAsync
	@EnableTransactionManagement
	static class Application {

		@Bean
		Heard heard() {
			return new Heard(new ConcurrentSkipListSet<>());
		}

		@Bean
		Listeners listeners(Heard heard) {
			return new Listeners(heard);
		}

	}

	record Heard(Set<String> events) {

	}

	static class Listeners {

		private final Heard heard;

		Listeners(Heard heard) {
			this.heard = heard;
		}

		@EventListener
		public void joined(MemberJoinedEvent event) {
			this.heard.events().add("joined " + event.getMember().name());
		}

		@TransactionalEventListener(fallbackExecution = true)
		public void transactional(MemberJoinedEvent event) {
			this.heard.events().add("transactional " + event.getMember().name());
		}

		@OnDeployment
		public void deployed(String version) {
			this.heard.events().add("deployed " + version);
		}

		@Async
		@OnUserEvent("deployed")
		public void async(String version) {
			this.heard.events().add("async " + version);
		}

		@Async
		@Answer("size")
		public CompletableFuture<String> size() {
			return CompletableFuture.completedFuture("42");
		}

	}

	@Target(ElementType.METHOD)
	@Retention(RetentionPolicy.RUNTIME)
	@OnUserEvent("deployed")
	@interface OnDeployment {

	}

	@Target(ElementType.METHOD)
	@Retention(RetentionPolicy.RUNTIME)
	@OnQuery("")
	@interface Answer {

		@AliasFor(annotation = OnQuery.class, attribute = "value")
		String[] value();

	}

}
