/**
 * The campaign: many simulated clusters, each with the settings, the work and the faults
 * that its seed decides. Start reading at {@link io.membership.campaign.Trial}.
 */
@NullMarked
package io.membership.campaign;

import org.jspecify.annotations.NullMarked;
