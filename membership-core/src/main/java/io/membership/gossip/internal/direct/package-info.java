/**
 * Reliable direct broadcast among the members that understand it: the sender numbers its
 * messages and sends each once to every member, and receivers ask it for those that they
 * miss. In a large cluster, some members pass the messages on. Gossip uses it for what is
 * new, so that news arrives in one or two hops and costs one packet for each member.
 */
@NullMarked
package io.membership.gossip.internal.direct;

import org.jspecify.annotations.NullMarked;
