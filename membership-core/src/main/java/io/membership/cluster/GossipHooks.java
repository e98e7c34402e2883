package io.membership.cluster;

import io.membership.cluster.internal.config.DefaultGossipHooks;
import io.membership.gossip.AliveDelegate;
import io.membership.gossip.GossipObserver;
import io.membership.gossip.MergeDelegate;
import org.jspecify.annotations.Nullable;

/**
 * Application hooks into the gossip layer of a {@link Cluster}, for callbacks that Serf's
 * protocol does not use itself. All run off the event loop.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface GossipHooks {

	/**
	 * Returns hooks that do nothing.
	 * @return no hooks
	 */
	static GossipHooks none() {
		return new DefaultGossipHooks(null, null, null);
	}

	/** May veto joins, or {@code null}. */
	@Nullable MergeDelegate merge();

	/** May veto members, or {@code null}. */
	@Nullable AliveDelegate alive();

	/** Receives measurements, or {@code null}. */
	@Nullable GossipObserver observer();

}
