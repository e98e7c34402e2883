package io.membership.catalog;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import ch.qos.logback.classic.Level;
import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.CatalogMetrics.SyncKind;
import io.membership.catalog.internal.CatalogMetrics.SyncOutcome;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.catalog.internal.local.BackendSync;
import io.membership.internal.spi.InternalCluster;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Local services and a catalog elsewhere that is edited, forgets, and is not always
 * reached.
 */
class BackendSyncTests {

	private final FakeCatalog catalog = new FakeCatalog();

	private final CatalogCluster cluster = new CatalogCluster(5,
			CatalogConfig.DEFAULT.withBackends(List.of(this.catalog)));

	private Node node;

	private LocalServices local;

	@BeforeEach
	void start() {
		this.node = this.cluster.start("one");
		this.local = this.node.services.local();
		this.cluster.world.advance(Duration.ofSeconds(1));
	}

	@Test
	void aRegistrationReachesTheBackendImmediately() {
		this.node.register("web", 80);
		this.cluster.world.advance(Duration.ofMillis(10));
		assertThat(this.catalog.entries).containsOnlyKeys("web");
		assertThat(this.local.service("web").orElseThrow().inSync()).isTrue();
	}

	@Test
	void consecutiveRegistrationsShareOneSync() {
		for (int i = 0; i < 4; i++) {
			this.node.register("s" + i, 80);
			this.cluster.world.advance(Duration.ofMillis(1));
		}
		this.cluster.world.advance(Duration.ofSeconds(1));
		assertThat(this.catalog.entries).hasSize(4);
		int catalogs = this.node.services.syncers().size();
		assertThat(this.node.services.metrics().syncCount(SyncKind.PARTIAL, SyncOutcome.SUCCESS)).isEqualTo(catalogs);
	}

	@Test
	void aCallerThatWaitsForTheSyncSkipsTheBatchingDelay() {
		this.node.register("web", 80);
		CompletableFuture<?> inSync = this.local.whenInSync();
		this.cluster.world.advance(Duration.ofMillis(4));
		assertThat(inSync).isCompleted();
	}

	@Test
	void aServiceThatTheMemberDoesNotHaveIsDeregisteredByTheNextFullSync() {
		this.catalog.put("ghost", 1, HealthStatus.PASSING);
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(this.catalog.entries).isEmpty();
	}

	@Test
	void aServiceEditedInTheBackendIsOverwrittenByTheNextFullSync() {
		this.node.register("web", 80);
		this.cluster.world.advance(Duration.ofSeconds(1));
		this.catalog.put("web", 81, HealthStatus.CRITICAL);
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(this.catalog.entries.get("web")).isEqualTo(
				new ServiceEntry(ServiceDefinition.of("web", 80).withAddress(memberAddress()), HealthStatus.PASSING));
	}

	@Test
	void aServiceLostByTheBackendIsRegisteredAgainByTheNextFullSync() {
		this.node.register("web", 80);
		this.cluster.world.advance(Duration.ofSeconds(1));
		this.catalog.entries.clear();
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(this.catalog.entries).containsOnlyKeys("web");
	}

	@Test
	void aDeregistrationIsRetriedUntilItSucceeds() {
		this.node.register("web", 80);
		this.cluster.world.advance(Duration.ofSeconds(1));
		this.catalog.failing = true;
		this.local.deregister("web");
		this.cluster.world.advance(Duration.ofMinutes(5));
		assertThat(this.catalog.entries).containsOnlyKeys("web");
		assertThat(this.node.services.metrics().outOfSyncCount()).isEqualTo(1);
		this.catalog.failing = false;
		this.cluster.world.advance(Duration.ofSeconds(30));
		assertThat(this.catalog.entries).isEmpty();
		assertThat(this.node.services.metrics().outOfSyncCount()).isZero();
	}

	@Test
	void aServiceThatReturnsBeforeItsDeregistrationSucceedsIsRegistered() {
		this.node.register("web", 80);
		this.cluster.world.advance(Duration.ofSeconds(1));
		this.catalog.failing = true;
		this.local.deregister("web");
		this.cluster.world.advance(Duration.ofSeconds(1));
		this.node.register("web", 90);
		this.cluster.world.advance(Duration.ofSeconds(1));
		this.catalog.failing = false;
		this.cluster.world.advance(Duration.ofMinutes(3));
		assertThat(this.catalog.entries.get("web").service().port()).isEqualTo(90);
		assertThat(this.node.services.metrics().outOfSyncCount()).isZero();
	}

	@Test
	@Verifies("discovery-consul")
	void anUnreachableBackendNeitherFailsACallNorAffectsTheGossipedCatalog() {
		this.catalog.failing = true;
		CompletableFuture<?> registered = this.local.register(ServiceRegistration.of(ServiceDefinition.of("web", 80)));
		this.cluster.world.advance(Duration.ofSeconds(1));
		assertThat(registered).isCompleted();
		assertThat(this.node.passing("web")).containsExactly("one");
		assertThat(this.local.service("web").orElseThrow().inSync()).isFalse();
		this.node.register("db", 5432);
		this.cluster.world.advance(Duration.ofSeconds(1));
		assertThat(this.node.passing("db")).as("a change after the first failure").containsExactly("one");
		assertThat(this.local.whenInSync()).isNotDone();
	}

