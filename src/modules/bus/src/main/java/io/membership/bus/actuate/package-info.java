/** Actuator endpoint that refreshes the configuration of all members. */
@NullMarked
package io.membership.bus.actuate;

import org.jspecify.annotations.NullMarked;
