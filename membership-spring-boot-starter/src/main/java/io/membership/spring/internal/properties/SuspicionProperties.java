package io.membership.spring.internal.properties;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Time that a suspected member has to refute before it counts as failed.
 *
 * @param multiplier Multiplier for the minimum suspicion timeout, which is multiplier *
 * max(1, log10(n)) * probe.interval for n members. Raise it to give members more time to
 * refute after a pause or packet loss; real failures then take longer to detect.
 * @param maxTimeoutMultiplier Ratio of the maximum suspicion timeout, which applies until
 * another member confirms the suspicion, to the minimum. Raise it to protect against a
 * single member with a bad network; a failure that few members can see then takes longer
 * to detect.
 * @param stallGuard Whether the member postpones suspecting peers after a local pause,
 * caused for example by garbage collection or CPU limits. Also enables the additional
 * probes during a suspicion. Set it to false only to compare with memberlist.
 */
public record SuspicionProperties(@Nullable Integer multiplier, @DefaultValue("6") int maxTimeoutMultiplier,
		@DefaultValue("true") boolean stallGuard) {

}
