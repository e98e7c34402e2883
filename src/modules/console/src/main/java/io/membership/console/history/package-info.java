/** Recent events of the cluster, for the {@code clusterevents} endpoint. */
@NullMarked
package io.membership.console.history;

import org.jspecify.annotations.NullMarked;
