package io.membership.catalog;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.replica.CatalogReplica;
import io.membership.catalog.internal.replica.EntryCodec;
import io.membership.catalog.internal.replica.OwnerRecordTests;
import io.membership.catalog.internal.replica.OwnerUpdate;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.LinkConditions;
import io.membership.testing.RecordedLog;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Which updates a replica takes, and when it shares its own services. */
class CatalogReplicaTests {

	private final CatalogCluster cluster = new CatalogCluster(3,
			CatalogConfig.DEFAULT.withExchangeInterval(Duration.ofHours(9)));

	private final Node reader;

	private final Node owner;

	CatalogReplicaTests() {
		this.cluster.form(2);
		this.reader = this.cluster.node(0);
		this.owner = this.cluster.node(1);
		this.cluster.world.advance(Duration.ofSeconds(10));
	}

	@Test
	void aServiceWithoutAnAddressUsesItsMembersAddress() {
		this.owner.register("web", 80);
		this.owner.services.local()
			.register(ServiceRegistration.of(ServiceDefinition.of("db", 1).withAddress("db.example")));
		this.cluster.world.advance(Duration.ofSeconds(1));
		ServiceCatalog catalog = this.reader.services.catalog();
		assertThat(catalog.instances("web").get(0).service().address()).isEqualTo("10.0.0.2");
		assertThat(catalog.instances("db").get(0).service().address()).isEqualTo("db.example");
	}

	@Test
	void anOwnerKeepsItsEpochWhileNoPeerHoldsAConflictingRecord() {
		long epoch = epochOf(this.owner);
		this.owner.register("web", 80);
		this.owner.register("db", 1);
		this.cluster.world.advance(Duration.ofSeconds(1));
		assertThat(knownEpoch(this.reader, "n1")).isEqualTo(epoch);
	}

	@Test
	void anUpdateFromAnEarlierRunIsRejected() {
		try (RecordedLog log = new RecordedLog(CatalogReplica.class.getName())) {
			merge(OwnerRecordTests.update("n1", epochOf(this.owner) / 2, 1));
			assertThat(log.messages()).containsExactly("Ignoring services from a past run of member n1");
		}
		assertThat(this.reader.holds()).isEmpty();
	}

	@Test
	void malformedUpdatesAndDigestsAreCounted() {
		merge(OwnerRecordTests.update("n1", Long.MAX_VALUE, 1));
		merge(OwnerRecordTests.update("", 1, 1));
		onLoop(this.reader, (replica) -> replica.merge(new byte[] { 9 }));
		onLoop(this.reader, (replica) -> replica.difference(new byte[] { 9 }));
		assertThat(
				InternalCluster.of(this.reader.cluster).memberlist().metrics().drops(GossipDrop.CATALOG_UPDATE_INVALID))
			.isEqualTo(4);
	}

	@Test
	void aMemberSupersedesAForgedUpdateOfItsServicesImmediately() {
		long forged = epochOf(this.reader) + 5;
		merge(OwnerRecordTests.update("n0", forged, 1));
		assertThat(knownEpoch(this.owner, "n0")).isGreaterThan(forged);
	}

	@Test
	void aMemberThatMissesAChangeAsksTheOwnerAfterTheNextOne() {
		onLoop(this.owner, (replica) -> {
			ServiceEntry entry = new ServiceEntry(ServiceDefinition.of("missed", 80), HealthStatus.PASSING);
			replica.localRecord().put(entry, EntryCodec.encode(entry));
		});
		merge(new OwnerUpdate("n1", epochOf(this.owner), 1, new long[] { 1 }, List.of()));
		this.cluster.awaitAsserted(() -> assertThat(this.reader.holds()).containsKey("n1/missed"), 5);
	}

	@Test
	void anOwnerChecksThatItsChangeHasArrived() {
		this.cluster.world.simulation().network().conditions(LinkConditions.GOOD.withPacketsBlocked());
		this.owner.register("web", 80);
		this.cluster.awaitAsserted(() -> assertThat(this.reader.holds()).containsKey("n1/web"), 6);
	}

	@Test
	void theSnapshotHasTheServicesOfPresentMembersOnly() {
		this.owner.register("web", 80);
		this.cluster.world.advance(Duration.ofSeconds(1));
		assertThat(ownersInSnapshot()).containsExactly("n0", "n1");
		this.owner.member.crash();
		this.cluster.world.advance(Duration.ofSeconds(10));
		assertThat(ownersInSnapshot()).containsExactly("n0");
	}

	@Test
	void onlyAMemberThatHasLostAllOthersHoldsASingleFailedInstance() {
		Node third = this.cluster.start("n2");
		third.member.join(this.reader.member);
		third.register("db", 1);
		this.owner.register("web", 80);
		this.cluster.world.advance(Duration.ofSeconds(5));
		third.freeze();
		this.cluster.awaitAsserted(() -> assertThat(this.reader.passing("db")).isEmpty(), 60);
		assertThat(this.reader.services.catalog().service("db").stale()).isFalse();
		this.owner.freeze();
		this.cluster.awaitAsserted(
				() -> assertThat(this.reader.services.catalog().instances("web").get(0).isPassing()).as("isPassing")
					.isFalse(),
				120);
		assertThat(this.reader.services.catalog().service("web").stale()).isTrue();
		assertThat(this.reader.passing("web")).containsExactly("n1");
	}

	private List<String> ownersInSnapshot() {
		byte[] snapshot = this.reader.services.components().replica().snapshot();
		return OwnerUpdate.decode(snapshot, CatalogConfig.Limits.DEFAULT, Assertions::fail)
			.stream()
			.map(OwnerUpdate::owner)
			.toList();
	}

	private static long epochOf(Node node) {
		return node.services.components().replica().localRecord().epoch();
	}

	private static long knownEpoch(Node node, String owner) {
		byte[] snapshot = node.services.components().replica().snapshot();
		return OwnerUpdate.decode(snapshot, CatalogConfig.DEFAULT.limits(), Assertions::fail)
			.stream()
			.filter((update) -> update.owner().equals(owner))
			.findFirst()
			.orElseThrow()
			.epoch();
	}

	private void merge(OwnerUpdate update) {
		onLoop(this.reader, (replica) -> replica.merge(OwnerUpdate.encode(List.of(update))));
	}

	private void onLoop(Node node, Consumer<CatalogReplica> work) {
		InternalCluster.of(node.cluster).runtime().execute(() -> work.accept(node.services.components().replica()));
		this.cluster.world.advance(Duration.ofMillis(50));
	}

}
