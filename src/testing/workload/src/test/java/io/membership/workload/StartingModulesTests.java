package io.membership.workload;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.ClusterMember;
import io.membership.bus.RemoteEvent;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceCatalog;
import io.membership.discovery.ServiceRegisteredEvent;
import io.membership.jobs.OnOwner;
import io.membership.jobs.Owners;
import io.membership.jobs.event.OwnersChangedEvent;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.spring.ClusterTemplate;
import io.membership.testing.SlowStart;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Checks the rows of the optional modules in the table of what works during startup. */
@Tag("ci")
class StartingModulesTests {

	/** A key that moves from the peer to the starting member. */
	private static final String KEY = "cleanup";

	private static final int RUNS = 25;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.remote-events.caches=prices", "spring.application.name=shop",
				"membership.suspicion.multiplier=100", "membership.wait-for-join=2m", "membership.jobs.scope=");

	private Application peer;

	private Application starting;

	private SlowStart start;

	private void beginStart(TestApplications applications) {
		beginStart(applications, SmartLifecycle.DEFAULT_PHASE);
	}

	private void beginStart(TestApplications applications, int phase) {
		this.peer = applications.start("peer").getBean(Application.class);
		this.start = SlowStart.begin(applications, phase, "starting");
		this.starting = this.start.context().getBean(Application.class);
		eventually(() -> assertThat(this.peer.bean(ClusterTemplate.class).members()).hasSize(2));
	}

	@AfterEach
	void endStart() {
		this.start.close();
	}

	@Test
	void remoteEventsAreSentImmediatelyButDeliveredOnceAndInOrderAfterTheRefresh() {
		beginStart(this.applications);
		List.of("first", "second", "third").forEach(this.peer::publish);
		this.starting.publish("own");
		eventually(() -> assertThat(this.peer.notes).containsExactly("first", "second", "third", "own"));
		assertThat(this.starting.notes).containsExactly("own");

		this.start.refresh();
		this.peer.publish("fourth");
		eventually(() -> assertThat(this.starting.notes).containsExactly("own", "first", "second", "third", "fourth"));
	}

	@Test
	void cacheEvictionsAreSentImmediatelyButAppliedAfterTheRefresh() {
		beginStart(this.applications);
		List.of("apples", "pears", "plums").forEach((key) -> this.starting.prices().get(key, () -> 1));
		this.peer.prices().evict("apples");
		this.peer.prices().get("figs", () -> 1);
		this.starting.prices().evict("figs");
		eventually(() -> assertThat(this.peer.prices().get("figs")).isNull());
		assertThat(this.starting.prices().get("apples")).isNotNull();

		this.start.refresh();
		eventually(() -> assertThat(this.starting.prices().get("apples")).isNull());
		this.peer.prices().evict("pears");
		eventually(() -> assertThat(this.starting.prices().get("pears")).isNull());
	}

	@Test
	void ownersIncludesTheStartingMemberWhoseEventWaitsForTheRefresh() {
		beginStart(this.applications);
		awaitKeyOnTheStartingMember();
		eventually(() -> assertThat(this.peer.candidates).contains(List.of("peer", "starting")));
		assertThat(this.starting.candidates).isEmpty();

		this.start.refresh();
		eventually(() -> assertThat(this.starting.candidates).contains(List.of("peer", "starting")));
		awaitKeyOnTheStartingMember();
	}

	private void awaitKeyOnTheStartingMember() {
		for (Application application : List.of(this.starting, this.peer)) {
			eventually(() -> assertThat(application.bean(Owners.class).owners(KEY, 2)).extracting(ClusterMember::name)
				.containsExactly("starting", "peer"));
		}
	}

	@Test
	void aJobStaysWithThePeerUntilTheRefreshAndMovesBeforeReadiness() {
		beginStart(this.applications.withSources(Cleanup.class));
		awaitKeyOnTheStartingMember();
		assertThatThePeerKeepsRunningTheJob();
		assertThat(this.starting.jobRuns).hasValue(0);

		this.start.refresh();
		eventually(() -> assertThat(this.starting.jobRuns).hasPositiveValue());
		eventually(() -> assertThat(this.peer.jobOwner()).isEqualTo("starting"));
		int runsOfThePeer = this.peer.jobRuns.get();
		int target = this.starting.jobRuns.get() + RUNS;
		eventually(() -> assertThat(this.starting.jobRuns).hasValueGreaterThanOrEqualTo(target));
		assertThat(this.peer.jobRuns).hasValue(runsOfThePeer);
	}

	@Test
	void aJobStaysWithThePeerIfTheStartupFails() {
		beginStart(this.applications.withSources(Cleanup.class));
		awaitKeyOnTheStartingMember();
		assertThatThePeerKeepsRunningTheJob();
		this.start.fail();
		assertThatThePeerKeepsRunningTheJob();
		assertThat(this.starting.jobRuns).hasValue(0);
	}

	private void assertThatThePeerKeepsRunningTheJob() {
		int target = this.peer.jobRuns.get() + RUNS;
		await("further runs").until(() -> this.peer.jobRuns.get() >= target || !this.peer.jobOwner().equals("peer"));
		assertThat(this.peer.jobOwner()).as("the owner of the job").isEqualTo("peer");
	}

	@Test
	void theServiceIsAbsentUntilTheWebServerStarts() {
		beginStart(this.applications.withWebServer(), SmartLifecycle.DEFAULT_PHASE / 2);
		assertThat(this.start.context().getEnvironment().getProperty("local.server.port")).isNull();
		for (Application application : List.of(this.starting, this.peer)) {
			eventually(() -> assertThat(application.bean(ServiceCatalog.class).instances("shop"))
				.extracting(CatalogInstance::member)
				.containsExactly("peer"));
		}
	}

	@Test
	void theServiceIsCriticalUntilTheApplicationIsReady() {
		beginStart(this.applications.withWebServer());
		awaitHealthOfTheStartingMember(HealthStatus.CRITICAL);
		assertThat(this.starting.registeredMembers).isEmpty();

		this.start.refresh();
		eventually(() -> assertThat(this.starting.registeredMembers).containsExactlyInAnyOrder("peer", "starting"));
		awaitHealthOfTheStartingMember(HealthStatus.CRITICAL);

		this.start.finish();
		awaitHealthOfTheStartingMember(HealthStatus.PASSING);
	}

	private void awaitHealthOfTheStartingMember(HealthStatus health) {
		for (Application application : List.of(this.starting, this.peer)) {
			eventually(() -> assertThat(application.bean(ServiceCatalog.class).instances("shop"))
				.filteredOn((instance) -> instance.member().equals("starting"))
				.extracting(CatalogInstance::health)
				.containsExactly(health));
		}
	}

	@RemoteEvent
	record Note(String text) {
	}

	@EnableScheduling
	static class Cleanup {

		private final Application application;

		Cleanup(Application application) {
			this.application = application;
		}

		@OnOwner(KEY)
		@Scheduled(fixedDelay = 20)
		void run() {
			this.application.jobRuns.incrementAndGet();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

		private final List<String> notes = new CopyOnWriteArrayList<>();

		private final List<String> registeredMembers = new CopyOnWriteArrayList<>();

		private final List<List<String>> candidates = new CopyOnWriteArrayList<>();

		private final AtomicInteger jobRuns = new AtomicInteger();

		private final ConfigurableApplicationContext context;

		Application(ConfigurableApplicationContext context) {
			this.context = context;
		}

		<T> T bean(Class<T> type) {
			return this.context.getBean(type);
		}

		Cache prices() {
			return bean(CacheManager.class).getCache("prices");
		}

		void publish(String text) {
			this.context.publishEvent(new Note(text));
		}

		String jobOwner() {
			return bean(JobsRuntime.class).coordination().jobs().get(0).owner().map(ClusterMember::name).orElse("none");
		}

		@EventListener
		void onRemoteEvent(Note note) {
			this.notes.add(note.text());
		}

		@EventListener
		void onService(ServiceRegisteredEvent event) {
			this.registeredMembers.add(event.getInstance().member());
		}

		@EventListener
		void onOwners(OwnersChangedEvent event) {
			this.candidates.add(event.getCandidates().stream().map(ClusterMember::name).toList());
		}

	}

}
