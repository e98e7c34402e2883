/**
 * The member table: the record of each known node, the limits on their number, and the
 * view for other threads.
 */
@NullMarked
package io.membership.gossip.internal.table;

import org.jspecify.annotations.NullMarked;
