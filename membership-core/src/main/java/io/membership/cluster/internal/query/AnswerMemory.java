package io.membership.cluster.internal.query;

import java.util.LinkedHashSet;
import java.util.Set;

import io.membership.runtime.MemoryBudget;

/**
 * The memory for large answers. Answers that were fetched are only cached, in case the
 * connection broke, so they are evicted when a pending answer needs the room. Confined to
 * the event loop.
 */
public final class AnswerMemory {

	private final MemoryBudget.Share share;

	/** Each releases a cached answer; oldest first. */
	private final Set<Runnable> evictions = new LinkedHashSet<>();

	public AnswerMemory(MemoryBudget memory) {
		this.share = memory.share(MemoryBudget.Use.ANSWERS);
	}

	/** Reserves memory, and returns whether there was enough. */
	boolean take(long bytes) {
		while (!this.share.take(bytes)) {
			if (this.evictions.isEmpty() || bytes > this.share.limit()) {
				return false;
			}
			Runnable oldest = this.evictions.iterator().next();
			this.evictions.remove(oldest);
			oldest.run();
		}
		return true;
	}

	void add(long bytes) {
		this.share.add(bytes);
	}

	void cache(Runnable eviction) {
		this.evictions.add(eviction);
	}

	void uncache(Runnable eviction) {
		this.evictions.remove(eviction);
	}

}
