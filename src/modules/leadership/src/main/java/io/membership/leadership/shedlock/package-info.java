/** Locks for ShedLock. */
@Internal
@NullMarked
package io.membership.leadership.shedlock;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
