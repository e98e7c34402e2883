/**
 * Operations that only other modules and tests use.
 */
@NullMarked
package io.membership.simulation.internal;

import org.jspecify.annotations.NullMarked;
