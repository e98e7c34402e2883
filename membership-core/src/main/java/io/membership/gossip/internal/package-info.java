/**
 * Types of the gossip layer that the starter and the modules use in addition to its API.
 */
@NullMarked
package io.membership.gossip.internal;

import org.jspecify.annotations.NullMarked;
