package io.membership.catalog.internal.replica;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Predicate;

import io.membership.channel.StateChannel;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports that instances are missing from the catalog because of a limit, and fetches
 * them again when there is room. Confined to the event loop.
 */
final class CatalogOverflow {

	private static final Logger logger = LoggerFactory.getLogger(CatalogOverflow.class);

	private static final long REFETCH_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

	private static final int MAX_OWNERS_PER_REFETCH = 8;

	private final RateLimit warningRateLimit = new RateLimit(Duration.ofMinutes(5));

	/** The owners to ask directly, because other members may have had no room either. */
	private final SequencedSet<String> ownersToRefetch = new LinkedHashSet<>();

	private final NodeRuntime runtime;

	private final OwnerRecords records;

	private final Predicate<String> isMemberPresent;

	private boolean refetchScheduled;

	CatalogOverflow(NodeRuntime runtime, OwnerRecords records, Predicate<String> isMemberPresent) {
		this.runtime = runtime;
		this.records = records;
		this.isMemberPresent = isMemberPresent;
	}

	/** Logs an update that exceeded a limit. */
	void reportLimitExceeded(String problem) {
		if (this.warningRateLimit.tryAcquire(this.runtime.nanoTime())) {
			logger.warn("Services are missing in this member's catalog: {}. Publish fewer services, or raise that "
					+ "limit on all members", problem);
		}
	}

	/** Schedules a refetch if instances are missing. */
	void scheduleRefetchIfNeeded(@Nullable StateChannel channel) {
		if (channel != null && !this.refetchScheduled
				&& (this.records.omittedInstanceCount() > 0 || !this.ownersToRefetch.isEmpty())) {
			this.refetchScheduled = true;
			this.runtime.schedule(REFETCH_INTERVAL_NANOS, () -> refetchOmittedInstances(channel));
		}
	}

	private void refetchOmittedInstances(StateChannel channel) {
		this.refetchScheduled = false;
		this.ownersToRefetch.removeIf((owner) -> {
			OwnerRecord record = this.records.get(owner);
			return record == null || record.isComplete();
		});
		for (int i = 0; i < MAX_OWNERS_PER_REFETCH && !this.ownersToRefetch.isEmpty(); i++) {
			channel.exchangeSoon(this.ownersToRefetch.removeFirst());
		}
		List<String> reopened = this.records.markOmittedForRefetch(this.isMemberPresent);
		if (this.ownersToRefetch.addAll(reopened)) {
			channel.exchangeSoon();
		}
		scheduleRefetchIfNeeded(channel);
	}

}
