/**
 * The client side: this member's session, the locks that it holds, and the roles for
 * which it is a candidate.
 */
@NullMarked
package io.membership.leadership.internal.session;

import org.jspecify.annotations.NullMarked;
