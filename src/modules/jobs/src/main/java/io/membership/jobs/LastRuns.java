package io.membership.jobs;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * The latest time at which any member has run each task, in epoch milliseconds, by the
 * hash of the task's name. Outlives the member that ran it. When full, drops the task
 * that ran least recently. Thread-safe.
 */
final class LastRuns {

	static final int CAPACITY = 10_000;

	private final Map<Long, Long> times = new ConcurrentHashMap<>();

	private final Map<Long, Long> unsent = new ConcurrentHashMap<>();

	/** Records a run of this member. */
	void record(long task, long time) {
		merge(task, time);
		this.unsent.merge(task, time, Math::max);
	}

	void merge(long task, long time) {
		this.times.merge(task, time, Math::max);
		while (this.times.size() > CAPACITY) {
			Long dropped = Collections.min(this.times.entrySet(), Map.Entry.comparingByValue()).getKey();
			this.times.remove(dropped);
			this.unsent.remove(dropped);
		}
	}

	@Nullable Long get(long task) {
		return this.times.get(task);
	}

	Map<Long, Long> all() {
		return new TreeMap<>(this.times);
	}

	Map<Long, Long> takeUnsent() {
		Map<Long, Long> taken = new TreeMap<>(this.unsent);
		taken.forEach(this.unsent::remove);
		return taken;
	}

}
