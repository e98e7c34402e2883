/**
 * The protocol's environment: time, timers, randomness, an executor for work that may
 * block, and a transport that carries packets, stream frames and links. {@code
 * io.membership.internal.netty} implements it for real networks,
 * {@code io.membership.simulation} for simulated ones.
 */
@NullMarked
package io.membership.internal.runtime;

import org.jspecify.annotations.NullMarked;
