/**
 * The holder's side: the session of this member, the locks that it has, and the roles for
 * which it stands.
 */
@Internal
@NullMarked
package io.membership.leadership.session;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
