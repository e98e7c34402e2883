/**
 * Clusters of Serf or plain memberlist members in virtual time, with fault injection and
 * a timeline of events.
 */
@NullMarked
package io.membership.simulation.cluster;

import org.jspecify.annotations.NullMarked;
