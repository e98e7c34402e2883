/**
 * Sending, deduplicating and ordering user events.
 */
@NullMarked
package io.membership.cluster.internal.events;

import org.jspecify.annotations.NullMarked;
