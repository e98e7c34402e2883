package io.membership.internal.netty;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.PreferHeapByteBufAllocator;

/**
 * The buffer allocator for sockets. Received datagrams use {@link PacketBufferAllocator}
 * instead.
 */
final class Buffers {

	/**
	 * An unpooled allocator that prefers the heap. Gossip needs few buffers, and the
	 * first use of one of Netty's pools initializes the JDK's flight recorder, which
	 * stalls the event loop in the first join. Sockets that need direct memory ask for
	 * it.
	 */
	static final ByteBufAllocator ALLOCATOR = new PreferHeapByteBufAllocator(UnpooledByteBufAllocator.DEFAULT);

	/** With pages of 8 KiB, the pool grows by 1 MiB at a time. */
	private static final int POOL_MAX_ORDER = 7;

	private static volatile ByteBufAllocator tlsAllocator = ALLOCATOR;

	private Buffers() {
	}

	/**
	 * Returns the allocator for authenticated TLS connections, which need several buffers
	 * for each record, however small it is. It is a heap pool once that has been created.
	 */
	static ByteBufAllocator tlsAllocator() {
		return tlsAllocator;
	}

	/** Creates that pool and uses it once. Must not run on an event loop. */
	static synchronized void createTlsPool() {
		if (tlsAllocator == ALLOCATOR) {
			// One heap arena, no direct arena, and no caches for threads.
			ByteBufAllocator pool = new PooledByteBufAllocator(false, 1, 0, 8192, POOL_MAX_ORDER, 0, 0, false);
			pool.heapBuffer().release();
			tlsAllocator = new PreferHeapByteBufAllocator(pool);
		}
	}

}