	@Test
	void aCallToABackendThatNeverAnswersTimesOutAndIsRetried() {
		this.catalog.silent = true;
		this.node.register("web", 80);
		this.cluster.world.advance(Duration.ofMinutes(3));
		this.catalog.silent = false;
		this.cluster.world.advance(Duration.ofSeconds(45));
		assertThat(this.catalog.entries).containsOnlyKeys("web");
	}

	@Test
	void anUnchangedServiceIsNotWrittenAgain() {
		this.node.register("web", 80);
		this.cluster.world.advance(Duration.ofSeconds(1));
		this.node.register("web", 80);
		this.local.setHealth("web", HealthStatus.PASSING);
		this.cluster.world.advance(Duration.ofMinutes(10));
		assertThat(this.catalog.writes).containsExactly("register web");
	}

	@Test
	void noRegisteredServiceIsDeregisteredWhenTheBackendRecovers() {
		for (int i = 0; i < 5; i++) {
			this.node.register("s" + i, 80);
		}
		this.cluster.world.advance(Duration.ofSeconds(1));
		this.catalog.writes.clear();
		this.catalog.failing = true;
		this.cluster.world.advance(Duration.ofMinutes(5));
		this.catalog.failing = false;
		this.cluster.world.advance(Duration.ofMinutes(5));
		assertThat(this.catalog.writes).isEmpty();
	}

	@Test
	void anExceptionFromTheBackendIsTreatedAsAFailure() {
		this.catalog.throwing = true;
		this.node.register("web", 80);
		this.cluster.world.advance(Duration.ofMinutes(1));
		this.catalog.throwing = false;
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(this.catalog.entries).containsOnlyKeys("web");
	}

	@Test
	void heartbeatsContinueWhileFullSyncsHangAndStopOnClose() {
		this.catalog.timeToLive = Duration.ofSeconds(30);
		this.catalog.stuck = "list"::equals;
		Node other = this.cluster.start("two");
		other.register("web", 80);
		this.cluster.world.advance(Duration.ofSeconds(61));
		assertThat(this.catalog.confirmations).isEqualTo(6);
		other.services.close();
		this.cluster.world.advance(Duration.ofSeconds(60));
		assertThat(this.catalog.confirmations).isEqualTo(6);
	}

	@Test
	void callsThatWaitForACatalogFailWhenTheServicesAreClosed() {
		ServiceDiscovery services = this.node.services;
		this.catalog.stuck = (call) -> true;
		this.node.register("web", 80);
		CompletableFuture<?> inSync = services.local().whenInSync();
		this.cluster.world.advance(Duration.ofSeconds(5));
		assertThat(inSync).isNotDone();
		services.close();
		this.cluster.awaitAsserted(() -> assertThat(inSync).isDone(), 1);
		assertThatThrownBy(inSync::join).hasMessageContaining("are not running");
		assertThatThrownBy(services.local().whenSpread()::join).hasMessageContaining("are not running");
		assertThatThrownBy(services.local().deregister("web")::join).hasMessageContaining("are not running");
	}

