/** A sample cluster member that logs events, answers a query, and serves the console. */
@NullMarked
package io.membership.sample;

import org.jspecify.annotations.NullMarked;
