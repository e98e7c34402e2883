/**
 * Serf's additions to {@code io.membership.gossip}: tags, Lamport clocks and intents,
 * user events and queries, coalescing, and the keyring and snapshot files.
 * <p>
 * Start with {@link io.membership.cluster.Cluster}. The layer runs on the gossip layer's
 * event loop; file I/O runs on the executor for blocking work.
 */
@NullMarked
package io.membership.cluster;

import org.jspecify.annotations.NullMarked;
