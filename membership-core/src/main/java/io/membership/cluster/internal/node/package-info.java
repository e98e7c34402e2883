/**
 * Assembles and runs Serf's layer: the composition root, inbound dispatch, and the
 * implementation of the API.
 */
@NullMarked
package io.membership.cluster.internal.node;

import org.jspecify.annotations.NullMarked;
