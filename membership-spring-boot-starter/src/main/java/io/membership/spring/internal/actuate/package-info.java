/**
 * Actuator endpoints, the health indicator and the info contributor.
 */
@NullMarked
package io.membership.spring.internal.actuate;

import org.jspecify.annotations.NullMarked;
