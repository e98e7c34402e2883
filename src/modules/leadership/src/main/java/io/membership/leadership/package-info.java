/**
 * Leader election among the members of a cluster, by consensus of a few voters. Start
 * with {@link io.membership.leadership.Leadership} and
 * {@link io.membership.leadership.LeaderElected}.
 */
@NullMarked
package io.membership.leadership;

import org.jspecify.annotations.NullMarked;
