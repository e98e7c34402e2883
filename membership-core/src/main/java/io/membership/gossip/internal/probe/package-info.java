/**
 * The failure detector: direct and indirect probes, and socket-based detection of a
 * process exit.
 */
@NullMarked
package io.membership.gossip.internal.probe;

import org.jspecify.annotations.NullMarked;
