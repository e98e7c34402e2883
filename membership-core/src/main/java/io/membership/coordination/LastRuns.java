package io.membership.coordination;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * The latest time at which any member has run each task, in epoch milliseconds, by the
 * hash of the task's name. Outlives the member that ran it. When full, drops the task that
 * ran least recently. Thread-safe.
 */
final class LastRuns {

	static final int CAPACITY = 10_000;

	private final SortedMap<Long, Long> times = new TreeMap<>();

	private final Map<Long, Long> unsent = new HashMap<>();

	/** Records a run of this member. */
	synchronized void record(long task, long time) {
		merge(task, time);
		this.unsent.merge(task, time, Math::max);
	}

	synchronized void merge(long task, long time) {
		this.times.merge(task, time, Math::max);
		if (this.times.size() > CAPACITY) {
			Long dropped = Collections.min(this.times.entrySet(), Map.Entry.comparingByValue()).getKey();
			this.times.remove(dropped);
			this.unsent.remove(dropped);
		}
	}

	synchronized @Nullable Long get(long task) {
		return this.times.get(task);
	}

	synchronized Map<Long, Long> all() {
		return new TreeMap<>(this.times);
	}

	synchronized Map<Long, Long> takeUnsent() {
		Map<Long, Long> taken = new TreeMap<>(this.unsent);
		this.unsent.clear();
		return taken;
	}

}
