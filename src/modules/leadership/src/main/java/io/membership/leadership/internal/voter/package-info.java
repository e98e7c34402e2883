/** The voter side: replicates the lock table and maintains the group of voters. */
@NullMarked
package io.membership.leadership.internal.voter;

import org.jspecify.annotations.NullMarked;
