/** The voter side: replicates the lock table and maintains the group of voters. */
@Internal
@NullMarked
package io.membership.leadership.voter;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
