/**
 * Reliable broadcast over unicast, among the members that support it. The sender numbers
 * its messages and sends each once to every member; receivers request the ones they miss.
 * In a large cluster, some members act as relays. Gossip uses it for new updates, so that
 * they arrive in one or two hops and cost one packet per member.
 */
@NullMarked
package io.membership.gossip.internal.direct;

import org.jspecify.annotations.NullMarked;
