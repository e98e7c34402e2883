package io.membership.jobs.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.membership.ClusterMember;
import io.membership.cluster.Cluster;
import io.membership.jobs.Coordination;
import io.membership.jobs.Job;
import io.membership.jobs.OnOwner;
import io.membership.jobs.Owners;
import io.membership.jobs.autoconfigure.OnOwnerTests.Application;
import io.membership.jobs.autoconfigure.OnOwnerTests.Work;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.testing.TestApplications;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Which applications compete for a job, and when. */
class JobCandidacyTests {

	private static final String FULL_TAGS = "membership.tags.a=" + "x".repeat(500);

	@RegisterExtension
	private final TestApplications applications = TestApplications.of()
		.withProperties("membership.profile=local", "work=cleanup", "spring.jmx.enabled=false");

	@Test
	@Tag("ci")
	void twoApplicationsWithTheSameKeyEachRunTheirJob() {
		ConfigurableApplicationContext orders = start("one", "spring.application.name=orders");
		ConfigurableApplicationContext billing = start("two", "spring.application.name=billing");
		assertThat(job(orders).key()).isEqualTo("orders/cleanup");
		assertThat(job(billing).key()).isEqualTo("billing/cleanup");
		awaitRun(billing);
		awaitRun(orders);
		assertThat(orders.getBean(MeterRegistry.class)
			.get("membership.job.owner")
			.gauge()
			.getId()
			.getTag("membership.job")).isEqualTo("orders/cleanup");
	}

	@Test
	void aConfiguredScopeReplacesTheApplicationName() {
		assertThat(job(start("one", "spring.application.name=orders", "membership.jobs.scope=shop")).key())
			.isEqualTo("shop/cleanup");
	}

	@Test
	@Tag("ci")
	void ownersAreInstancesOfTheSameApplicationUnlessTagsSelectOthers() {
		ConfigurableApplicationContext orders = start("one", "spring.application.name=orders",
				"membership.tags.role=any");
		ConfigurableApplicationContext billing = start("two", "spring.application.name=billing",
				"membership.tags.role=any");
		Owners owners = billing.getBean(Owners.class);
		await("both members").until(() -> owners.withTags(Map.of("role", "any")).owners("key", 2).size() == 2);
		assertThat(owners.owners("key", 2)).extracting(ClusterMember::name).containsExactly("two");
		assertThat(owners.oldest()).map(ClusterMember::name).hasValue("two");

		orders.getBean(Cluster.class).replaceTags(Map.of()).join();
		await("the scope's tag").until(() -> orders.getBean(Owners.class).isOwner("key"));
	}

	@Test
	void tagsThatLeaveNoRoomToAnnounceJobsFailTheStartup() {
		assertThatException().isThrownBy(() -> start("one", FULL_TAGS))
			.withStackTraceContaining("no room for the tag _ms");
	}

	@Test
	void tagsThatLeaveNoRoomForTheScopeFailTheStartup() {
		assertThatException().isThrownBy(() -> start("one", FULL_TAGS, "spring.application.name=orders"))
			.withStackTraceContaining("no room for the tag _jobs");
	}

	@Test
	void anEmptyScopeLeavesTheKeyAsItIs() {
		assertThat(job(start("one", "spring.application.name=orders", "membership.jobs.scope=")).key())
			.isEqualTo("cleanup");
	}

	@Test
	@Tag("ci")
	void aPausedContextHandsItsJobOverAndTakesItAgainWhenItResumes() {
		ConfigurableApplicationContext one = start("one");
		ConfigurableApplicationContext two = start("two");
		one.pause();
		awaitRun(two);
		two.pause();
		one.restart();
		awaitRun(one);
		one.pause();
		two.restart();
		awaitRun(two);
	}

	@Test
	void aMemberIsNoCandidateUntilSpringHasScheduledItsTasks() {
		ConfigurableApplicationContext context = this.applications.withSources(SlowTrigger.class).start("one");
		assertThat(context.getBean(SlowTrigger.class).ownerWhileScheduling()).isEmpty();
		await("the owner").until(() -> job(context).owner().isPresent());
	}

	private ConfigurableApplicationContext start(String name, String... properties) {
		return this.applications.withSources(Application.class).start(name, properties);
	}

	private static Job job(ConfigurableApplicationContext context) {
		List<Job> jobs = context.getBean(JobsRuntime.class).coordination().jobs();
		assertThat(jobs).hasSize(1);
		return jobs.get(0);
	}

	private static void awaitRun(ConfigurableApplicationContext context) {
		Work work = context.getBean(Work.class);
		int before = work.runs();
		await("a run").until(() -> work.runs() > before);
	}

	/** Spring schedules trigger tasks before the annotated methods. */
	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class SlowTrigger implements SchedulingConfigurer {

		private final Coordination coordination;

		private Optional<ClusterMember> ownerWhileScheduling;

		SlowTrigger(JobsRuntime runtime) {
			this.coordination = runtime.coordination();
		}

		Optional<ClusterMember> ownerWhileScheduling() {
			return this.ownerWhileScheduling;
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			registrar.addTriggerTask(this::ownerWhileScheduling, (trigger) -> {
				await("the quorum").until(this.coordination.quorum()::isPresent);
				this.ownerWhileScheduling = this.coordination.jobs().get(0).owner();
				return null;
			});
		}

		@OnOwner("cleanup")
		@Scheduled(cron = "0 0 0 29 2 *")
		void cleanUp() {
		}

	}

}
