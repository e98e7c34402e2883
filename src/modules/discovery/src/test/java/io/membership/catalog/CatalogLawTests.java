package io.membership.catalog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.catalog.internal.replica.EntryCodec;
import io.membership.catalog.internal.replica.OwnerRecord;
import io.membership.catalog.internal.replica.OwnerUpdate;
import io.membership.catalog.internal.replica.StoredEntry;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemoryBudget;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What holds for every merge of the catalog, whatever others send. That a member has the
 * last word about its services is in {@link ForgedUpdateTests}.
 */
class CatalogLawTests {

	private static final CatalogConfig.Limits LIMITS = CatalogConfig.Limits.DEFAULT;

	@AutoClose
	private final RecordedLog overflow = new RecordedLog("io.membership.catalog.internal.replica.CatalogOverflow");

	@Property
	void membersWithTheSameUpdatesAgreeAfterComparingTheirRecords(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		List<OwnerUpdate> told = draw.list(12, () -> update(draw, "owner"));
		List<OwnerRecord> records = List.of(new OwnerRecord("owner", -1), new OwnerRecord("owner", -1),
				new OwnerRecord("owner", -1));
		for (OwnerRecord record : records) {
			List<OwnerUpdate> heard = new ArrayList<>(told);
			heard.addAll(draw.list(told.isEmpty() ? 0 : 5, () -> draw.oneOf(told)));
			draw.shuffled(heard).forEach((update) -> merge(record, update));
		}
		for (int round = 0; round < 3; round++) {
			for (OwnerRecord one : records) {
				records.forEach((other) -> compare(one, other));
			}
		}
		assertThat(records).extracting(OwnerRecord::version).containsOnly(records.get(0).version());
		told.forEach((update) -> merge(records.get(0), update));
		boolean conflicting = holdConflictingEntries(records.get(0), records.get(1));
		compare(records.get(0), records.get(1));
		if (conflicting) {
			// A version has one hash for the whole record, so two contents under one
			// number show only when both records are equally complete.
			compare(records.get(0), records.get(1));
		}
		assertThat(records.get(1).version()).isEqualTo(records.get(0).version());
	}

	@Property
	void anOwnerCanCorrectAnyRecordThatAnotherMemberHasOfIt(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		OwnerRecord owner = new OwnerRecord("owner", draw.between(1, 3));
		OwnerRecord replica = new OwnerRecord("owner", -1);
		for (int i = draw.between(0, 6); i > 0; i--) {
			OwnerUpdate change = owner.put(entry(draw), EntryCodec.encode(entry(draw)));
			if (draw.bool()) {
				merge(replica, change);
			}
		}
		for (OwnerUpdate forged : draw.list(5, () -> update(draw, "owner"))) {
			merge(replica, forged);
		}
		for (int round = 0; round < 3; round++) {
			OwnerUpdate believed = replica.updateSince(owner.version());
			if (believed != null && owner.isContradictedBy(believed)) {
				owner.supersedeEpoch(believed.epoch());
			}
			OwnerUpdate said = owner.updateSince(replica.version());
			if (said != null) {
				merge(replica, said);
			}
		}
		assertThat(replica.version()).isEqualTo(owner.version());
	}

	@Property
	void aBadRecordDoesNotAffectTheOthers(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		OwnerRecord good = new OwnerRecord("good", 7);
		good.put(entry(draw), EntryCodec.encode(entry(draw)));
		List<OwnerUpdate> updates = draw.list(8, () -> poisoned(draw));
		updates.add(draw.between(0, updates.size()), good.toFullUpdate());
		List<OwnerUpdate> accepted = OwnerUpdate.decode(OwnerUpdate.encode(updates), LIMITS,
				(refused) -> assertThat(refused.getMessage()).isNotEmpty());
		assertThat(accepted).filteredOn((update) -> update.owner().equals("good") && update.epoch() == 7).isNotEmpty();
	}

