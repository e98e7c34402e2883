package io.membership.gossip;

/**
 * Limits the memory for data from remote nodes.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface LimitsConfig {

	/**
	 * Budget in bytes for most data received from peers: members, events, queries,
	 * broadcasts, partially received messages, and events pending for listeners. It does
	 * not cover timers, connections, or the topic and job state of each peer. When it is
	 * exceeded, the member rejects new data or evicts the oldest. The service catalog has
	 * a separate budget of the same size. Zero means a quarter of the heap. Raise it for
	 * a large cluster on a small heap; allow 7 to 15 KB for each member, and keep it well
	 * below the size of the heap.
	 */
	long memory();

	/** Returns a copy with another {@link #memory()}. */
	LimitsConfig withMemory(long value);

}
