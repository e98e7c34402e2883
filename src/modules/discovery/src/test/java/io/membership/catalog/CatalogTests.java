package io.membership.catalog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.ClusterMember;
import io.membership.Subscription;
import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.channel.StateChannel;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.simulation.LinkConditions;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Whole clusters with catalogs, in virtual time. */
class CatalogTests {

	private final CatalogCluster cluster = new CatalogCluster(7);

	@Test
	void aServiceIsKnownEverywhereWithinASecond() {
		this.cluster.form(10);
		this.cluster.node(3).register("web", 8080);
		this.cluster.awaitAsserted(() -> assertEveryCatalogLists("web", "n3"), 1);
		assertThat(this.cluster.node(0).services.catalog().passing("web").get(0).service().address())
			.isEqualTo(this.cluster.node(3).member.address().getAddress().getHostAddress());
	}

	@Test
	void aServiceThatIsDeregisteredIsGoneEverywhere() {
		this.cluster.form(5);
		this.cluster.node(1).register("web", 8080);
		this.cluster.awaitAsserted(() -> assertEveryCatalogLists("web", "n1"), 2);
		this.cluster.node(1).services.local().deregister("web");
		this.cluster.awaitAsserted(() -> assertEveryCatalogLists("web"), 2);
		assertThat(this.cluster.node(0).services.catalog().services()).isEmpty();
		assertThat(this.cluster.node(0).happened())
			.anyMatch((event) -> event.startsWith("ServiceRegistered web/web@n1"))
			.last()
			.matches((event) -> event.startsWith("ServiceDeregistered web/web@n1"));
	}

	@Test
	void aMemberThatStartsAgainKeepsItsServicesAndItsListeners() throws Exception {
		this.cluster.form(4);
		this.cluster.node(0).register("stock", 8081);
		this.cluster.node(2).register("web", 8080);
		this.cluster.awaitAsserted(() -> {
			assertEveryCatalogLists("web", "n2");
			assertEveryCatalogLists("stock", "n0");
		}, 2);
		Node node = this.cluster.node(2);
		node.services.close();
		this.cluster.world.await(node.cluster.leave());
		this.cluster.world.await(node.cluster.shutdown());
		this.cluster.awaitAsserted(() -> assertThat(this.cluster.node(0).passing("web")).isEmpty(), 2);
		this.cluster.node(1).register("late", 8082);
		this.cluster.world.advance(Duration.ofSeconds(30));
		node.events.clear();
		node.cluster.start();
		node.services.start();
		assertThat(node.passing("stock")).containsExactly("n0");
		this.cluster.awaitAsserted(() -> {
			assertEveryCatalogLists("web", "n2");
			assertEveryCatalogLists("stock", "n0");
			assertEveryCatalogLists("late", "n1");
		}, 10);
		this.cluster.world.advance(Duration.ofSeconds(60));
		assertThat(node.happened()).containsExactly("ServiceRegistered late/late@n1[passing]");
		assertThat(this.cluster.agreed()).isTrue();
	}

	@Test
	void aHealthChangeIsKnownEverywhereAndReported() {
		this.cluster.form(5);
		this.cluster.node(1).register("web", 8080);
		this.cluster.awaitAsserted(() -> assertEveryCatalogLists("web", "n1"), 2);
		this.cluster.node(1).services.local().setHealth("web", HealthStatus.CRITICAL);
		this.cluster.awaitAsserted(() -> assertEveryCatalogLists("web"), 2);
		this.cluster.world.advance(Duration.ofSeconds(1));
		assertThat(this.cluster.node(4).happened()).containsExactly("ServiceRegistered web/web@n1[passing]",
				"HealthChanged web/web@n1[critical]");
	}

	@Test
	void aServiceRegisteredBeforeTheJoinIsFoundWithinTwoSecondsOfTheJoin() {
		this.cluster.form(5);
		Node late = this.cluster.start("late");
		late.register("web", 9090);
		this.cluster.world.advance(Duration.ofSeconds(10));
		late.member.join(this.cluster.node(0).member);
		this.cluster.awaitAsserted(() -> assertEveryCatalogLists("web", "late"), 2);
	}

