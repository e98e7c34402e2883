/**
 * Discovery of members by multicast DNS, compatible with the Serf agent.
 */
@NullMarked
package io.membership.agent.internal.mdns;

import org.jspecify.annotations.NullMarked;
