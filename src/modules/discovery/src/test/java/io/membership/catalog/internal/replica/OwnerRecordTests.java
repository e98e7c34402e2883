package io.membership.catalog.internal.replica;

import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** How a record treats entries for which there is no room. */
public class OwnerRecordTests {

	private final OwnerUpdate update = update("owner", 1, 5);

	private final OwnerRecord record = new OwnerRecord("owner", 1);

	@Test
	void anOwnerKeepsAsManyServicesAsFitIntoItsBytes() {
		int bytes = 3 * this.update.entries().get(0).encoded().length;
		assertThat(this.record.merge(this.update, bytes)).isTrue();
		assertThat(this.record.merge(this.update, bytes)).isFalse();
		assertThat(this.record.entries()).hasSize(3);
		assertThat(this.record.omittedEntryCount()).isEqualTo(2);
		assertThat(this.record.merge(update("owner", 0, 1), bytes)).isFalse();
	}

	@Test
	void anOmittedEntryIsNotRequestedButAMissedChangeIs() {
		OwnerRecord owner = new OwnerRecord("owner", 1);
		owner.merge(this.update, 1000);
		this.record.merge(this.update, 1000);
		this.record.evictEntry("s1");
		assertThat(owner.updateSince(this.record.version())).isNull();
		assertThat(this.record.updateSince(owner.version())).isNull();
		ServiceEntry entry = new ServiceEntry(ServiceDefinition.of("new", 80), HealthStatus.PASSING);
		owner.put(entry, EntryCodec.encode(entry));
		assertThat(owner.updateSince(this.record.version()).entries()).extracting(StoredEntry::entry)
			.containsExactly(entry);
		this.record.clearOmittedMarks();
		this.record.merge(owner.updateSince(this.record.version()), 1000);
		assertThat(this.record.version()).isEqualTo(owner.version());
	}

	/** Creates the update that announces all services of an owner. */
	public static OwnerUpdate update(String owner, long epoch, int services) {
		OwnerRecord record = new OwnerRecord(owner, epoch);
		for (int i = 0; i < services; i++) {
			ServiceEntry entry = new ServiceEntry(ServiceDefinition.of("s" + i, 80), HealthStatus.PASSING);
			record.put(entry, EntryCodec.encode(entry));
		}
		return record.toFullUpdate();
	}

}