	@Test
	@Tag("ci")
	void aLargeServiceThatWasRegisteredBeforeTheJoinIsFoundWithinTwoSecondsInALargeCluster() {
		CatalogCluster cluster = new CatalogCluster(11);
		cluster.form(40);
		Node late = cluster.start("late");
		late.services.local()
			.register(ServiceRegistration
				.of(ServiceDefinition.of("large", 1).withMetadata(Map.of("text", "x".repeat(1500)))));
		cluster.world.advance(Duration.ofSeconds(5));
		late.member.join(cluster.node(0).member);
		cluster.awaitAsserted(() -> cluster.nodes.forEach((node) -> assertThat(node.passing("large")).hasSize(1)), 2);
	}

	@Test
	@Tag("ci")
	void aServiceThatWasRegisteredWithoutAConnectionIsFoundSoonAfterward() {
		this.cluster.form(40);
		this.cluster.world.advance(Duration.ofSeconds(10));
		registerWithoutConnection(this.cluster.node(5));
		this.cluster.awaitAgreement(5);
	}

	/** The others ask the owner, because all of them lack the first service. */
	@Test
	@Tag("ci")
	void aServiceThatNoMemberReceivedIsFoundWithTheNextRegistration() {
		this.cluster.form(40);
		this.cluster.world.advance(Duration.ofSeconds(10));
		Node owner = this.cluster.node(5);
		registerWithoutConnection(owner);
		owner.services.local()
			.register(ServiceRegistration
				.of(ServiceDefinition.of("large", 2).withMetadata(Map.of("text", "x".repeat(1500)))));
		this.cluster.awaitAgreement(1);
	}

	private void registerWithoutConnection(Node owner) {
		this.cluster.world.simulation().network().outbound(owner.member.address(), LinkConditions.GOOD.withoutRoute());
		owner.register("missed", 1);
		this.cluster.world.advance(Duration.ofSeconds(3));
		this.cluster.world.simulation().network().outbound(owner.member.address(), null);
		assertThat(this.cluster.agreed()).isFalse();
	}

	@Test
	void aJoiningMemberLearnsTheWholeCatalogWithinTwoSeconds() {
		this.cluster.form(5);
		for (Node node : this.cluster.nodes) {
			node.register("web", 8080);
		}
		this.cluster.awaitAgreement(5);
		Node late = this.cluster.start("late");
		late.member.join(this.cluster.node(0).member);
		this.cluster.awaitAsserted(() -> assertThat(late.passing("web")).hasSize(5), 2);
	}

	@Test
	void theServicesOfACrashedMemberBecomeCriticalAndThoseOfOneThatLeavesAreGone() {
		this.cluster.form(5);
		this.cluster.node(1).register("web", 8080);
		this.cluster.node(2).register("web", 8080);
		this.cluster.awaitAsserted(() -> assertEveryCatalogLists("web", "n1", "n2"), 2);
		this.cluster.node(1).member.crash();
		this.cluster.awaitAsserted(() -> assertEveryCatalogLists("web", "n2"), 60);
		assertThat(this.cluster.node(0).services.catalog().instances("web")).extracting(CatalogInstance::health)
			.containsExactly(HealthStatus.CRITICAL, HealthStatus.PASSING);
		this.cluster.world.await(this.cluster.node(2).cluster.leave());
		this.cluster.node(2).cluster.shutdown();
		this.cluster.awaitAsserted(() -> this.cluster.running()
			.forEach((node) -> assertThat(node.services.catalog().instances("web")).hasSize(1)), 10);
	}

	@Test
	void aMemberThatRestartsWithoutItsStateRemovesItsPreviousServices() {
		this.cluster.form(5);
		Node first = this.cluster.node(1);
		first.register("old", 8080);
		this.cluster.awaitAsserted(() -> assertEveryCatalogLists("old", "n1"), 2);
		first.member.crash();
		Node second = this.cluster.start("n1", first.member.address(), true);
		second.member.join(this.cluster.node(0).member);
		second.register("new", 8081);
		this.cluster.awaitAsserted(() -> this.cluster.running().forEach((node) -> {
			assertThat(node.passing("old")).isEmpty();
			assertThat(node.passing("new")).containsExactly("n1");
		}), 5);
		assertThat(this.cluster.node(0).services.catalog().services()).containsExactly("new");
	}

