/**
 * State that all parts of Serf's layer share: Lamport clocks, broadcast queues, the
 * lifecycle and event dispatch.
 */
@NullMarked
package io.membership.cluster.internal.base;

import org.jspecify.annotations.NullMarked;
