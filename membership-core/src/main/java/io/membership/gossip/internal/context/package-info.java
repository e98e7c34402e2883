/**
 * The context that all parts of a member share: its settings, counters, dropped traffic
 * and pause detector.
 */
@NullMarked
package io.membership.gossip.internal.context;

import org.jspecify.annotations.NullMarked;
