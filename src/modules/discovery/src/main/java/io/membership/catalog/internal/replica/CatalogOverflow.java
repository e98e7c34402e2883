package io.membership.catalog.internal.replica;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.membership.catalog.internal.CatalogMetrics.Counter;
import io.membership.channel.StateChannel;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports that instances are missing from the catalog because of a limit, and fetches
 * them again when there is room. Confined to the event loop.
 */
final class CatalogOverflow {

	private static final Logger logger = LoggerFactory.getLogger(CatalogOverflow.class);

	private static final long REFILL_NANOS = Duration.ofSeconds(10).toNanos();

	private static final int MAX_ASKED = 8;

	private final RateLimit warnings = new RateLimit(Duration.ofMinutes(5));

	/** The owners to ask directly, because other members may have had no room either. */
	private final Set<String> wanted = new LinkedHashSet<>();

	private final NodeRuntime runtime;

	private final OwnerRecords records;

	private final Predicate<String> present;

	private final Consumer<Counter> counters;

	private boolean scheduled;

	CatalogOverflow(NodeRuntime runtime, OwnerRecords records, Predicate<String> present, Consumer<Counter> counters) {
		this.runtime = runtime;
		this.records = records;
		this.present = present;
		this.counters = counters;
	}

	/** Counts and logs an update that exceeded a limit. */
	void report(String problem) {
		this.counters.accept(Counter.UPDATES_OVER_LIMIT);
		if (this.warnings.tryAcquire(this.runtime.nanoTime())) {
			logger.warn("Services are missing in this member's catalog: {}. Publish fewer services, or raise that "
					+ "limit on all members", problem);
		}
	}

	/** Schedules a refetch if instances are missing. */
	void watch(@Nullable StateChannel channel) {
		if (channel != null && !this.scheduled && (this.records.omitted() > 0 || !this.wanted.isEmpty())) {
			this.scheduled = true;
			this.runtime.schedule(REFILL_NANOS, () -> refill(channel));
		}
	}

	private void refill(StateChannel channel) {
		this.scheduled = false;
		this.wanted.removeIf((owner) -> {
			OwnerRecord record = this.records.get(owner);
			return record == null || record.isComplete();
		});
		Iterator<String> owners = this.wanted.iterator();
		for (int i = 0; i < MAX_ASKED && owners.hasNext(); i++) {
			channel.exchangeSoon(owners.next());
			owners.remove();
		}
		List<String> reopened = this.records.refill(this.present);
		if (this.wanted.addAll(reopened)) {
			channel.exchangeSoon();
		}
		watch(channel);
	}

}
