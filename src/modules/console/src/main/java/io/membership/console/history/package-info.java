/** The latest events of each cluster, for the endpoint {@code clusterevents}. */
@NullMarked
package io.membership.console.history;

import org.jspecify.annotations.NullMarked;
