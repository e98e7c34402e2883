/**
 * Reads and writes MessagePack in the dialect of go-msgpack, which memberlist and Serf
 * use. Knows nothing about their messages. Modules may use only {@code MsgpackScanner},
 * {@code StructReader} and {@code MsgpackWriter}.
 */
@NullMarked
package io.membership.internal.spi.msgpack;

import org.jspecify.annotations.NullMarked;
