package io.membership.internal.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import io.netty.util.concurrent.FastThreadLocal;

/**
 * Lets one read pass take up to 4 MiB from a socket's receive buffer, without a buffer of
 * the largest possible size for each packet. That matters on NIO, which collects the
 * packets of a pass before it delivers the first.
 * <p>
 * All sockets of an event loop share one region of memory. Each read gets a view of the
 * next 64 KiB of it, and the following read starts where the packet ended. Once all
 * packets are released, the region is used from its start again; {@link PacketReceiver}
 * holds none longer than it takes to copy it. When the region is used up, another
 * replaces it.
 */
final class PacketBufferAllocator extends DefaultMaxMessagesRecvByteBufAllocator {

	static final int MAX_PACKET_BYTES = 65536;

	static final int REGION_BYTES = 4 * MAX_PACKET_BYTES;

	/**
	 * More packets than fit into a receive buffer of 2 MiB: the kernel doubles that, and
	 * charges at least 768 bytes for a packet.
	 */
	private static final int MAX_PACKETS_PER_READ_PASS = 8192;

	/**
	 * Ends a pass after one full receive buffer (2 MiB, which the kernel doubles). A
	 * sender that refills it as fast as it is read would otherwise make one pass hold
	 * half a gigabyte.
	 */
	private static final int MAX_BYTES_PER_READ_PASS = 4 << 20;

	private static final FastThreadLocal<Region> REGION = new FastThreadLocal<>() {
		@Override
		protected Region initialValue() {
			return new Region();
		}

		@Override
		protected void onRemoval(Region region) {
			region.memory.release();
		}
	};

	PacketBufferAllocator() {
		super(MAX_PACKETS_PER_READ_PASS);
	}

	/** Returns a view of the unused part of this event loop's region. */
	static ByteBuf borrow(int maxBytes) {
		return REGION.get().nextSlice(maxBytes);
	}

	@Override
	@SuppressWarnings("deprecation") // The interface that replaces Handle extends it.
	public Handle newHandle() {
		return new PacketHandle();
	}

	private final class PacketHandle extends MaxMessageHandle {

		@Override
		public ByteBuf allocate(ByteBufAllocator allocator) {
			return borrow(MAX_PACKET_BYTES);
		}

		@Override
		public void lastBytesRead(int bytes) {
			if (bytes > 0) {
				REGION.get().usedBytes += bytes;
			}
			else if (bytes == 0) {
				// Count an empty packet as one byte. Netty would end the read pass if the
				// total stayed zero, although more packets may be waiting.
				super.lastBytesRead(1);
			}
			super.lastBytesRead(bytes);
		}

		@Override
		public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
			return totalBytesRead() < MAX_BYTES_PER_READ_PASS && super.continueReading(maybeMoreData);
		}

		@Override
		public int guess() {
			return MAX_PACKET_BYTES;
		}

	}

	/** Memory for the packets of one read pass, or of a part of it. */
	private static final class Region {

		private ByteBuf memory = Unpooled.directBuffer(REGION_BYTES, REGION_BYTES);

		private int usedBytes;

		ByteBuf nextSlice(int maxBytes) {
			if (this.memory.refCnt() == 1) {
				this.usedBytes = 0;
			}
			else if (this.usedBytes > REGION_BYTES - MAX_PACKET_BYTES) {
				ByteBuf full = this.memory;
				// Only NIO holds enough packets to fill a region. Continue on the heap,
				// because direct memory can be limited to a few megabytes.
				this.memory = Unpooled.buffer(REGION_BYTES, REGION_BYTES);
				full.release();
				this.usedBytes = 0;
			}
			return this.memory.retainedSlice(this.usedBytes, Math.min(maxBytes, REGION_BYTES - this.usedBytes)).clear();
		}

	}

}
