package io.membership.internal.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;

/**
 * Writes one frame in small chunks, as fast as the peer accepts them. A frame can be 20
 * MiB and native sockets need direct memory, so writing whole frames would let a few slow
 * peers exhaust it.
 */
final class FrameWriter {

	private static final int CHUNK_BYTES = 64 * 1024;

	private final Channel channel;

	private final byte[] frame;

	private final ChannelFutureListener completionListener;

	private int offset;

	private boolean finished;

	/**
	 * Creates a writer.
	 * @param completionListener called with the outcome of the last piece, or of the
	 * first that failed
	 */
	FrameWriter(Channel channel, byte[] frame, ChannelFutureListener completionListener) {
		this.channel = channel;
		this.frame = frame;
		this.completionListener = completionListener;
	}

	/** Continues writing; called initially and whenever the channel becomes writable. */
	void write() {
		boolean last = false;
		while (!last && !this.finished && this.channel.isWritable()) {
			int count = Math.min(CHUNK_BYTES, this.frame.length - this.offset);
			ByteBuf piece = Unpooled.wrappedBuffer(this.frame, this.offset, count);
			this.offset += count;
			last = this.offset == this.frame.length;
			this.finished = last;
			ChannelFutureListener listener = last ? this.completionListener : this::onChunkWritten;
			this.channel.write(piece).addListener(listener);
		}
		this.channel.flush();
	}

	private void onChunkWritten(ChannelFuture future) throws Exception {
		if (!future.isSuccess() && !this.finished) {
			this.finished = true;
			this.completionListener.operationComplete(future);
		}
	}

}
