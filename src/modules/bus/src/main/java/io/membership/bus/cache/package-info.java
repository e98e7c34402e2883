/**
 * Evicts entries of caches on all members.
 */
@NullMarked
package io.membership.bus.cache;

import org.jspecify.annotations.NullMarked;
