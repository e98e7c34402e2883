/** Tests of the wire format. */
@NullMarked
package io.membership.wire.msgpack;

import org.jspecify.annotations.NullMarked;
