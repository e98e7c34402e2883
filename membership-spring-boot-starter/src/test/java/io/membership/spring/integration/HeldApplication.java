package io.membership.spring.integration;

import java.util.concurrent.CountDownLatch;

import io.membership.spring.internal.spi.LifecyclePhases;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;

/**
 * An application whose start is held up at one moment, which it prints. The property
 * {@code hold} chooses the moment.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class HeldApplication {

	/** Printed when the start is held up. */
	static final String HELD = "The start is held up";

	public static void main(String[] arguments) {
		SpringApplication.run(HeldApplication.class, arguments);
	}

	/** Holds up the start when the member has been created, but not started. */
	@Bean
	@DependsOn("membershipCluster")
	@ConditionalOnProperty(name = "hold", havingValue = "bean")
	Object slowBean() throws InterruptedException {
		await();
		return new Object();
	}

	@Bean
	@ConditionalOnProperty(name = "hold", havingValue = "lifecycle")
	SmartLifecycle slowLifecycle() {
		return new BetweenMemberAndWebServer() {

			@Override
			void hold() throws InterruptedException {
				await();
			}

		};
	}

	/** Spring does not interrupt a thread that sleeps. */
	@Bean
	@ConditionalOnProperty(name = "hold", havingValue = "sleeping-lifecycle")
	SmartLifecycle sleepingLifecycle() {
		return new BetweenMemberAndWebServer() {

			@Override
			void hold() throws InterruptedException {
				System.out.println(HELD);
				Thread.sleep(60_000);
			}

		};
	}

	private static void await() throws InterruptedException {
		System.out.println(HELD);
		new CountDownLatch(1).await();
	}

	/** Starts after the member and its services, and before the web server. */
	private abstract static class BetweenMemberAndWebServer implements SmartLifecycle {

		abstract void hold() throws InterruptedException;

		@Override
		public void start() {
			try {
				hold();
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException("interrupted", ex);
			}
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

		@Override
		public int getPhase() {
			return LifecyclePhases.TRANSPORT + 100;
		}

	}

}
