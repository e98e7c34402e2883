package io.membership.cluster;

import java.time.Duration;

/**
 * Limits of each of the three broadcast queues: joins and leaves, user events, queries.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface BroadcastLimits {

	/**
	 * Time between checks of the queues, which trim them and log their depth. Lower it to
	 * detect a flood earlier.
	 */
	Duration checkInterval();

	/**
	 * Depth from which a check logs a warning. Raise it if bursts are normal in your
	 * cluster.
	 */
	int depthWarning();

	/**
	 * Number of broadcasts that a queue keeps; beyond it, the member drops the most often
	 * transmitted ones. Raise it for large bursts of events; each entry takes memory and
	 * bandwidth.
	 */
	int maxDepth();

	/**
	 * Lower bound of a limit that scales with the cluster: if positive, a queue keeps
	 * twice as many broadcasts as there are members, and at least this many. Set it in
	 * clusters of thousands of members, where {@link #maxDepth()} is too small when many
	 * of them come and go. Zero means the fixed limit {@link #maxDepth()}.
	 */
	int minDepth();

	/** Returns a copy with another {@link #checkInterval()}. */
	BroadcastLimits withCheckInterval(Duration value);

	/** Returns a copy with another {@link #depthWarning()}. */
	BroadcastLimits withDepthWarning(int value);

	/** Returns a copy with another {@link #maxDepth()}. */
	BroadcastLimits withMaxDepth(int value);

	/** Returns a copy with another {@link #minDepth()}. */
	BroadcastLimits withMinDepth(int value);

}
