package io.membership.internal.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/**
 * Reads TCP into the memory that {@link PacketBufferAllocator} keeps for the event loop,
 * instead of a new buffer for each read. Only for connections that release each read
 * immediately: a decoder or TLS would let each idle peer pin a whole region.
 */
final class StreamBufferAllocator extends DefaultMaxMessagesRecvByteBufAllocator {

	/** Yields to other sockets after 1 MiB, as Netty does by default. */
	private static final int MAX_READS_PER_PASS = 4;

	StreamBufferAllocator() {
		super(MAX_READS_PER_PASS);
	}

	@Override
	@SuppressWarnings("deprecation") // The interface that replaces Handle extends it.
	public Handle newHandle() {
		return new MaxMessageHandle() {

			@Override
			public ByteBuf allocate(ByteBufAllocator allocator) {
				return PacketBufferAllocator.borrow(guess());
			}

			@Override
			public int guess() {
				return PacketBufferAllocator.REGION_BYTES;
			}

		};
	}

}
