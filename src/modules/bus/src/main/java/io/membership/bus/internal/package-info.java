/**
 * Sends and receives remote events.
 */
@NullMarked
package io.membership.bus.internal;

import org.jspecify.annotations.NullMarked;
