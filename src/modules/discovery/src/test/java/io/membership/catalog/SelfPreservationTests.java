package io.membership.catalog;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import io.membership.ClusterMember;
import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.replica.SelfPreservation;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What is believed when instances vanish, in virtual time. */
class SelfPreservationTests {

	private CatalogCluster cluster = new CatalogCluster(13);

	@Test
	void aCrashedInstanceOfTwoIsTakenOutOfRotation() {
		form(3, 1, 2);
		this.cluster.node(1).member.crash();
		this.cluster.awaitAsserted(() -> assertThat(passing(0)).containsExactly("n2"), 30);
		this.cluster.world.advance(Duration.ofMinutes(1));
		assertThat(passing(0)).containsExactly("n2");
		assertThat(this.cluster.node(0).services.catalog().isStale()).isFalse();
	}

	@Test
	void deadInstancesDoNotBecomePassingAgainRegardlessOfTheirNumber() {
		form(7, 1, 2, 3, 4, 5);
		for (int i = 1; i <= 3; i++) {
			this.cluster.node(i).freeze();
		}
		this.cluster.awaitAsserted(() -> assertThat(passing(0)).containsExactly("n4", "n5"), 60);
		this.cluster.node(0).events.clear();
		for (int i = 0; i < 420; i++) {
			this.cluster.world.advance(Duration.ofSeconds(1));
			assertThat(passing(0)).containsExactly("n4", "n5");
			assertThat(this.cluster.node(0).services.metrics().instanceCount(HealthStatus.PASSING)).isEqualTo(2);
		}
		assertThat(this.cluster.node(0).events).noneMatch(CatalogEvent.HealthChanged.class::isInstance);
	}

	@Test
	void whenAllInstancesVanishSimultaneouslyTheLastKnownOnesAreOfferedForAWhile() {
		form(7, 1, 2, 3);
		this.cluster.node(3).services.local().setHealth("web", HealthStatus.CRITICAL);
		this.cluster.awaitAsserted(() -> assertThat(passing(0)).containsExactly("n1", "n2"), 5);
		for (int i = 1; i <= 3; i++) {
			this.cluster.node(i).freeze();
		}
		this.cluster.awaitAsserted(
				() -> assertThat(this.cluster.node(0).services.metrics().instanceCount(HealthStatus.CRITICAL))
					.isEqualTo(3),
				60);
		assertThat(passing(0)).containsExactly("n1", "n2");
		this.cluster.world.advance(Duration.ofMinutes(7));
		assertThat(passing(0)).isEmpty();
	}

	@Test
	@Verifies("discovery-self-preservation")
	void instancesWhoseProcessesHaveExitedAreNeverOffered() {
		form(5, 1, 2);
		this.cluster.node(1).member.crash();
		this.cluster.node(2).member.crash();
		this.cluster.awaitAsserted(
				() -> assertThat(this.cluster.node(0).services.catalog().count(HealthStatus.CRITICAL)).isEqualTo(2),
				30);
		assertThat(passing(0)).isEmpty();
		assertThat(this.cluster.node(0).services.catalog().isStale()).isFalse();
	}