	@Test
	void aMemberWhoseClockWentBackSupersedesItsEarlierRun() {
		this.cluster.form(5);
		Node first = this.cluster.node(1);
		first.register("old", 8080);
		this.cluster.awaitAsserted(() -> assertEveryCatalogLists("old", "n1"), 2);
		first.member.crash();
		this.cluster.world.simulation().runFor(Duration.ofSeconds(1));
		Node second = this.cluster.start("n1", first.member.address(), false);
		first.member.faults().stepWallClock(Duration.ofDays(-1));
		ServiceDiscovery services = ServiceDiscovery.create(second.cluster, CatalogConfig.DEFAULT);
		services.start();
		services.local().register(ServiceRegistration.of(ServiceDefinition.of("new", 8081)));
		second.member.join(this.cluster.node(0).member);
		this.cluster.awaitAsserted(
				() -> this.cluster.running().stream().filter((node) -> node.services != null).forEach((node) -> {
					assertThat(node.passing("old")).isEmpty();
					assertThat(node.passing("new")).containsExactly("n1");
				}), 60);
		assertThat(services.catalog().services()).containsExactly("new");
	}

	@Test
	void manyLargeServicesReachAllMembersReliably() {
		this.cluster.form(6);
		Node rich = this.cluster.node(2);
		for (int i = 0; i < 60; i++) {
			rich.services.local()
				.register(ServiceRegistration.of(ServiceDefinition.of("s" + i, 1000 + i)
					.withMetadata(Map.of("text", "x".repeat(i % 2 == 0 ? 20 : 2000)))));
		}
		this.cluster.awaitAsserted(() -> {
			assertThat(rich.services.local().services()).hasSize(60);
			this.cluster.assertAgreement();
		}, 30);
		assertThat(this.cluster.node(0).services.catalog().services()).hasSize(60);
		rich.services.local().deregister("s7");
		rich.services.local().deregister("s8");
		this.cluster.awaitAsserted(() -> {
			this.cluster.assertAgreement();
			assertThat(this.cluster.node(5).services.catalog().services()).hasSize(58);
		}, 5);
	}

	@Test
	void aMemberWithoutACatalogReceivesNoCatalogTraffic() {
		this.cluster.form(4);
		Node plain = this.cluster.startWithoutCatalog("plain");
		plain.member.join(this.cluster.node(0).member);
		this.cluster.awaitAsserted(() -> assertThat(plain.cluster.allMembers()).hasSize(5), 30);
		this.cluster.node(1).register("web", 8080);
		this.cluster.world.advance(Duration.ofMinutes(5));
		assertThat(this.cluster.node(0).passing("web")).containsExactly("n1");
		assertThat(plain.cluster.tags()).doesNotContainKey(StateChannel.TAG);
		assertThat(plain.cluster.member("n1")).get().satisfies((member) -> {
			assertThat(MemberDetails.of(member).supportsChannels()).isTrue();
			assertThat(member.tags()).isEqualTo(Map.of("role", "app"));
		});
		assertThat(InternalCluster.of(plain.cluster).memberlist().metrics().drops(GossipDrop.SERF_MESSAGE_INVALID))
			.isZero();
	}

	@Test
	void theTagSurvivesAChangeOfTheApplicationsTags() {
		this.cluster.form(3);
		this.cluster.world.await(this.cluster.node(1).cluster.replaceTags(Map.of("zone", "b")));
		this.cluster.awaitAsserted(() -> {
			ClusterMember seen = this.cluster.node(0).cluster.member("n1").orElseThrow();
			assertThat(MemberDetails.of(seen).supportsChannels()).as("supportsChannels").isTrue();
			assertThat(seen.tags()).isEqualTo(Map.of("zone", "b"));
		}, 5);
		assertThat(this.cluster.node(1).cluster.tags()).isEqualTo(Map.of("zone", "b"));
	}

	@Test
	@Verifies("discovery-shutdown")
	void changesAreSpreadWhenAllMembersHaveAcknowledgedThem() {
		this.cluster.form(5);
		this.cluster.node(1).register("web", 8080);
		this.cluster.world.await(this.cluster.node(1).services.local().whenSpread());
		assertEveryCatalogLists("web", "n1");
		this.cluster.node(1).services.local().deregister("web");
		this.cluster.node(4).member.pause(Duration.ofMillis(400));
		CompletableFuture<?> spread = this.cluster.node(1).services.local().whenSpread();
		this.cluster.world.advance(Duration.ofMillis(300));
		assertThat(spread).isNotDone();
		this.cluster.awaitAsserted(() -> assertThat(spread).isDone(), 3);
		assertEveryCatalogLists("web");
	}

	@Test
	void aServiceIsInSyncOnceTheCatalogHasIt() {
		this.cluster.form(2);
		LocalServices local = this.cluster.node(0).services.local();
		this.cluster.world.await(local.register(ServiceRegistration.of(ServiceDefinition.of("web", 80))));
		this.cluster.world.await(local.whenInSync());
		assertThat(local.service("web").orElseThrow().inSync()).isTrue();
		assertThat(this.cluster.node(0).services.metrics().outOfSyncCount()).isZero();
		assertThat(this.cluster.node(0).services.metrics().instanceCount(HealthStatus.PASSING)).isEqualTo(1);
	}

