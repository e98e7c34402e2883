package io.membership.catalog.internal.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.testing.Allocations;
import io.membership.testing.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any bytes as what another member tells of services. */
@Tag("ci")
class CatalogFuzzTests {

	private static final ServiceEntry ENTRY = new ServiceEntry(
			new ServiceDefinition("web-1", "web", "10.0.0.1", 80, List.of("blue", "v2"), Map.of("zone", "a")),
			HealthStatus.WARNING);

	static Stream<byte[]> entries() {
		return Stream.of(EntryCodec.encode(ENTRY),
				EntryCodec.encode(new ServiceEntry(ServiceDefinition.of("a", 1), HealthStatus.PASSING)));
	}

	static Stream<byte[]> updates() {
		return Stream.of(OwnerUpdate.encode(List.of(owner("one").toFullUpdate(), owner("other").toFullUpdate())),
				OwnerUpdate.encode(List.of()));
	}

	static Stream<byte[]> digests() {
		return Stream.of(CatalogDigest.encode(List.of(owner("one"), owner("other"))));
	}

	private static OwnerRecord owner(String name) {
		OwnerRecord owner = new OwnerRecord(name, 5);
		owner.put(ENTRY, EntryCodec.encode(ENTRY));
		return owner;
	}

	@MethodSource("entries")
	@Property
	void entry(byte[] bytes) {
		assertCheap(bytes, () -> {
			ServiceEntry entry = EntryCodec.decode(bytes);
			assertThat(EntryCodec.decode(EntryCodec.encode(entry))).isEqualTo(entry);
		});
	}

	@MethodSource("updates")
	@Property
	void update(byte[] bytes) {
		assertCheap(bytes, () -> {
			List<WireException> refused = new ArrayList<>();
			List<OwnerUpdate> updates = OwnerUpdate.decode(bytes, CatalogConfig.Limits.DEFAULT, refused::add);
			assertThat(refused).noneMatch((each) -> each.getMessage().chars().anyMatch(Character::isISOControl));
			OwnerRecord record = new OwnerRecord("one", -1);
			updates.forEach((update) -> record.merge(update, 10_000));
		});
	}

	@MethodSource("digests")
	@Property
	void digest(byte[] bytes) {
		assertCheap(bytes, () -> CatalogDigest.decode(bytes));
	}

	private static void assertCheap(byte[] bytes, Allocations.Action decoding) {
		assertThat(Allocations.of(() -> {
			try {
				decoding.run();
			}
			catch (WireException ex) {
				assertThat(ex.getMessage()).isEqualTo(SafeText.of(ex.getMessage()));
			}
		})).isLessThan(256L * bytes.length + 256 * 1024);
	}

}
