package io.membership.catalog;

import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.replica.CatalogReplica;
import io.membership.channel.ChannelMetrics;
import io.membership.channel.ReplicatedState;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.spi.MemoryBudget;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The traffic of a large catalog, and what a member keeps when it has no room for all.
 */
class LargeCatalogTests {

	private static final List<String> TEN = IntStream.range(0, 10).mapToObj((i) -> "service" + i).toList();

	@AutoClose
	private final RecordedLog overflow = new RecordedLog("io.membership.catalog.internal.replica.CatalogOverflow");

	private final CatalogCluster cluster = new CatalogCluster(21);

	private final Node seed;

	private final Node reader;

	LargeCatalogTests() {
		this.cluster.form(2);
		this.seed = this.cluster.node(0);
		this.reader = this.cluster.node(1);
		this.cluster.world.advance(Duration.ofSeconds(10));
	}

	@Test
	void aChangeSendsOnlyTheServiceThatHasChanged() {
		this.seed.register("service0", 80);
		long alone = bytesOfHealthChange(HealthStatus.WARNING);
		TEN.subList(1, 10).forEach((name) -> this.seed.register(name, 80));
		// one byte for each other service, in the manifest
		assertThat(bytesOfHealthChange(HealthStatus.CRITICAL)).isEqualTo(alone + 9);
	}

	private long bytesOfHealthChange(HealthStatus health) {
		this.cluster.world.advance(Duration.ofSeconds(5));
		long before = received();
		this.seed.services.local().setHealth("service0", health);
		this.cluster.awaitAsserted(() -> assertThat(this.reader.services.catalog().count(health)).isEqualTo(1), 1);
		return received() - before;
	}

	@Test
	@Tag("ci")
	void aCatalogOfSeveralPagesIsFetchedOnceAndNotSentAgain() {
		long bytes = fill(0, 1500, (index) -> TEN);
		assertThat(bytes).isGreaterThan(ReplicatedState.PAGE_BYTES);
		onLoop(this.reader, (replica) -> this.reader.services.components().channel().exchangeSoon());
		// the second page follows immediately, not as a follow-up
		this.cluster.awaitAsserted(() -> assertThat(instances()).isPositive(), 2);
		this.cluster.world.advance(Duration.ofMillis(300));
		assertThat(instances()).isEqualTo(15_000);
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(received()).isLessThan(bytes * 11 / 10);
		assertThat(this.reader.services.components().channel().metrics().bytesSent()).isLessThan(bytes / 20);
	}

	@Test
	void aDifferenceIsMergedInSmallParts() {
		fill(0, 100, (index) -> TEN);
		CatalogReplica source = this.seed.services.components().replica();
		List<byte[]> parts = source.split(source.snapshot());
		assertThat(parts).hasSizeGreaterThan(5).allMatch((part) -> part.length < 40_000);
		onLoop(this.reader, (replica) -> parts.forEach(replica::merge));
		assertThat(instances()).isEqualTo(1000);
		assertThat(source.split(new byte[100_000])).isNotEmpty();
	}

	@Test
	@Verifies("discovery-full-catalog")
	void everyServiceKeepsItsShareOfACatalogThatIsTenTimesTooLarge() {
		leaveRoom(400_000);
		fill(0, 200, (index) -> TEN);
		fill(200, 250, (index) -> List.of("rare" + index));
		this.cluster.world.advance(Duration.ofMinutes(2));
		ServiceCatalog catalog = this.reader.services.catalog();
		assertThat(catalog.services()).hasSize(60);
		IntSummaryStatistics sizes = TEN.stream()
			.mapToInt((name) -> catalog.instances(name).size())
			.summaryStatistics();
		assertThat(sizes.getMin()).isGreaterThan(1).isGreaterThanOrEqualTo(sizes.getMax() - 2);
		assertThat(omitted()).isEqualTo(2050 - instances()).isGreaterThan(1800);
		assertThat(this.overflow.messages()).anyMatch((line) -> line.startsWith("Services are missing"));
		assertThat(memory().used()).isBetween(memory().limit() - 5000, memory().limit());
	}

	@Test
	void omittedInstancesAreNotFetchedAgainUntilThereIsRoom() {
		long taken = leaveRoom(200_000);
		long bytes = fill(0, 100, (index) -> TEN);
		this.cluster.world.advance(Duration.ofMinutes(2));
		long held = instances();
		List<String> warnings = this.overflow.messages();
		long before = received();
		this.cluster.world.advance(Duration.ofMinutes(5));
		// An applied update would add instances, or exceed the limit again.
		assertThat((long) instances()).isEqualTo(held);
		assertThat(this.overflow.messages()).isEqualTo(warnings);
		assertThat(received() - before).as("some twenty digests").isLessThan(bytes * 2 / 3);
		memory().adjustUsed(-taken);
		this.cluster.awaitAsserted(() -> {
			assertThat(instances()).isEqualTo(1000);
			assertThat(omitted()).isZero();
		}, 15);
	}