	@Test
	void aServiceWithoutAnAddressGetsItsMembersAddress() {
		this.node.register("web", 80);
		this.local.register(ServiceRegistration.of(ServiceDefinition.of("db", 80).withAddress("db.example")));
		this.cluster.world.advance(Duration.ofSeconds(1));
		assertThat(this.catalog.entries.values()).extracting((entry) -> entry.service().address())
			.containsExactly("db.example", memberAddress());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void neitherAFullSyncNorAnotherServiceDelaysAChangeByFailingOrHanging(boolean hanging) {
		Predicate<String> broken = (call) -> call.equals("list") || call.equals("register bad");
		this.catalog.refused = hanging ? (call) -> false : broken;
		this.catalog.stuck = hanging ? broken : (call) -> false;
		this.node.register("bad", 80);
		for (int i = 0; i < 100; i++) {
			this.node.register("web", 80);
			this.cluster.world.advance(Duration.ofMillis(10));
			assertThat(this.catalog.entries).containsOnlyKeys("web");
			this.local.deregister("web");
			this.cluster.world.advance(Duration.ofMillis(10));
			assertThat(this.catalog.entries).isEmpty();
			this.cluster.world.advance(Duration.ofSeconds(3));
		}
		assertThat(this.node.services.metrics().syncCount(SyncKind.FULL, SyncOutcome.FAILURE)).isPositive();
	}

	@Test
	void aRefusedServiceIsLoggedOnceAndCountedUntilItIsAccepted() {
		try (RecordedLog log = new RecordedLog(BackendSync.class.getName())) {
			this.catalog.refused = "register bad"::equals;
			this.node.register("bad", 80);
			this.cluster.world.advance(Duration.ofMinutes(5));
			assertThat(log.messagesAt(Level.WARN)).singleElement().asString().contains("service 'bad'", "not reached");
			assertThat(this.node.services.metrics().outOfSyncCount()).isEqualTo(1);
			this.catalog.refused = (call) -> false;
			this.cluster.world.advance(Duration.ofSeconds(31));
			assertThat(this.node.services.metrics().outOfSyncCount()).isZero();
		}
	}

	@Test
	void aFailureThatQuotesAMalformedReplyIsLoggedEscapedAndTruncated() {
		try (RecordedLog log = new RecordedLog(BackendSync.class.getName())) {
			this.catalog.failureMessage = "Invalid status line: \u001b[2J" + "x".repeat(100_000);
			this.catalog.refused = "register web"::equals;
			this.node.register("web", 80);
			this.cluster.world.advance(Duration.ofSeconds(1));
			assertThat(log.messagesAt(Level.WARN)).singleElement()
				.asString()
				.hasSizeLessThan(500)
				.contains("Invalid status line: \\u001b[2J");
		}
	}

	@Test
	void aServiceHasOneCallAtATimeWhichSendsItsLatestState() {
		this.catalog.stuck = (call) -> true;
		for (int port = 1; port <= 50; port++) {
			this.node.register("web", port);
			this.cluster.world.advance(Duration.ofMillis(100));
		}
		this.catalog.stuck = (call) -> false;
		assertThat(this.catalog.calls).containsExactly("list", "register web");
		this.cluster.world.advance(Duration.ofSeconds(6));
		assertThat(this.catalog.calls).containsExactly("list", "register web", "register web");
		assertThat(this.catalog.entries.get("web").service().port()).isEqualTo(50);
	}

	@Test
	void manyServicesAreSentEightAtATime() {
		this.catalog.stuck = (call) -> true;
		for (int i = 0; i < 256; i++) {
			this.node.register("s" + i, 80);
		}
		this.cluster.world.advance(Duration.ofSeconds(1));
		assertThat(this.catalog.calls).filteredOn((call) -> call.startsWith("register")).hasSize(8);
		this.catalog.stuck = (call) -> false;
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(this.catalog.entries).hasSize(256);
	}

	@Test
	void aCatalogIsNeverCalledOnTheEventLoop() {
		this.catalog.onLoop = () -> InternalCluster.of(this.node.cluster).runtime().inEventLoop();
		this.node.register("web", 80);
		this.cluster.world.advance(Duration.ofMinutes(3));
		this.local.deregister("web");
		this.cluster.world.advance(Duration.ofMinutes(3));
		assertThat(this.catalog.writes).containsExactly("register web", "deregister web");
		assertThat(this.catalog.calledOnLoop).isFalse();
	}

	private String memberAddress() {
		return this.node.cluster.memberlist().localMember().address().getAddress().getHostAddress();
	}

	/** A catalog that does what a test wants. */
	private static final class FakeCatalog implements CatalogBackend {

		private final Map<String, ServiceEntry> entries = new TreeMap<>();

		private final List<String> writes = new ArrayList<>();

		private final List<String> calls = new ArrayList<>();

		private Predicate<String> refused = (call) -> false;

		private String failureMessage = "not reached";

		private Predicate<String> stuck = (call) -> false;

		private int confirmations;

		private Duration timeToLive = Duration.ZERO;

		private boolean failing;

		private boolean silent;

		private boolean throwing;

		private BooleanSupplier onLoop = () -> false;

		private boolean calledOnLoop;

		private void put(String id, int port, HealthStatus health) {
			this.entries.put(id, new ServiceEntry(ServiceDefinition.of(id, port), health));
		}

		@Override
		public String name() {
			return "fake";
		}

		@Override
		public CompletableFuture<Collection<ServiceEntry>> list() {
			return answer("list", () -> {
			}, List.copyOf(this.entries.values()));
		}

		@Override
		public CompletableFuture<Void> register(ServiceEntry entry) {
			return answer("register " + entry.service().id(), () -> {
				this.writes.add("register " + entry.service().id());
				this.entries.put(entry.service().id(), entry);
			}, null);
		}

		@Override
		public CompletableFuture<Void> deregister(String id) {
			return answer("deregister " + id, () -> {
				this.writes.add("deregister " + id);
				this.entries.remove(id);
			}, null);
		}

		@Override
		public CompletableFuture<Void> confirm(ServiceEntry entry) {
			return answer("confirm", () -> this.confirmations++, null);
		}

		@Override
		public Duration timeToLive() {
			return this.timeToLive;
		}

		private <T> CompletableFuture<T> answer(String call, Runnable work, T answer) {
			this.calls.add(call);
			this.calledOnLoop |= this.onLoop.getAsBoolean();
			if (this.throwing) {
				throw new IllegalStateException("broken");
			}
			if (this.failing || this.refused.test(call)) {
				return CompletableFuture.failedFuture(new IOException(this.failureMessage));
			}
			if (this.silent || this.stuck.test(call)) {
				return new CompletableFuture<>();
			}
			work.run();
			return CompletableFuture.completedFuture(answer);
		}

	}

}