	@Test
	void aPreservedInstanceIsDroppedWhenItsExitIsConfirmedLater() {
		preserveBoth();
		Node reader = this.cluster.node(0);
		ClusterMember silent = reader.member.view("n1").orElseThrow();
		ClusterMember exited = new MemberDetails("n1", silent.address(), silent.tags(), silent.status(), false,
				silent.since(), MemberDetails.of(silent).statusLamportTime(), MemberDetails.of(silent).versions(),
				MemberDetails.of(silent).reapAt(), true, MemberDetails.of(silent).runId(), true);
		InternalCluster.of(reader.cluster)
			.runtime()
			.execute(() -> reader.services.components().replica().memberChanged(exited, true));
		this.cluster.world.advance(Duration.ofMillis(1));
		assertThat(passing(0)).containsExactly("n2");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Verifies("discovery-self-preservation")
	void aPreservedInstanceIsDroppedWhenItsMemberRestarts(boolean withCatalog) {
		preserveBoth();
		this.cluster.node(1).member.crash();
		this.cluster.start("n1", this.cluster.node(1).member.address(), withCatalog).member
			.join(this.cluster.node(0).member);
		this.cluster.awaitAsserted(() -> assertThat(passing(0)).containsExactly("n2"), 5);
	}

	@Test
	@Verifies("discovery-self-preservation")
	void aPreservedInstanceIsDroppedPermanentlyWhenAnotherMemberRegistersItsAddress() {
		preserveBoth();
		registerAtAddressOf(1, 81);
		assertThat(passing(0)).containsExactly("n1", "n2");
		registerAtAddressOf(1, 80);
		assertThat(passing(0)).containsExactly("n2");
		this.cluster.node(3).services.local().deregisterAll();
		this.cluster.world.advance(Duration.ofSeconds(5));
		assertThat(passing(0)).containsExactly("n2");
	}

	@Test
	void anInstanceWhoseAddressWasTakenBeforeItsFailureIsNotPreserved() {
		form(7, 1, 2, 4);
		registerAtAddressOf(1, 80);
		freeze(1, 2, 4);
		assertThat(passing(0)).containsExactly("n2", "n4");
	}

	@Test
	void anInstanceThatFailedLongAgoIsNotPreservedWithLaterOnes() {
		form(7, 1, 2, 3);
		freeze(3);
		this.cluster.world.advance(Duration.ofMinutes(10));
		freeze(1, 2);
		assertThat(passing(0)).containsExactly("n1", "n2");
	}

	private void preserveBoth() {
		form(5, 1, 2);
		freeze(1, 2);
		assertThat(passing(0)).containsExactly("n1", "n2");
	}

	private void freeze(int... members) {
		ServiceCatalog catalog = this.cluster.node(0).services.catalog();
		int critical = catalog.count(HealthStatus.CRITICAL) + members.length;
		Arrays.stream(members).forEach((index) -> this.cluster.node(index).freeze());
		this.cluster.awaitAsserted(() -> assertThat(catalog.count(HealthStatus.CRITICAL)).isEqualTo(critical), 60);
	}

	private void registerAtAddressOf(int index, int port) {
		String address = this.cluster.node(index).member.address().getAddress().getHostAddress();
		this.cluster.node(3).services.local()
			.register(ServiceRegistration.of(ServiceDefinition.of("billing", port).withAddress(address)));
		this.cluster.world.advance(Duration.ofSeconds(2));
	}

	@Test
	void whenMostInstancesVanishSimultaneouslyTheLastKnownListIsKeptAndMarked() {
		form(12, 1, 2, 3, 4, 5, 6);
		for (int i = 1; i <= 4; i++) {
			this.cluster.node(i).freeze();
		}
		this.cluster.awaitAsserted(
				() -> assertThat(this.cluster.node(0).services.catalog().service("web").stale()).as("stale").isTrue(),
				60);
		this.cluster.world.advance(Duration.ofMinutes(1));
		CatalogService view = this.cluster.node(0).services.catalog().service("web");
		assertThat(view.instances()).hasSize(6);
		assertThat(view.passing()).extracting(CatalogInstance::member).containsExactly("n5", "n6");
		assertThat(view.instances()).filteredOn(CatalogInstance::stale)
			.extracting(CatalogInstance::member)
			.containsExactly("n1", "n2", "n3", "n4");
		assertThat(this.cluster.node(0).services.catalog().isStale()).isTrue();
	}

	@Test
	void aPreservedListEventuallyExpires() {
		form(12, 1, 2, 3, 4, 5, 6);
		for (int i = 1; i <= 4; i++) {
			this.cluster.node(i).freeze();
		}
		this.cluster.world.advance(Duration.ofMinutes(7));
		assertThat(passing(0)).containsExactly("n5", "n6");
		assertThat(this.cluster.node(0).services.catalog().instances("web")).hasSize(6);
		assertThat(this.cluster.node(0).services.catalog().isStale()).isFalse();
	}

	@Test
	void withoutSelfPreservationEveryFailureIsApplied() {
		this.cluster = new CatalogCluster(13, CatalogConfig.DEFAULT.withPreservation(CatalogConfig.Preservation.OFF));
		form(12, 1, 2, 3, 4, 5, 6);
		for (int i = 1; i <= 4; i++) {
			this.cluster.node(i).freeze();
		}
		this.cluster.awaitAsserted(() -> assertThat(passing(0)).containsExactly("n5", "n6"), 60);
	}

	@Test
	void aMemberThatIsCutOffKeepsItsLastKnownListUntilItReconnects() {
		form(6, 1, 2, 3);
		this.cluster.world.advance(Duration.ofMinutes(1));
		cutOff(this.cluster.node(0));
		this.cluster.world.advance(Duration.ofMinutes(20));
		assertThat(passing(0)).containsExactly("n1", "n2", "n3");
		assertThat(this.cluster.node(0).services.catalog().service("web").stale()).isTrue();
		assertThat(this.cluster.node(0).services.catalog().instances("web")).allMatch(CatalogInstance::stale);
		this.cluster.world.simulation().network().heal();
		this.cluster.awaitAsserted(
				() -> assertThat(this.cluster.node(0).services.catalog().isStale()).as("isStale").isFalse(), 120);
		assertThat(passing(0)).containsExactly("n1", "n2", "n3");
		assertThat(this.cluster.node(0).services.catalog().instances("web")).noneMatch(CatalogInstance::stale);
	}

	@Test
	void theOthersDoNotForgetTheServicesOfAMemberThatWasCutOff() {
		form(6, 0, 1, 2);
		cutOff(this.cluster.node(0));
		this.cluster.world.advance(Duration.ofMinutes(3));
		assertThat(this.cluster.node(4).passing("web")).containsExactly("n1", "n2");
		assertThat(this.cluster.node(4).services.catalog().instances("web")).hasSize(3);
		this.cluster.world.simulation().network().heal();
		this.cluster.awaitAsserted(() -> assertThat(this.cluster.node(4).passing("web")).hasSize(3), 120);
		assertThat(this.cluster.node(4).happened()).noneMatch((event) -> event.startsWith("ServiceDeregistered"));
	}

	@Test
	void deregistrationsAreAppliedRegardlessOfTheirNumber() {
		form(6, 1, 2, 3, 4);
		for (int i = 1; i <= 4; i++) {
			this.cluster.node(i).services.local().deregisterAll();
		}
		this.cluster.awaitAsserted(() -> assertThat(this.cluster.node(0).services.catalog().services()).isEmpty(), 5);
	}

	@Test
	void leavesAreAppliedRegardlessOfTheirNumber() {
		form(6, 1, 2, 3, 4);
		for (int i = 1; i <= 4; i++) {
			Node node = this.cluster.node(i);
			node.cluster.leave().whenComplete((ok, failure) -> node.cluster.shutdown());
		}
		this.cluster.awaitAsserted(() -> assertThat(this.cluster.node(0).services.catalog().services()).isEmpty(), 30);
	}

	@Test
	void aMemberThatWasPausedDoesNotEmptyItsLists() {
		form(6, 1, 2, 3, 4);
		this.cluster.node(0).member.pause(Duration.ofSeconds(90));
		this.cluster.world.advance(Duration.ofSeconds(90));
		for (int i = 0; i < 600; i++) {
			this.cluster.world.advance(Duration.ofMillis(100));
			assertThat(passing(0)).hasSize(4);
		}
	}

	/** The default holds a service if more than a third of it fails within 30 s. */
	@ParameterizedTest
	@CsvSource({ "3, 2, 30, false, false, 300", "4, 2, 0, false, false, 0", "3, 2, 31, false, false, 0",
			"0, 1, 0, false, false, 0", "9, 1, 0, true, false, 30", "9, 1, 0, false, true, 30",
			"9, 1, 31, true, true, 0" })
	void theReasonDecidesHowLongAServiceIsHeld(int present, int failed, int secondsAgo, boolean alone, boolean stalled,
			int secondsHeld) {
		SelfPreservation rule = new SelfPreservation(CatalogConfig.Preservation.DEFAULT);
		long[] failedAt = new long[failed];
		Arrays.fill(failedAt, nanosAt(-secondsAgo));
		rule.updatePreservationPeriod("web", present, failedAt, alone, stalled, nanosAt(0));
		assertThat(secondOfRelease(rule, present, failedAt)).isEqualTo(secondsHeld);
	}

	@Test
	void additionalFailuresTurnAShortHoldIntoALongOne() {
		SelfPreservation rule = new SelfPreservation(CatalogConfig.Preservation.DEFAULT);
		rule.updatePreservationPeriod("web", 2, new long[] { nanosAt(0) }, false, true, nanosAt(0));
		assertThat(secondOfRelease(rule, 1, new long[] { nanosAt(0), nanosAt(1) })).isEqualTo(300);
	}

	private static int secondOfRelease(SelfPreservation rule, int present, long[] failedAt) {
		int second = 0;
		while (rule.isServicePreserved("web") && second < 1000) {
			rule.updatePreservationPeriod("web", present, failedAt, false, false, nanosAt(++second));
		}
		return second;
	}

	/** The origin of a monotonic clock is arbitrary, so its times may be negative. */
	private static long nanosAt(int second) {
		return Duration.ofSeconds(second - 5000).toNanos();
	}

	private void cutOff(Node node) {
		List<InetSocketAddress> rest = this.cluster.running()
			.stream()
			.filter((other) -> other != node)
			.map((other) -> other.member.address())
			.toList();
		this.cluster.world.simulation().network().partition(List.of(List.of(node.member.address()), rest));
	}

	private List<String> passing(int index) {
		return this.cluster.node(index).passing("web");
	}

	private void form(int count, int... instances) {
		this.cluster.form(count);
		for (int instance : instances) {
			this.cluster.node(instance).register("web", 80);
		}
		this.cluster.awaitAsserted(() -> {
			assertThat(passing(0)).hasSize(instances.length);
			this.cluster.assertAgreement();
		}, 10);
		this.cluster.world.advance(Duration.ofSeconds(40));
	}

}
