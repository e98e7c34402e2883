package io.membership.test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.bus.RemoteEvent;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;
import io.membership.cluster.Cluster;
import io.membership.jobs.OnOwner;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static io.membership.testing.Eventually.awaitLatch;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.BDDMockito.given;

@MembershipTest(instances = 2, members = 1, properties = { "spring.application.name=orders", "orders.inlined=a" })
@ActiveProfiles("blue")
@TestPropertySource("/instances.properties")
@Import(InstancesTests.Jobs.class)
class InstancesTests {

	@Autowired
	private TestCluster cluster;

	@Autowired
	private ClusterEvents events;

	@Autowired
	private ConfigurableApplicationContext application;

	@MockitoBean
	private Mailer mailer;

	@DynamicPropertySource
	static void properties(DynamicPropertyRegistry registry) {
		registry.add("orders.dynamic", () -> "b");
		registry.add("membership.node-name", () -> "fixed");
	}

	@Test
	void instancesRunBesidePlainMembersWithTheConfigurationOfTheTest() {
		assertThat(this.application.getBean(Cluster.class).members()).extracting("name")
			.containsExactlyInAnyOrder("fixed", "member-1", "instance-1", "instance-2");
		Environment environment = instance(2).getBean(Environment.class);
		assertThat(environment.getActiveProfiles()).containsExactly("blue");
		assertThat(environment.resolvePlaceholders("${orders.inlined} ${orders.dynamic} ${orders.file}"))
			.isEqualTo("a b c");
		assertThat(instance(2).getBean(Reports.class)).isNotSameAs(this.application.getBean(Reports.class));
	}

	@RepeatedTest(2)
	void eachInstanceHasASeparateMockThatIsResetBetweenTests() {
		Mailer mock = instance(1).getBean(Mailer.class);
		assertThat(mock.sender()).isNull();
		given(mock.sender()).willReturn("one");
		assertThat(mock.sender()).isEqualTo("one");
		assertThat(this.mailer.sender()).isNull();
		assertThat(instance(2).getBean(Mailer.class).sender()).isNull();
	}

	@RepeatedTest(2)
	@Tag("ci")
	void eachTestStartsWithAllInstancesRunningAndAnOwnerForEachJob() {
		assertThatOneInstanceRunsTheJob();
		instance(2).crash();
	}

	@RepeatedTest(2)
	void eachTestStartsWithTheTagsOfTheApplication() {
		assertThat(instance(1).cluster().tags()).isNotEmpty().isEqualTo(this.application.getBean(Cluster.class).tags());
		instance(1).setTags(Map.of("zone", "a"));
	}

	@Test
	@Tag("ci")
	void aCrashSendsNothingAndInterruptsTasksAndARestartGivesANewContext() {
		Reports before = instance(1).getBean(Reports.class);
		CountDownLatch started = new CountDownLatch(1);
		CountDownLatch interrupted = new CountDownLatch(1);
		instance(1).getBean(ThreadPoolTaskScheduler.class).execute(() -> {
			started.countDown();
			try {
				new CountDownLatch(1).await();
			}
			catch (InterruptedException ex) {
				interrupted.countDown();
			}
		});
		awaitLatch(started, "the task");
		instance(1).crash();
		awaitLatch(interrupted, "the interrupt");
		assertThat(this.events).containsFailed("instance-1")
			.doesNotContain("instance-1 updated")
			.doesNotContain("instance-1 left");
		assertThatIllegalStateException().isThrownBy(() -> instance(1).getBean(Reports.class))
			.withMessage("instance-1 is not running");
		instance(1).restart();
		assertThat(this.events).containsInOrder("instance-1 failed", "instance-1 joined");
		assertThat(instance(1).getBean(Reports.class)).isNotSameAs(before);
	}

	@Test
	@Tag("ci")
	void aStopIsAGracefulShutdown() {
		ThreadPoolTaskScheduler scheduler = instance(2).getBean(ThreadPoolTaskScheduler.class);
		instance(2).stop();
		assertThat(instance(2).isRunning()).isFalse();
		assertThat(scheduler.getScheduledExecutor().isShutdown()).isTrue();
		assertThat(this.events).containsLeft("instance-2").doesNotContain("instance-2 failed");
	}

