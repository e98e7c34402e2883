/** Additions to the {@code cluster} endpoint. */
@NullMarked
package io.membership.spring.actuate;

import org.jspecify.annotations.NullMarked;
