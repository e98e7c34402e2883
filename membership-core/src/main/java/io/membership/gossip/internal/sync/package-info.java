/**
 * Full state synchronization (push/pull), and joining, reconnecting and leaving, which
 * build on it.
 */
@NullMarked
package io.membership.gossip.internal.sync;

import org.jspecify.annotations.NullMarked;
