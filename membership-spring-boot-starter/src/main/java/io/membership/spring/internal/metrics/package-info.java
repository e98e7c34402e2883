/**
 * Meters of a cluster member. {@link io.membership.spring.internal.metrics.ClusterMeters}
 * defines and binds them.
 */
@NullMarked
package io.membership.spring.internal.metrics;

import org.jspecify.annotations.NullMarked;
