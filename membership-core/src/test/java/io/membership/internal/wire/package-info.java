/** Tests of the wire format. */
@NullMarked
package io.membership.internal.wire;

import org.jspecify.annotations.NullMarked;
