/** Connects the roles of this member with Spring beans, methods and events. */
@Internal
@NullMarked
package io.membership.leadership.spring;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
