/**
 * SWIM's state machine: alive, suspect and dead messages, suspicion timers, refutation
 * and name conflicts.
 */
@NullMarked
package io.membership.gossip.internal.state;

import org.jspecify.annotations.NullMarked;
