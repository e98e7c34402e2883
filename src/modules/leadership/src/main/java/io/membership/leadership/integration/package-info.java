/** Roles and locks for Spring Integration. */
@Internal
@NullMarked
package io.membership.leadership.integration;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
