/** Connects the roles of this member with Spring beans, methods and events. */
@NullMarked
package io.membership.leadership.internal.spring;

import org.jspecify.annotations.NullMarked;
