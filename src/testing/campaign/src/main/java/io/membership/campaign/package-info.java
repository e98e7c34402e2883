/**
 * The campaign: many simulated clusters, each with the settings, the work and the faults
 * that its seed decides. Start with {@code Trial} in the test sources.
 */
@NullMarked
package io.membership.campaign;

import org.jspecify.annotations.NullMarked;
