/**
 * Explains why a member does or does not see its peers.
 */
@NullMarked
package io.membership.gossip.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
