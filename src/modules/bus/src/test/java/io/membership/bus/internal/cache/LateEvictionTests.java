package io.membership.bus.internal.cache;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.bus.RemoteEvent;
import io.membership.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Applications that change data after their member has stopped. */
@ExtendWith(OutputCaptureExtension.class)
class LateEvictionTests {

	@Test
	@Tag("slow")
	void aChangeByAnAwaitedTaskBecomesVisibleOnTheOtherMember(CapturedOutput output) {
		AtomicInteger row = new AtomicInteger();
		try (ConfigurableApplicationContext staying = application("staying").run()) {
			Stock reader = staying.getBean(Stock.class);
			int port = staying.getBean(Cluster.class).memberlist().localMember().address().getPort();
			try (ConfigurableApplicationContext leaving = application("leaving")
				.properties("membership.join=127.0.0.1:" + port,
						"spring.task.scheduling.shutdown.await-termination=true",
						"spring.task.scheduling.shutdown.await-termination-period=1m")
				.run()) {
				Stock writer = leaving.getBean(Stock.class);
				Cluster member = leaving.getBean(Cluster.class);
				leaving.getBean(TaskScheduler.class).schedule(() -> {
					await("the stop").pollDelay(Duration.ofSeconds(4)).until(() -> !member.memberlist().isRunning());
					reader.count(row);
					writer.add(row);
				}, Instant.now());
			}
			assertThat(output).contains("CacheEviction was not sent");
			assertThat(reader.count(row)).isZero();
			await("the new value").atMost(Duration.ofMinutes(1)).until(() -> reader.count(row) == 1);
		}
	}

	@Test
	@Tag("ci")
	void whatIsPublishedWhileBeansAreDestroyedIsLogged(CapturedOutput output) {
		application("leaving").sources(Cleanup.class).run().close();
		assertThat(output).contains("Closed was not sent", "CacheEviction was not sent")
			.doesNotContain("Invocation of destroy method failed");
	}

	private static SpringApplicationBuilder application(String name) {
		return new SpringApplicationBuilder(Application.class, Stock.class).web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"membership.node-name=" + name, "membership.remote-events.caches=stock");
	}

	@RemoteEvent
	record Closed(String shop) {
	}

	record Cleanup(Stock stock, ApplicationEventPublisher events) implements DisposableBean {

		@Override
		public void destroy() {
			this.stock.add(new AtomicInteger());
			this.events.publishEvent(new Closed("tea"));
		}

	}

	static class Stock {

		@Cacheable(cacheNames = "stock", key = "'tea'")
		public int count(AtomicInteger row) {
			return row.get();
		}

		@CacheEvict(cacheNames = "stock", key = "'tea'")
		public void add(AtomicInteger row) {
			row.incrementAndGet();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	@EnableScheduling
	static class Application {

	}

}
