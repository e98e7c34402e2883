package io.membership.gossip;

/**
 * Limits the memory that remote nodes can cause a member to use.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface LimitsConfig {

	/**
	 * Budget in bytes for all data received from peers: members, events, queries,
	 * broadcasts, partially received messages, and events pending for listeners. When it
	 * is exceeded, the member rejects new data or evicts the oldest. The service catalog
	 * has a separate budget of the same size. Zero means a quarter of the heap. Raise it
	 * for a large cluster on a small heap; allow 7 to 15 KB for each member.
	 */
	long memory();

	/** Returns a copy with another {@link #memory()}. */
	LimitsConfig withMemory(long value);

}
