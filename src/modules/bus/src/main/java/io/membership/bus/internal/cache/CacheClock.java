package io.membership.bus.internal.cache;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * The logical clock of a member's caches, and its time at the start of each thread's
 * units of work: transactions, and requests under open-in-view. A load can return data
 * that is as old as its unit, so its value is suspect if the key has changed since the
 * unit began. Suspect values stay cached until the unit ends, or a long batch would miss
 * on every call after one eviction. Thread-safe.
 */
public final class CacheClock implements AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(CacheClock.class);

	/** A unit with more suspect keys clears their caches instead. */
	private static final int MAX_SUSPECTS = 10_000;

	private final AtomicLong time = new AtomicLong();

	@SuppressWarnings("ThreadLocalUsage") // Each member in a JVM has a separate clock.
	private final ThreadLocal<@Nullable Unit> innermost = new ThreadLocal<>();

	long now() {
		return this.time.get();
	}

	long advance() {
		return this.time.incrementAndGet();
	}

	public void beginTransaction(Object transaction) {
		this.innermost.set(new Unit(transaction, now(), currentUnit(), null));
	}

	/**
	 * Begins a dispatch of a request.
	 * @param start when the request began
	 * @param hasPersistenceContext tests whether one is bound to the current thread
	 */
	void beginDispatch(Object request, long start, BooleanSupplier hasPersistenceContext) {
		this.innermost.set(new Unit(request, start, currentUnit(), hasPersistenceContext));
	}

	/** Discards the suspect values of a transaction or a dispatch, if it has begun. */
	@SuppressWarnings("ReferenceEquality")
	public void end(Object owner) {
		Unit ended = this.innermost.get();
		while (ended != null && ended.owner != owner) {
			ended = ended.outer;
		}
		if (ended == null) {
			return;
		}
		// Also end inner units, whose own end another listener's exception has hidden.
		for (Unit unit = this.innermost.get(); unit != null && unit != ended.outer; unit = unit.outer) {
			unit.suspects.forEach(Suspect::discard);
		}
		this.innermost.set(ended.outer);
	}

	/** Called for each value that the current thread loads or puts, but not for hits. */
	void onNewValue(ListedCache cache, Object key) {
		for (Unit unit = currentUnit(); unit != null; unit = unit.outer) {
			if (unit.keepsData && (unit.hasMissedChange(cache, key) || unit.hasMissedChange(cache, null))) {
				unit.suspects.add(new Suspect(cache, (unit.suspects.size() < MAX_SUSPECTS) ? key : null));
			}
		}
	}

	/**
	 * Exempts a change by the current thread, which knows the data that it has written. A
	 * suspended transaction does not, because it keeps its snapshot.
	 * @param previous the time of the slot's previous change, which is not exempted
	 */
	@SuppressWarnings("ReferenceEquality")
	void onOwnChange(ListedCache cache, int slot, long previous, long time) {
		Unit current = this.innermost.get();
		for (Unit unit = current; unit != null; unit = unit.outer) {
			if ((unit == current || unit.hasPersistenceContext != null) && previous <= unit.knownUntil(cache, slot)) {
				unit.ownChanges.put(new Slot(cache, slot), time);
			}
		}
	}

	/**
	 * Also detects open-in-view: a request has a persistence context outside its
	 * transactions. That holds however the application has configured it.
	 */
	private @Nullable Unit currentUnit() {
		Unit unit = this.innermost.get();
		if (unit != null && !unit.keepsData && unit.hasPersistenceContext != null) {
			unit.keepsData = unit.hasPersistenceContext.getAsBoolean();
		}
		return unit;
	}

	private static final class Unit {

		private final Object owner;

		private final long start;

		private final @Nullable Unit outer;

		/** Only a request has this test. */
		private final @Nullable BooleanSupplier hasPersistenceContext;

		private final Map<Slot, Long> ownChanges = new HashMap<>();

		private final Set<Suspect> suspects = new HashSet<>();

		/** Whether a read can return the data of an earlier one. */
		private boolean keepsData;

		Unit(Object owner, long start, @Nullable Unit outer, @Nullable BooleanSupplier hasPersistenceContext) {
			this.owner = owner;
			this.start = start;
			this.outer = outer;
			this.hasPersistenceContext = hasPersistenceContext;
			this.keepsData = hasPersistenceContext == null;
		}

		boolean hasMissedChange(ListedCache cache, @Nullable Object key) {
			int slot = ListedCache.slotOf(key);
			return cache.lastChangeOf(slot) > knownUntil(cache, slot);
		}

		long knownUntil(ListedCache cache, int slot) {
			return this.ownChanges.getOrDefault(new Slot(cache, slot), this.start);
		}

	}

	private record Slot(ListedCache cache, int index) {
	}

	/** A null key means all entries. */
	private record Suspect(ListedCache cache, @Nullable Object key) {

		/** Logs a failure, which must not look like a failed commit. */
		void discard() {
			try {
				this.cache.evictWithoutRecording(this.key);
			}
			catch (RuntimeException ex) {
				logger.error("Could not evict from the cache '{}', which may now be stale", this.cache.name(),
						SafeText.printable(ex));
			}
		}

	}

}
