package io.membership.spring.integration;

import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipHealthContributorAutoConfiguration;
import io.membership.spring.internal.actuate.ClusterHealthIndicator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/** The health is cheap enough to be asked for at any time. */
@Tag("slow")
class HealthCostTests {

	private static final int CALLS = 5000;

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class,
				MembershipHealthContributorAutoConfiguration.class))
		.withPropertyValues("membership.bind-port=0", "membership.bind-address=127.0.0.1");

	/** The few calls that lose their processor to another thread do not count. */
	@Test
	void theHealthIsReadWithinAMillisecondWhileAllProcessorsAreBusy() {
		this.application.run((context) -> {
			ClusterHealthIndicator indicator = context.getBean(ClusterHealthIndicator.class);
			long[] nanos = new long[CALLS];
			whileProcessorsAreBusy(() -> {
				for (int i = 0; i < CALLS; i++) {
					long start = System.nanoTime();
					assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
					nanos[i] = System.nanoTime() - start;
				}
			});
			Arrays.sort(nanos);
			assertThat(nanos[CALLS * 9 / 10]).isLessThan(TimeUnit.MILLISECONDS.toNanos(1));
		});
	}

	private static void whileProcessorsAreBusy(Runnable action) {
		int threads = 4 * Runtime.getRuntime().availableProcessors();
		ExecutorService burners = Executors.newFixedThreadPool(threads);
		AtomicBoolean over = new AtomicBoolean();
		try {
			for (int i = 0; i < threads; i++) {
				burners.execute(() -> {
					while (!over.get()) {
						Thread.onSpinWait();
					}
				});
			}
			action.run();
		}
		finally {
			over.set(true);
			burners.shutdown();
		}
	}

}
