/**
 * Reliable, ordered, flow-controlled broadcast over unicast packets, between the members
 * that run this library. The sender retransmits until each receiver has acknowledged, and
 * receivers relay its last messages if it crashes.
 */
@NullMarked
package io.membership.gossip.internal.direct;

import org.jspecify.annotations.NullMarked;
