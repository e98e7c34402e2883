/** A member that votes: it keeps the table, and looks after its group. */
@Internal
@NullMarked
package io.membership.leadership.voter;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