	@Test
	void aServiceWhoseKeptInstancesAreGoneGetsOthersInstead() {
		leaveRoom(200_000);
		fill(0, 100, (index) -> TEN);
		fill(100, 150, (index) -> List.of("stock"));
		this.cluster.world.advance(Duration.ofMinutes(2));
		List<String> kept = this.reader.passing("stock");
		IntStream.range(100, 150)
			.filter((index) -> kept.contains(SyntheticMembers.name(index)))
			.forEach((index) -> announce(index, index + 1, MemberStatus.FAILED));
		assertThat(this.reader.passing("stock")).isEmpty();
		this.cluster.awaitAsserted(
				() -> assertThat(this.reader.passing("stock")).hasSizeGreaterThanOrEqualTo(kept.size() - 1), 15);
	}

	@Test
	void instancesOfFailedMembersAreEvictedFirst() {
		leaveRoom(220_000);
		fill(0, 10, (index) -> TEN);
		this.cluster.awaitAsserted(() -> assertThat(instances()).isEqualTo(100), 60);
		announce(0, 10, MemberStatus.FAILED);
		fill(10, 20, (index) -> TEN);
		this.cluster.awaitAsserted(() -> assertThat(instances()).isEqualTo(100), 60);
		assertThat(this.reader.services.catalog().count(HealthStatus.CRITICAL)).isLessThan(30);
		assertThat(omitted()).isZero();
	}

	@Test
	void theServicesOfThisMemberAreNeverEvicted() {
		leaveRoom(20_000);
		for (int i = 0; i < 10; i++) {
			this.reader.services.local()
				.register(ServiceRegistration.of(ServiceDefinition.of("own", i).withId("o" + i)));
		}
		fill(0, 10, (index) -> List.of("own", "other"));
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(this.reader.passing("own")).hasSize(10).containsOnly("n1");
		assertThat(this.reader.passing("other")).isNotEmpty();
	}

	@Test
	void allMemoryIsReturnedWhenTheOwnersHaveLeft() {
		leaveRoom(100_000);
		long before = memory().used();
		fill(0, 20, (index) -> TEN);
		this.cluster.awaitAsserted(() -> assertThat(omitted()).isPositive(), 60);
		announce(0, 20, MemberStatus.LEFT);
		assertThat(memory().used()).isEqualTo(before);
		assertThat(omitted()).isZero();
	}

	/** Gives the seed the services of some members; returns their encoded size. */
	private long fill(int from, int to, IntFunction<List<String>> services) {
		announce(from, to, MemberStatus.ALIVE);
		List<byte[]> records = IntStream.range(from, to)
			.mapToObj((index) -> SyntheticMembers.services(index, services.apply(index)))
			.toList();
		onLoop(this.seed, (replica) -> records.forEach(replica::merge));
		return records.stream().mapToLong((record) -> record.length).sum();
	}

	private void announce(int from, int to, MemberStatus status) {
		ClusterMember real = this.seed.member.view("n0").orElseThrow();
		for (Node node : this.cluster.nodes) {
			onLoop(node, (replica) -> IntStream.range(from, to)
				.forEach((index) -> replica
					.memberChanged(SyntheticMembers.member(index, status, MemberDetails.of(real).versions()), true)));
		}
	}

	private long leaveRoom(long bytes) {
		long taken = memory().limit() - memory().used() - bytes;
		memory().adjustUsed(taken);
		return taken;
	}

	private MemoryBudget.Share memory() {
		return InternalCluster.of(this.reader.cluster).memory().share(MemoryBudget.Use.SERVICES);
	}

	private int instances() {
		return this.reader.services.catalog().count(HealthStatus.PASSING);
	}

	private int omitted() {
		return this.reader.services.metrics().omittedInstanceCount();
	}

	private long received() {
		return this.reader.services.components().channel().metrics().count(ChannelMetrics.Counter.BYTES_RECEIVED);
	}

	private void onLoop(Node node, Consumer<CatalogReplica> work) {
		InternalCluster.of(node.cluster).runtime().execute(() -> work.accept(node.services.components().replica()));
		this.cluster.world.advance(Duration.ofMillis(1));
	}

}
