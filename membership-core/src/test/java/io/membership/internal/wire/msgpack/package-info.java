/** Tests of the wire format. */
@NullMarked
package io.membership.internal.wire.msgpack;

import org.jspecify.annotations.NullMarked;
