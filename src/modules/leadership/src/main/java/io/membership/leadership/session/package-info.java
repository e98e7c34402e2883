/**
 * The client side: this member's session, the locks that it holds, and the roles for
 * which it is a candidate.
 */
@Internal
@NullMarked
package io.membership.leadership.session;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
