package io.membership.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** Measures the heap that survives a garbage collection. */
public final class LiveHeap {

	private LiveHeap() {
	}

	/**
	 * Collects the garbage, and returns the bytes that were left. The current usage would
	 * include what other threads have allocated since.
	 */
	public static long measure() {
		System.gc();
		return ManagementFactory.getMemoryPoolMXBeans()
			.stream()
			.filter((pool) -> pool.getType() == MemoryType.HEAP)
			.mapToLong((pool) -> pool.getCollectionUsage().getUsed())
			.sum();
	}

}