	@Test
	@Tag("ci")
	void aPartitionSeparatesInstancesUntilItHeals() {
		this.cluster.partition("instance-1", "instance-2");
		this.cluster.awaitAgreement();
		assertThat(instance(1).getBean(Cluster.class).members()).extracting("name")
			.containsExactlyInAnyOrder("instance-1", "instance-2");
		this.cluster.heal();
		assertThat(this.events).containsInOrder("instance-1 failed", "instance-1 joined");
		this.cluster.reset();
		assertThatOneInstanceRunsTheJob();
	}

	@Test
	@Tag("ci")
	void instancesPauseWithACachedContext() {
		ThreadPoolTaskScheduler scheduler = instance(1).getBean(ThreadPoolTaskScheduler.class);
		this.application.pause();
		assertThat(scheduler.isRunning()).isFalse();
		this.application.restart();
		assertThat(scheduler.isRunning()).isTrue();
		this.cluster.reset();
		assertThatOneInstanceRunsTheJob();
	}

	@Test
	void aRemoteEventOfAnInstanceReachesTheApplication(@Autowired Reports reports) {
		instance(1).sendRemoteEvent(new Requested("sales"));
		eventually(() -> assertThat(reports.requested()).containsExactly("sales"));
	}

	@Test
	@Tag("ci")
	void aTestStartsWithTheEntriesThatTheLastOneWroteDuringAPartition(@Autowired Flags flags) {
		this.cluster.partition("instance-1", "instance-2");
		this.cluster.awaitAgreement();
		instance(2).getBean(Flags.class).map().put("dark", true);
		flags.map().put("beta", false);
		instance(1).crash();
		this.cluster.reset();
		assertThat(List.of(flags, instance(1).getBean(Flags.class), instance(2).getBean(Flags.class)))
			.allSatisfy((copy) -> assertThat(copy.map().asMap()).isEqualTo(Map.of("dark", true, "beta", false)));
	}

	@Test
	void onlyTheApplicationMigratesTheDatabase() {
		assertThat(Jobs.migrations).hasValue(1);
	}

	@Test
	void anInstanceLeavesDockerComposeAlone() {
		assertThat(instance(1).getBean(Environment.class).getProperty("spring.docker.compose.lifecycle-management"))
			.isEqualTo("none");
	}

	@Test
	void aPlainMemberHasNoBeans() {
		assertThatIllegalStateException().isThrownBy(() -> this.cluster.member("member-1").getBean(Reports.class))
			.withMessageContaining("member-1 is a plain member");
	}

	private void assertThatOneInstanceRunsTheJob() {
		List<Reports> all = List.of(this.application.getBean(Reports.class), instance(1).getBean(Reports.class),
				instance(2).getBean(Reports.class));
		all.forEach(Reports::send);
		assertThat(all.stream().map(Reports::takeCount)).containsExactlyInAnyOrder(1, 0, 0);
	}

	private TestMember instance(int number) {
		return this.cluster.member("instance-" + number);
	}

	@Nested
	class InANestedClass {

		@Test
		void theInstancesAreThoseOfTheEnclosingClass(@Autowired TestCluster nested) {
			assertThat(nested.member("instance-1")).isSameAs(instance(1));
			assertThatOneInstanceRunsTheJob();
		}

	}

	@RemoteEvent
	record Requested(String report) {
	}

	record Flags(ReplicatedMap<Boolean> map) {
	}

	interface Mailer {

		String sender();

	}

	static class Reports {

		private final AtomicInteger sent = new AtomicInteger();

		private final List<String> requested = new CopyOnWriteArrayList<>();

		@OnOwner("mail")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		void send() {
			this.sent.incrementAndGet();
		}

		/** Never has an owner, which must not delay the tests. */
		@OnOwner("disabled")
		@Scheduled(cron = "-")
		void archive() {
		}

		@EventListener
		void onRequest(Requested event) {
			this.requested.add(event.report());
		}

		List<String> requested() {
			return this.requested;
		}

		int takeCount() {
			return this.sent.getAndSet(0);
		}

	}

	@EnableScheduling
	@TestConfiguration(proxyBeanMethods = false)
	static class Jobs {

		private static final AtomicInteger migrations = new AtomicInteger();

		@Bean(initMethod = "migrate")
		Flyway flyway() {
			return new Flyway(migrations);
		}

		/** Cannot be inspected at startup, which is no reason for a refusal. */
		@Bean
		@Scope(scopeName = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
		ConcurrentMapCacheManager perRequest() {
			return new ConcurrentMapCacheManager();
		}

		@Bean
		Flags flags(ReplicatedMaps maps) {
			return new Flags(maps.create("flags", Boolean.class));
		}

		@Bean
		Reports reports() {
			return new Reports();
		}

	}

}
