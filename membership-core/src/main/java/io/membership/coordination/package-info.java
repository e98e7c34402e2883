/**
 * Advisory coordination based on the membership: whether a member sees enough of the
 * cluster (quorum), whether the cluster has split, which member is the oldest, and which
 * member owns a key.
 * <p>
 * Each member decides from its own view without consulting the others, so each side of a
 * partition runs every job, unless a quorum size is set. Use a lock where work must never
 * run twice.
 * <p>
 * Start with {@link io.membership.coordination.Coordination}.
 */
@NullMarked
package io.membership.coordination;

import org.jspecify.annotations.NullMarked;
