/** Recent events of the cluster, for the console. */
@NullMarked
package io.membership.console.internal.history;

import org.jspecify.annotations.NullMarked;
