/**
 * Assembles and runs a member: the composition root, inbound dispatch, and the
 * implementation of the API.
 */
@NullMarked
package io.membership.gossip.internal.node;

import org.jspecify.annotations.NullMarked;
