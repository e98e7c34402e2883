package io.membership.catalog.internal.replica;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.internal.spi.WireException;
import io.membership.testing.GoldenVectors;
import io.membership.testing.Property;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The bytes of the catalog, and what becomes of updates in any order. */
class CatalogCodecTests {

	private static final CatalogConfig.Limits LIMITS = CatalogConfig.Limits.DEFAULT;

	@Test
	void aChangeMatchesItsGoldenVector() throws WireException {
		byte[] vector = GoldenVectors.bytes("catalog", "change");
		OwnerUpdate update = decode(vector).get(0);
		assertThat(update).extracting(OwnerUpdate::owner, OwnerUpdate::epoch, OwnerUpdate::sequence)
			.containsExactly("a", 77L, 5L);
		assertThat(update.manifest()).containsExactly(2, 5);
		ServiceEntry entry = update.entries().get(0).entry();
		assertThat(entry.health()).isEqualTo(HealthStatus.WARNING);
		assertThat(entry.service())
			.extracting(ServiceDefinition::id, ServiceDefinition::name, ServiceDefinition::address,
					ServiceDefinition::port)
			.containsExactly("web-1", "web", "10.0.0.1", 8080);
		assertThat(entry.service().tags()).containsExactly("blue");
		assertThat(entry.service().metadata()).containsEntry("zone", "a");
		assertThat(OwnerUpdate.encode(List.of(update))).isEqualTo(vector).endsWith(EntryCodec.encode(entry));
	}

	@Test
	void anUpdateIsReadAsItWasWritten() throws WireException {
		OwnerRecord record = new OwnerRecord("ownér", 77);
		put(record, "a", 1);
		put(record, "b", 2);
		put(record, "a", 3);
		OwnerUpdate read = decode(OwnerUpdate.encode(List.of(record.toFullUpdate()))).get(0);
		assertThat(read.owner()).isEqualTo("ownér");
		assertThat(read.epoch()).isEqualTo(77);
		assertThat(read.sequence()).isEqualTo(3);
		assertThat(read.manifest()).containsExactly(2, 3);
		assertThat(read.entries()).hasSameSizeAs(read.manifest());
		assertThat(read.entries()).extracting((stored) -> stored.entry().service().port()).containsExactly(2, 3);
	}

	@Test
	void aHealthStatusFromALaterVersionIsTreatedAsCritical() throws WireException {
		byte[] encoded = EntryCodec.encode(new ServiceEntry(ServiceDefinition.of("a", 1), HealthStatus.PASSING));
		encoded[1 + 1 + 1 + 1 + 1 + 1] = 9;
		assertThat(EntryCodec.decode(encoded).health()).isEqualTo(HealthStatus.CRITICAL);
	}

	@Test
	void dataOverALimitIsRejected() {
		OwnerRecord record = new OwnerRecord("owner", 1);
		for (int i = 0; i < 3; i++) {
			put(record, "s" + i, i);
		}
		byte[] encoded = OwnerUpdate.encode(List.of(record.toFullUpdate()));
		for (CatalogConfig.Limits limits : List.of(new CatalogConfig.Limits(2, 1000, 1000),
				new CatalogConfig.Limits(9, 5, 1000), new CatalogConfig.Limits(9, 20, 20))) {
			List<WireException> refused = new ArrayList<>();
			assertThat(OwnerUpdate.decode(encoded, limits, refused::add)).isEmpty();
			assertThat(refused).singleElement().asString().contains("limit");
		}
	}

	@Test
	void aRejectedUpdateDoesNotAffectTheOthers() {
		OwnerRecord good = new OwnerRecord("good", 1);
		put(good, "a", 1);
		OwnerRecord large = new OwnerRecord("large", 1);
		for (int i = 0; i < 3; i++) {
			put(large, "s" + i, i);
		}
		OwnerUpdate nameless = new OwnerUpdate("", 1, 0, new long[0], List.of());
		OwnerUpdate disordered = new OwnerUpdate("disordered", 1, 5, new long[] { 3, 3 }, List.of());
		OwnerUpdate odd = new OwnerUpdate("odd", 1, 1, new long[] { 1 },
				List.of(new StoredEntry(1, new byte[] { 9 }, good.find("a"))));
		List<WireException> refused = new ArrayList<>();
		List<OwnerUpdate> updates = OwnerUpdate.decode(
				OwnerUpdate.encode(List.of(nameless, large.toFullUpdate(), disordered, odd, good.toFullUpdate())),
				new CatalogConfig.Limits(2, 1000, 1000), refused::add);
		assertThat(updates).extracting(OwnerUpdate::owner).containsExactly("good");
		assertThat(refused).hasSize(4);
	}

	@Property(tries = 300)
	void reorderedAndDuplicateUpdatesConvergeOnTheOwnersState(FuzzedDataProvider data) throws WireException {
		Random random = new Random(data.consumeLong());
		List<OwnerUpdate> told = new ArrayList<>();
		OwnerRecord owner = new OwnerRecord("owner", 5);
		for (int i = 0; i < 30; i++) {
			String id = "s" + random.nextInt(5);
			if (random.nextInt(3) == 0 && owner.find(id) != null) {
				told.add(owner.remove(id));
			}
			else {
				told.add(put(owner, id, i));
			}
			if (random.nextInt(10) == 0) {
				owner.supersedeEpoch(owner.epoch());
				told.add(owner.toFullUpdate());
			}
			if (random.nextInt(4) == 0) {
				told.add(owner.toFullUpdate());
			}
		}
		List<OwnerUpdate> arriving = new ArrayList<>(told);
		arriving.addAll(told.subList(0, random.nextInt(told.size())));
		Collections.shuffle(arriving, random);
		OwnerRecord reader = new OwnerRecord("owner", -1);
		for (OwnerUpdate update : arriving) {
			if (random.nextInt(3) > 0) {
				merge(reader, update);
				assertThat(reader.isComplete() && reader.sequence() == owner.sequence()
						&& reader.epoch() == owner.epoch() && !holds(reader).equals(holds(owner)))
					.as("claims to be complete and is not")
					.isFalse();
			}
		}
		OwnerUpdate missing = owner.updateSince(reader.version());
		if (missing != null) {
			merge(reader, missing);
		}
		assertThat(holds(reader)).isEqualTo(holds(owner));
		assertThat(reader.version()).isEqualTo(owner.version());
		assertThat(owner.updateSince(reader.version())).isNull();
		assertThat(reader.updateSince(owner.version())).isNull();
	}

	private static void merge(OwnerRecord record, OwnerUpdate update) throws WireException {
		record.merge(decode(OwnerUpdate.encode(List.of(update))).get(0), LIMITS.memberBytes());
	}

	private static List<OwnerUpdate> decode(byte[] bytes) {
		return OwnerUpdate.decode(bytes, LIMITS, (refused) -> {
			throw new AssertionError(refused);
		});
	}

	private static OwnerUpdate put(OwnerRecord record, String id, int port) {
		ServiceEntry entry = new ServiceEntry(ServiceDefinition.of(id, port), HealthStatus.PASSING);
		return record.put(entry, EntryCodec.encode(entry));
	}

	private static Map<Long, ServiceEntry> holds(OwnerRecord record) {
		Map<Long, ServiceEntry> held = new TreeMap<>();
		record.entries().forEach((stored) -> held.put(stored.sequenceNumber(), stored.entry()));
		return held;
	}

}
