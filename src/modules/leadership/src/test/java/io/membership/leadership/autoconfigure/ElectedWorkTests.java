package io.membership.leadership.autoconfigure;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.leadership.LeaderElected;
import io.membership.leadership.Leadership;
import io.membership.leadership.LeadershipRevokedEvent;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** All kinds of work that follow a role, on a single instance. */
class ElectedWorkTests {

	@Test
	void factoryMethodBeansAndMissedRunsFollowTheRole() {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.run("--membership.bind-address=127.0.0.1", "--membership.bind-port=0")) {
			List<Lifecycle> beans = List.of(context.getBean("consumer", Lifecycle.class),
					context.getBean("engine", Lifecycle.class));
			Work work = context.getBean(Work.class);
			await("the work").until(() -> work.runs() > 0 && beans.stream().allMatch(Lifecycle::isRunning));
			assertThat(beans).noneMatch((bean) -> ((SmartLifecycle) bean).isAutoStartup());
			try {
				await("the stop, which the listener cannot delay").until(() -> {
					context.getBean(Leadership.class).yield("reports");
					return beans.stream().noneMatch(Lifecycle::isRunning);
				});
			}
			finally {
				work.unblock();
			}
			assertThat(work.runs()).isOne();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		/** Has final methods. */
		@Bean
		@LeaderElected("reports")
		Consumer consumer() {
			return new Consumer();
		}

		@Bean
		@LeaderElected("reports")
		SmartLifecycle engine() {
			return new Engine();
		}

		@Bean
		Work work() {
			return new Work();
		}

	}

	static class Work {

		private final AtomicInteger runs = new AtomicInteger();

		private final Semaphore listener = new Semaphore(0);

		@LeaderElected("reports")
		@Scheduled(fixedRateString = "1h")
		void run() {
			this.runs.incrementAndGet();
		}

		@EventListener
		@Order(Ordered.HIGHEST_PRECEDENCE)
		void block(LeadershipRevokedEvent event) {
			this.listener.acquireUninterruptibly();
			this.listener.release();
		}

		void unblock() {
			this.listener.release();
		}

		int runs() {
			return this.runs.get();
		}

	}

	public static class Consumer implements SmartLifecycle {

		private volatile boolean running;

		private boolean autoStartup = true;

		public final void setAutoStartup(boolean autoStartup) {
			this.autoStartup = autoStartup;
		}

		@Override
		public final boolean isAutoStartup() {
			return this.autoStartup;
		}

		@Override
		public final void start() {
			this.running = true;
		}

		@Override
		public final void stop() {
			this.running = false;
		}

		@Override
		public final boolean isRunning() {
			return this.running;
		}

	}

	static final class Engine implements SmartLifecycle {

		private volatile boolean running;

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

}
