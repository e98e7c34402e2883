/** Actuator endpoints for the console and the event history. */
@NullMarked
package io.membership.console.actuate;

import org.jspecify.annotations.NullMarked;
