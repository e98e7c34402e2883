/**
 * Types of the Serf layer that the starter and the modules use in addition to its API.
 */
@NullMarked
package io.membership.cluster.internal;

import org.jspecify.annotations.NullMarked;
