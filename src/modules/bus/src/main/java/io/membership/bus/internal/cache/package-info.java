/**
 * Propagates evictions from the listed caches.
 */
@NullMarked
package io.membership.bus.internal.cache;

import org.jspecify.annotations.NullMarked;
