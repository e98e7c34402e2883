/**
 * Cluster-wide cache eviction.
 */
@NullMarked
package io.membership.bus.cache;

import org.jspecify.annotations.NullMarked;
