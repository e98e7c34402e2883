/**
 * Reliable, ordered, flow-controlled broadcast over unicast packets, between the members
 * that have channels. The sender retransmits until each receiver has acknowledged, and
 * receivers relay its last messages if it crashes.
 */
@NullMarked
package io.membership.channel.internal.topic;

import org.jspecify.annotations.NullMarked;
