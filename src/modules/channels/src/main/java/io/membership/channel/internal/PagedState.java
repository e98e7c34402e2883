package io.membership.channel.internal;

import io.membership.channel.ReplicatedState;

/**
 * A state whose differences can be transferred in one pass. Without a cursor, each page
 * starts with the same entries if writes keep changing them, and the rest never arrives.
 * These methods are thread-safe and take no lock.
 */
public interface PagedState extends ReplicatedState {

	/** The cursor of the first page. */
	int START = 0;

	/** The cursor that asks for no page. */
	int END = Integer.MAX_VALUE;

	/**
	 * Returns the cursor at which a difference has ended.
	 * @param difference untrusted bytes
	 */
	int cursorAfter(byte[] difference);

	/**
	 * Returns a digest for which {@link #difference} skips all that precedes the cursor.
	 * A digest that already has a cursor keeps it.
	 * @param digest untrusted bytes
	 */
	byte[] withCursor(byte[] digest, int cursor);

	/** Returns the number of entries that {@link #merge} has had no room for. */
	long overflowCount();

}