	@Test
	void aStuckListenerReceivesOnlyTheLatestStateOfEachInstance() {
		this.cluster.form(2);
		Node slow = this.cluster.node(0);
		this.cluster.node(1).register("web", 80);
		this.cluster.awaitAsserted(() -> assertThat(slow.happened()).hasSize(1), 5);
		slow.member.faults().stickBlocking(Duration.ofMinutes(1));
		for (int i = 0; i < 5; i++) {
			this.cluster.node(1).register("gone", 90);
			this.cluster.node(1).services.local().setHealth("web", HealthStatus.CRITICAL);
			this.cluster.world.advance(Duration.ofSeconds(2));
			this.cluster.node(1).services.local().deregister("gone");
			this.cluster.node(1).services.local().setHealth("web", HealthStatus.values()[i % 2]);
			this.cluster.world.advance(Duration.ofSeconds(2));
		}
		assertThat(InternalCluster.of(slow.cluster).metrics().listeners().depth()).isEqualTo(2);
		assertThat(InternalCluster.of(slow.cluster).metrics().listeners().merged()).isPositive();
		this.cluster.node(1).services.local().setHealth("web", HealthStatus.CRITICAL);
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(slow.happened()).containsExactly("ServiceRegistered web/web@n1[passing]",
				"ServiceRegistered gone/gone@n1[passing]", "ServiceDeregistered gone/gone@n1[passing]",
				"HealthChanged web/web@n1[critical]");
		assertThat(InternalCluster.of(slow.cluster).metrics().listeners().depth()).isZero();
	}

	@Test
	void aPausedListenerReceivesTheChangesWhenItIsResumed() {
		this.cluster.form(2);
		List<String> heard = new ArrayList<>();
		Subscription subscription = this.cluster.node(0).services.catalog()
			.subscribePaused((event) -> heard.add(event.instance().service().name()));
		this.cluster.node(1).register("gone", 80);
		this.cluster.world.advance(Duration.ofSeconds(2));
		this.cluster.node(1).services.local().deregister("gone");
		this.cluster.node(1).register("web", 80);
		this.cluster.world.advance(Duration.ofSeconds(2));
		assertThat(heard).isEmpty();
		subscription.resume();
		this.cluster.node(1).register("late", 80);
		this.cluster.world.advance(Duration.ofSeconds(2));
		assertThat(heard).containsExactly("gone", "gone", "web", "late");
		subscription.close();
		this.cluster.node(1).services.local().deregister("late");
		this.cluster.world.advance(Duration.ofSeconds(2));
		assertThat(heard).hasSize(4);
	}

	@Test
	void aServiceOverALimitIsRejectedAtRegistration() {
		this.cluster.form(1);
		LocalServices local = this.cluster.node(0).services.local();
		CompletableFuture<?> large = local.register(ServiceRegistration.of(ServiceDefinition.of("large", 80)
			.withMetadata(Map.of("a", "x".repeat(4000), "b", "x".repeat(4000), "c", "x".repeat(4000)))));
		this.cluster.awaitAsserted(() -> assertThat(large).isDone(), 5);
		assertThatThrownBy(large::join).hasMessageContaining("exceeds the limit of 8192");
		CompletableFuture<?> unknown = local.setHealth("nothing", HealthStatus.PASSING);
		this.cluster.awaitAsserted(() -> assertThat(unknown).isDone(), 5);
		assertThatThrownBy(unknown::join).hasMessageContaining("There is no service 'nothing'");
	}

	@Test
	void aSecondCatalogOnOneMemberIsRejected() {
		this.cluster.form(1);
		ServiceDiscovery second = ServiceDiscovery.create(this.cluster.node(0).cluster, CatalogConfig.DEFAULT);
		assertThatIllegalStateException().isThrownBy(second::start).withMessageContaining("is already open");
		this.cluster.node(0).services.close();
		this.cluster.world.advance(Duration.ofSeconds(1));
		second.start();
	}

	private void assertEveryCatalogLists(String service, String... members) {
		this.cluster.running()
			.stream()
			.filter((node) -> node.services != null)
			.forEach((node) -> assertThat(node.passing(service)).as(node.member.name()).containsExactly(members));
	}

}
