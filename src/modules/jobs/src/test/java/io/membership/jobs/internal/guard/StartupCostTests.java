package io.membership.jobs.internal.guard;

import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.jobs.Coordination;
import io.membership.jobs.OnOwner;
import io.membership.jobs.QuorumConfig;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.LocalNode;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;

class StartupCostTests {

	@Test
	void theTasksAreListedEquallyOftenHoweverManyJobsThereAre() {
		assertThat(countListings(30)).isEqualTo(countListings(1));
	}

	private static int countListings(int beans) {
		SimulatedMember member = SimulatedCluster.of(1).start().member(1);
		Coordination coordination = Coordination.of(member.cluster(), QuorumConfig.DEFAULT);
		JobsRuntime runtime = new JobsRuntime(new LocalNode(member.cluster()), coordination);
		AtomicInteger listings = new AtomicInteger();
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.register(Scheduling.class);
			context.registerBean(GuardPostProcessor.class, () -> new GuardPostProcessor(context, () -> runtime));
			context.registerBean(SchedulingConfigurer.class,
					() -> (registrar) -> context.getBean(GuardPostProcessor.class).configureTasks(registrar));
			context.registerBean(ScheduledTaskHolder.class, () -> () -> {
				listings.incrementAndGet();
				return Set.of();
			});
			for (int i = 0; i < beans; i++) {
				context.registerBean("work" + i, Work.class, Work::new);
			}
			context.refresh();
			assertThat(coordination.jobs()).hasSize(1);
			return listings.get();
		}
	}

	@EnableScheduling
	static class Scheduling {

	}

	static class Work {

		@OnOwner("work")
		@Scheduled(initialDelayString = "1d", fixedDelayString = "1d")
		void run() {
		}

	}

}
