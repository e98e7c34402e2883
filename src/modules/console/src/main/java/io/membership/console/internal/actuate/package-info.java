/** Actuator endpoints for the console and the event history. */
@NullMarked
package io.membership.console.internal.actuate;

import org.jspecify.annotations.NullMarked;
