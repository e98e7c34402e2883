package io.membership.jobs.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.ClusterMember;
import io.membership.cluster.Cluster;
import io.membership.gossip.ArrivalState;
import io.membership.gossip.SeedProvider;
import io.membership.jobs.Coordination;
import io.membership.jobs.Job;
import io.membership.jobs.OnOwner;
import io.membership.jobs.Owners;
import io.membership.jobs.Quorum;
import io.membership.jobs.event.OwnersChangedEvent;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.jobs.internal.actuate.JobsEndpointContributor.JobDescriptor;
import io.membership.spring.autoconfigure.MemberlistConfigCustomizer;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.actuate.ClusterEndpoint;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.testing.GoProcess;
import io.membership.testing.OptionalDependencyUser;
import io.membership.testing.Ports;
import io.membership.testing.RequiresGoMemberlist;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Two applications, of which one does the work. */
@ExtendWith(OutputCaptureExtension.class)
class OnOwnerTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of()
		.withProperties("membership.profile=local", "work=billing", "management.endpoints.web.exposure.include=cluster",
				"spring.jmx.enabled=false");

	@Test
	void aScheduledMethodRunsOnTheOwnerAndMovesWhenItLeaves() {
		ConfigurableApplicationContext one = this.applications.withSources(Application.class).start("one");
		Work alone = one.getBean(Work.class);
		await("the work of a member alone").until(() -> alone.runs() > 0);
		MeterRegistry meters = one.getBean(MeterRegistry.class);
		assertThat(meters.get("membership.job.owner").tag("membership.job", "billing").gauge().value()).isOne();
		assertThat(meters.get("membership.job.runs").tag("membership.job", "billing").functionCounters())
			.anyMatch((runs) -> runs.count() > 0);
		try (ConfigurableApplicationContext two = this.applications.withSources(Application.class)
			.start("two", "membership.wait-for-join=1m")) {
			Owners owners = one.getBean(Owners.class);
			await("one owner").until(() -> owners.isOwner("billing") != two.getBean(Owners.class).isOwner("billing"));
			Work working = (owners.isOwner("billing") ? one : two).getBean(Work.class);
			Work idle = (owners.isOwner("billing") ? two : one).getBean(Work.class);
			await("the end of runs that had begun").until(() -> {
				int before = idle.runs();
				int target = working.runs() + 5;
				await("some runs").until(() -> working.runs() >= target);
				return idle.runs() == before;
			});
			List<JobDescriptor> expected = List
				.of(new JobDescriptor("billing", owners.isOwner("billing") ? "one" : "two"));
			await("the owner in both endpoints").until(() -> jobs(one).equals(expected) && jobs(two).equals(expected));
			await("the event of the join").until(() -> alone.heard().contains("[one, two]"));
		}
		int before = alone.runs();
		await("the work of the member that is left").until(() -> alone.runs() > before);
		await("the events").until(() -> alone.heard().lastIndexOf("[one]") > alone.heard().indexOf("[one, two]"));
		assertThat(alone.heard()).containsSubsequence("[one]", "[one, two]", "[one]");
	}

	@Test
	void aLoneInstanceThatStartsSlowlyDoesNotSkipItsFirstRun() {
		ConfigurableApplicationContext context = this.applications.withSources(SlowConfigurer.class).start("one");
		FunctionCounter skipped = runs(context, "skipped");
		FunctionCounter started = runs(context, "started");
		await("the first trigger").until(() -> started.count() + skipped.count() > 0);
		assertThat(started.count()).isOne();
		assertThat(skipped.count()).isZero();
	}

	@Test
	void aMemberIsNoCandidateWhileTheApplicationConfiguresItsScheduling() {
		ConfigurableApplicationContext context = this.applications.withSources(SlowConfigurer.class).start("one");
		assertThat(context.getBean(SlowConfigurer.class).jobsWhileConfiguring()).isEmpty();
		assertThat(jobs(context)).containsExactly(new JobDescriptor("billing", "one"));
	}

	private static FunctionCounter runs(ConfigurableApplicationContext context, String outcome) {
		return context.getBean(MeterRegistry.class)
			.get("membership.job.runs")
			.tag("outcome", outcome)
			.functionCounter();
	}

	@Test
	void theProductOfAFactoryBeanCanNameAMissingClass() throws ReflectiveOperationException {
		Object product = OptionalDependencyUser.withoutDependency().getConstructor().newInstance();
		FactoryBean<Object> factory = new FactoryBean<>() {

			@Override
			public Object getObject() {
				return product;
			}

			@Override
			public Class<?> getObjectType() {
				return product.getClass();
			}

		};
		ConfigurableApplicationContext context = this.applications.withSources(WithoutScheduling.class)
			.withInitializer((it) -> it.registerBean("client", FactoryBean.class, () -> factory))
			.start("one");
		assertThat(context.getBean("client")).isSameAs(product);
	}

	@Test
	void theOnlyInstanceDoesNotWaitForASeedThatIsItsOwnLoopbackAddress() {
		int port = Ports.reserve();
		ConfigurableApplicationContext context = this.applications.withSources(Application.class)
			.start("one", "membership.bind-port=" + port, "membership.join=localhost:" + port);
		await("the work").until(() -> context.getBean(Work.class).runs() > 0);
		assertThat(context.getBean(Owners.class).isOwner("billing")).isTrue();
	}

	@Test
	@Tag("ci")
	void startupWaitsUntilTheSearchForTheClusterHasEnded() {
		assertThat(arrivalAfterStartup(Application.class, Duration.ofSeconds(2))).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void anApplicationWithoutJobsStartsWhileItIsSearching() {
		assertThat(arrivalAfterStartup(Parent.class, Duration.ofHours(1))).isEqualTo(ArrivalState.SEARCHING);
	}

	private ArrivalState arrivalAfterStartup(Class<?> application, Duration grace) {
		AtomicBoolean failed = new AtomicBoolean();
		SeedProvider failingOnce = () -> {
			if (!failed.getAndSet(true)) {
				throw new IllegalStateException("provoked by the test");
			}
			return List.of();
		};
		MemberlistConfigCustomizer seeds = (config) -> config
			.withSeeds((join) -> join.withProvider(failingOnce).withGrace(grace));
		ConfigurableApplicationContext context = this.applications.withSources(application)
			.withInitializer((it) -> it.registerBean(MemberlistConfigCustomizer.class, () -> seeds))
			.start("one", "membership.encryption.required=false");
		return context.getBean(ClusterRuntime.class).node().memberlist().arrivalState();
	}

	@Test
	@Tag("ci")
	void aChildContextRunsJobsAndReceivesEventsThroughTheMemberOfItsParent() {
		try (ConfigurableApplicationContext parent = this.applications.withSources(Parent.class)
			.start("one", "spring.main.lazy-initialization=true");
				ConfigurableApplicationContext child = new SpringApplicationBuilder(Application.class).parent(parent)
					.web(WebApplicationType.NONE)
					.run()) {
			Work work = child.getBean(Work.class);
			await("the work").until(() -> work.runs() > 0);
			assertThat(jobs(parent)).containsExactly(new JobDescriptor("billing", "one"));
			int before = work.heard().size();
			parent.getBean(Cluster.class).updateTags(Map.of("role", "worker")).join();
			await("the event").until(() -> work.heard().size() > before);
		}
	}

	@Test
	@Verifies("jobs-shutdown")
	void aRunIsInterruptedAfterOneShutdownTimeoutWhileItsMemberStillOwnsTheJob() {
		assertThatARunIsInterruptedBeforeTheLeave("serf");
	}

	@Test
	@Tag("ci")
	@Verifies("jobs-shutdown")
	void aMemberThatCannotAnnounceItsLeaveAlsoStaysUntilItsRunIsInterrupted() {
		assertThatARunIsInterruptedBeforeTheLeave("memberlist");
	}

	private void assertThatARunIsInterruptedBeforeTheLeave(String protocol) {
		ConfigurableApplicationContext context = this.applications.withSources(Stuck.class)
			.start("one", "membership.protocol=" + protocol);
		BlockingQueue<Object> events = context.getBean(Stuck.class).events();
		await("the run").until(() -> !events.isEmpty());
		context.getBean(DefaultLifecycleProcessor.class).setTimeoutForShutdownPhase(SmartLifecycle.DEFAULT_PHASE, 1);
		context.close();
		assertThat(events).containsExactly("started", "interrupted as a member");
	}

	@Test
	void theEndpointListsAJobWithoutAnOwner() {
		ConfigurableApplicationContext context = this.applications.withSources(Application.class)
			.start("one", "membership.quorum.size=2");
		assertThat(jobs(context)).containsExactly(new JobDescriptor("billing", null));
		assertThat(context.getBean(MeterRegistry.class).get("membership.job.owner").gauge().value()).isZero();
	}

	@Test
	void withoutAMemberEachInstanceRunsTheMethod() {
		ConfigurableApplicationContext context = this.applications.withSources(Application.class)
			.start("one", "membership.enabled=false");
		Work work = context.getBean(Work.class);
		await("the work").until(() -> work.runs() > 0);
	}

	@Test
	void aGuardedMethodThatReturnsAValueIsRefused(CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.withSources(Answering.class).start("one")).isNotNull();
		assertThat(output).contains("APPLICATION FAILED TO START").contains("Let it return void");
	}

	@Test
	@Verifies("jobs-method-requirements")
	void aGuardedMethodThatNoProxyCanGuardIsRefused(CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.withSources(Final.class).start("one")).isNotNull();
		assertThat(output).contains("APPLICATION FAILED TO START").contains("is final, private or static");
	}

	@Test
	@RequiresGoMemberlist
	void theOnlyApplicationBesideAGoMemberRunsItsJobs() {
		try (GoProcess go = GoProcess.start("go", List.of("-name", "go"))) {
			ConfigurableApplicationContext one = this.applications.withSources(Application.class)
				.startAlone("one", "membership.protocol=memberlist",
						"membership.join=127.0.0.1:" + go.address().getPort(), "membership.wait-for-join=1m");
			await("a run").until(() -> one.getBean(Work.class).runs() > 0);
			assertThat(one.getBean(Quorum.class).status().answering()).isEqualTo(2);
		}
	}

	private static List<Object> jobs(ConfigurableApplicationContext context) {
		return List
			.copyOf((List<?>) context.getBean(ClusterEndpoint.class).cluster(null, null, null).sections().get("jobs"));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		@Bean
		Work work() {
			return new Work();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Parent {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Answering {

		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		int answer() {
			return 42;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Final {

		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		final void bill() {
		}

	}

	/** Delays the first trigger until the member has polled the cluster. */
	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class SlowConfigurer implements SchedulingConfigurer {

		private final Coordination coordination;

		private List<Job> jobsWhileConfiguring;

		SlowConfigurer(JobsRuntime runtime) {
			this.coordination = runtime.coordination();
		}

		List<Job> jobsWhileConfiguring() {
			return this.jobsWhileConfiguring;
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			await("the quorum").until(this.coordination.quorum()::isPresent);
			this.jobsWhileConfiguring = this.coordination.jobs();
		}

		@OnOwner(value = "billing", skipIfMissed = true)
		@Scheduled(fixedRateString = "1h")
		void bill() {
		}

	}

	static class Work {

		private final AtomicInteger runs = new AtomicInteger();

		private final List<String> heard = new CopyOnWriteArrayList<>();

		/** Called on a proxy, which has no fields of its own. */
		int runs() {
			return this.runs.get();
		}

		List<String> heard() {
			return this.heard;
		}

		@OnOwner("${work}")
		@Scheduled(fixedDelay = 20)
		void bill() {
			this.runs.incrementAndGet();
		}

		@EventListener
		void ownersChanged(OwnersChangedEvent event) {
			this.heard.add(event.getCandidates().stream().map(ClusterMember::name).toList().toString());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Stuck {

		private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

		private final LocalNode node;

		Stuck(ClusterRuntime runtime) {
			this.node = runtime.node();
		}

		BlockingQueue<Object> events() {
			return this.events;
		}

		@OnOwner("billing")
		@Scheduled(fixedRateString = "1h")
		void bill() {
			this.events.add("started");
			try {
				new CountDownLatch(1).await();
			}
			catch (InterruptedException ex) {
				this.events.add(this.node.memberlist().isActive() ? "interrupted as a member" : "already left");
			}
		}

	}

	/** With scheduling, Spring itself fails on a product that names a missing class. */
	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipJobsAutoConfiguration.class })
	static class WithoutScheduling {

	}

}
