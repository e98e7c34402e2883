package io.membership.catalog.internal.replica;

import java.util.ArrayList;
import java.util.List;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.CatalogMetrics;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.runtime.MemoryBudget;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** How the services of all members share the memory for them. */
public class OwnerRecordsTests {

	private final MemoryBudget.Share memory = new MemoryBudget(100_000).share(MemoryBudget.Use.SERVICES);

	private final List<CatalogMetrics.Counter> counted = new ArrayList<>();

	private final OwnerRecords records = newRecords();

	private final List<String> shrunk = new ArrayList<>();

	@Test
	void theLargestOwnerMakesRoomForASmallOne() {
		merge("tiny", 1);
		int kept = merge("large", 30).entries().size();
		assertThat(this.counted).containsExactly(CatalogMetrics.Counter.UPDATES_OVER_LIMIT);
		assertThat(merge("small", 2).isComplete()).isTrue();
		assertThat(this.shrunk).containsExactly("large");
		assertThat(this.records.get("large").entries()).hasSizeBetween(kept - 3, kept - 1);
		assertThat(this.counted).containsExactly(CatalogMetrics.Counter.UPDATES_OVER_LIMIT);
		assertThat(this.memory.used()).isEqualTo(this.records.all().stream().mapToLong(OwnerRecord::memory).sum());
	}

	@Test
	void anOwnerGetsNoRoomAtTheCostOfASmallerOne() {
		merge("first", 7);
		assertThat(merge("second", 8).isComplete()).isFalse();
		assertThat(this.records.get("first").isComplete()).isTrue();
	}

	@Test
	void recordsOfFailedAndRestartedOwnersMakeRoomForPresentOnes() {
		merge("restarted", 3);
		this.records.suspend("restarted", 1);
		for (int i = 0; i < 3; i++) {
			merge("failed" + i, 3);
		}
		assertThat(merge("present", 12).isComplete()).isTrue();
		assertThat(this.shrunk).startsWith("restarted", "failed0");
		assertThat(this.memory.used()).isEqualTo(this.records.all().stream().mapToLong(OwnerRecord::memory).sum());
	}

	@Test
	void theServicesOfThisMemberNeverMakeRoom() {
		merge("self", 30);
		assertThat(merge("small", 2).isComplete()).isFalse();
		assertThat(this.shrunk).isEmpty();
	}

	@Test
	void allMemoryIsReturnedWhenTheOwnersAreGone() {
		long first = merge("first", 2).memory();
		merge("second", 2);
		this.records.suspend("second", 1);
		OwnerRecords next = newRecords();
		next.takeOver(this.records);
		assertThat(this.memory.used()).isEqualTo(first);
		next.put(new OwnerRecord("first", 2));
		next.remove("first");
		assertThat(this.memory.used()).isZero();
	}

	@Test
	void anOwnerKeepsAsManyServicesAsFitIntoItsBytes() {
		OwnerUpdate update = update("owner", 1, 5);
		int bytes = 3 * update.entries().get(0).encoded().length;
		OwnerRecord record = new OwnerRecord("owner", 1);
		assertThat(record.merge(update, bytes, Long.MAX_VALUE)).isTrue();
		assertThat(record.merge(update, bytes, Long.MAX_VALUE)).isFalse();
		assertThat(record.isFull()).isTrue();
		assertThat(record.version().complete()).isEqualTo(3);
		assertThat(record.merge(update("owner", 0, 1), bytes, Long.MAX_VALUE)).isFalse();
	}

	/** Creates the update that announces all services of an owner. */
	public static OwnerUpdate update(String owner, long epoch, int services) {
		OwnerRecord record = new OwnerRecord(owner, epoch);
		for (int i = 0; i < services; i++) {
			ServiceEntry entry = new ServiceEntry(ServiceDefinition.of("s" + i, 80), HealthStatus.PASSING);
			record.put(entry, EntryCodec.encode(entry));
		}
		return record.whole();
	}

	private OwnerRecord merge(String owner, int services) {
		return this.records.merge(update(owner, 1, services), (name) -> name.startsWith("failed"), this.shrunk::add);
	}

	private OwnerRecords newRecords() {
		return new OwnerRecords("self", CatalogConfig.Limits.DEFAULT, this.memory, this.counted::add, () -> 0);
	}

}
