/** Tests of the wire format. */
@NullMarked
package io.membership.internal.spi.msgpack;

import org.jspecify.annotations.NullMarked;
