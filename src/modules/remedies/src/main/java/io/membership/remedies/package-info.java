/**
 * Automatic remediation: isolates unhealthy members, recovers them and returns them to
 * service. One member acts for the whole cluster. Safety limits stop it when many members
 * are unhealthy, when it is unhealthy itself, or when steps are too frequent.
 * <p>
 * Like everything in {@link io.membership.coordination}, the selection of the acting
 * member is not backed by consensus: after a partition, two members may act for a few
 * seconds.
 * <p>
 * Start with {@link io.membership.remedies.Remedy} and
 * {@link io.membership.remedies.Remedies}.
 */
@NullMarked
package io.membership.remedies;

import org.jspecify.annotations.NullMarked;
