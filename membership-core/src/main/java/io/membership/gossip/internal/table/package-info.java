/**
 * The member table and what every other part of the gossip layer needs: the node context,
 * protocol formulas, the pause detector, and dispatch to delegates and listeners.
 */
@NullMarked
package io.membership.gossip.internal.table;

import org.jspecify.annotations.NullMarked;
