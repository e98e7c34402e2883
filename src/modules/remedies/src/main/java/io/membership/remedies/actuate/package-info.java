/** Actuator endpoint and meters for remedies. */
@NullMarked
package io.membership.remedies.actuate;

import org.jspecify.annotations.NullMarked;
