/**
 * Streams and links on top of TCP connections: framing, permits, budgets and deadlines.
 * Netty and the simulator share them, and each implements only
 * {@link io.membership.internal.runtime.stream.Connection}.
 */
@NullMarked
package io.membership.internal.runtime.stream;

import org.jspecify.annotations.NullMarked;
