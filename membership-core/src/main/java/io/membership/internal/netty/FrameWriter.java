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

	private static final int PIECE = 64 * 1024;

	private final Channel channel;

	private final byte[] frame;

	private final ChannelFutureListener whenDone;

	private int offset;

	private boolean finished;

	/**
	 * Creates a writer.
	 * @param whenDone called with the outcome of the last piece, or of the first that
	 * failed
	 */
	FrameWriter(Channel channel, byte[] frame, ChannelFutureListener whenDone) {
		this.channel = channel;
		this.frame = frame;
		this.whenDone = whenDone;
	}

	/** Continues writing; called initially and whenever the channel becomes writable. */
	void write() {
		boolean last = false;
		while (!last && !this.finished && this.channel.isWritable()) {
			int count = Math.min(PIECE, this.frame.length - this.offset);
			ByteBuf piece = Unpooled.wrappedBuffer(this.frame, this.offset, count);
			this.offset += count;
			last = this.offset == this.frame.length;
			this.finished = last;
			ChannelFutureListener listener = last ? this.whenDone : this::written;
			this.channel.write(piece).addListener(listener);
		}
		this.channel.flush();
	}

	private void written(ChannelFuture future) throws Exception {
		if (!future.isSuccess() && !this.finished) {
			this.finished = true;
			this.whenDone.operationComplete(future);
		}
	}

}
