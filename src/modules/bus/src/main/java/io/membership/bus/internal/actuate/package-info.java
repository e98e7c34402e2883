/** Actuator endpoint that refreshes the configuration of all members. */
@NullMarked
package io.membership.bus.internal.actuate;

import org.jspecify.annotations.NullMarked;
