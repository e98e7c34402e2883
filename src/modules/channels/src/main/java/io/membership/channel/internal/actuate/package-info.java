/** Additions to the {@code cluster} endpoint. */
@NullMarked
package io.membership.channel.internal.actuate;

import org.jspecify.annotations.NullMarked;