	@Test
	@Tag("ci")
	@Verifies("security-bounded-queues")
	void servicesOfOtherMembersTakeNoMoreMemoryThanAllowed() {
		CatalogCluster cluster = new CatalogCluster(4, CatalogConfig.DEFAULT, (settings) -> settings
			.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(4 << 20))));
		cluster.form(4);
		long limit = InternalCluster.of(cluster.node(0).cluster).memory().share(MemoryBudget.Use.SERVICES).limit();
		InternalCluster.of(cluster.node(0).cluster)
			.memory()
			.share(MemoryBudget.Use.SERVICES)
			.adjustUsed(limit - 300_000);
		cluster.node(1).register("small", 80);
		Node rich = cluster.node(2);
		Node reader = cluster.node(0);
		cluster.awaitAsserted(() -> assertThat(reader.passing("small")).hasSize(1), 5);
		for (int i = 0; i < 150; i++) {
			rich.services.local()
				.register(ServiceRegistration
					.of(ServiceDefinition.of("large" + i, 80).withMetadata(Map.of("text", "x".repeat(1000)))));
		}
		cluster.world.advance(Duration.ofMinutes(3));
		assertThat(InternalCluster.of(reader.cluster).memory().share(MemoryBudget.Use.SERVICES).used())
			.isBetween(limit - 10_000, limit);
		assertThat(this.overflow.messages()).anyMatch((line) -> line.startsWith("Services are missing"));
		assertThat(reader.services.catalog().services()).hasSizeBetween(50, 130).contains("small");

		// services that come later have room as long as their owner has few
		cluster.node(3).register("late", 80);
		cluster.awaitAsserted(() -> assertThat(reader.passing("late")).hasSize(1), 2);

		// what is known stays up to date
		cluster.node(1).services.local().setHealth("small", HealthStatus.CRITICAL);
		cluster.awaitAsserted(() -> assertThat(reader.passing("small")).isEmpty(), 2);

		// and what had no room is found when there is some
		for (int i = 0; i < 148; i++) {
			rich.services.local().deregister("large" + i);
		}
		cluster.awaitAsserted(() -> {
			cluster.assertAgreement();
			assertThat(reader.services.catalog().services()).hasSize(4);
		}, 180);
	}

	@Test
	@Tag("ci")
	void aMemberWithMoreServicesThanAllowedIsLoggedAndHarmsNoOther() {
		CatalogCluster cluster = new CatalogCluster(6);
		cluster.form(3);
		Node strict = cluster.startWithoutCatalog("strict");
		ServiceDiscovery services = ServiceDiscovery.create(strict.cluster,
				CatalogConfig.DEFAULT.withLimits(new CatalogConfig.Limits(2, 1000, 2000)));
		services.start();
		strict.member.join(cluster.node(0).member);
		for (int i = 0; i < 3; i++) {
			cluster.node(1).register("many" + i, 80);
		}
		cluster.node(2).register("web", 80);
		cluster.awaitAsserted(() -> assertThat(services.catalog().passing("web")).hasSize(1), 60);
		cluster.awaitAsserted(
				() -> assertThat(this.overflow.messages()).anyMatch((line) -> line.startsWith("Services are missing")),
				60);
		cluster.node(1).services.local().deregister("many0");
		cluster.awaitAsserted(() -> assertThat(services.catalog().services()).hasSize(3), 60);
	}

	@Test
	@Tag("ci")
	void aHostileMemberCannotFillTheCatalogWithUpdatesAboutUnknownMembers() {
		CatalogCluster cluster = new CatalogCluster(5);
		cluster.form(2);
		cluster.world.advance(Duration.ofSeconds(10));
		Node reader = cluster.node(0);
		MemoryBudget.Share memory = InternalCluster.of(reader.cluster).memory().share(MemoryBudget.Use.SERVICES);
		long before = memory.used();
		InternalCluster.of(reader.cluster).runtime().execute(() -> {
			for (int i = 0; i < 5000; i++) {
				OwnerRecord stranger = new OwnerRecord("stranger" + i, 1);
				for (int service = 0; service < 30; service++) {
					ServiceEntry entry = new ServiceEntry(ServiceDefinition.of("s" + service, 80),
							HealthStatus.PASSING);
					stranger.put(entry, EntryCodec.encode(entry));
				}
				reader.services.components().replica().merge(OwnerUpdate.encode(List.of(stranger.toFullUpdate())));
			}
		});
		cluster.world.advance(Duration.ofSeconds(5));
		assertThat(memory.used()).isEqualTo(before);
		cluster.node(1).register("real", 80);
		cluster.awaitAsserted(() -> assertThat(reader.passing("real")).hasSize(1), 5);
	}

	private static boolean holdConflictingEntries(OwnerRecord one, OwnerRecord other) {
		List<StoredEntry> others = other.toFullUpdate().entries();
		return one.toFullUpdate()
			.entries()
			.stream()
			.anyMatch((entry) -> others.stream()
				.anyMatch((same) -> same.sequenceNumber() == entry.sequenceNumber()
						&& !Arrays.equals(same.encoded(), entry.encoded())));
	}

	private static void compare(OwnerRecord one, OwnerRecord other) {
		OwnerUpdate missing = one.updateSince(other.version());
		OwnerUpdate back = other.updateSince(one.version());
		if (missing != null) {
			merge(other, missing);
		}
		if (back != null) {
			merge(one, back);
		}
	}

	private static void merge(OwnerRecord record, OwnerUpdate update) {
		OwnerUpdate.decode(OwnerUpdate.encode(List.of(update)), LIMITS, (refused) -> {
			throw new AssertionError(refused);
		}).forEach((decoded) -> record.merge(decoded, LIMITS.memberBytes()));
	}

	/** Well-formed, but not necessarily what an owner would publish. */
	private static OwnerUpdate update(Draw draw, String owner) {
		long sequence = draw.between(1, 6);
		long[] manifest = LongStream.rangeClosed(1, sequence).filter((number) -> draw.bool()).toArray();
		List<StoredEntry> entries = new ArrayList<>();
		for (long number : manifest) {
			if (draw.bool()) {
				ServiceEntry entry = entry(draw);
				entries.add(new StoredEntry(number, EntryCodec.encode(entry), entry));
			}
		}
		return new OwnerUpdate(owner, draw.between(1, 3), sequence, manifest, entries);
	}

	private static OwnerUpdate poisoned(Draw draw) {
		List<StoredEntry> entries = draw.list(3, () -> new StoredEntry(draw.u64(), draw.bytes(200),
				new ServiceEntry(ServiceDefinition.of("a", 1), HealthStatus.PASSING)));
		long[] manifest = draw.list(4, draw::u64).stream().mapToLong(Long::longValue).toArray();
		String owner = (draw.between(0, 9) == 9) ? "x".repeat(5000) : draw.text(50);
		return new OwnerUpdate(owner, draw.u64(), draw.u64(), manifest, entries);
	}

	private static ServiceEntry entry(Draw draw) {
		return new ServiceEntry(ServiceDefinition.of("s" + draw.between(0, 2), draw.between(0, 3)),
				draw.oneOf(List.of(HealthStatus.values())));
	}

}
