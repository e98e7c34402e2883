package io.membership.internal.netty;

import java.nio.ByteOrder;

import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.stream.ForeignProtocols;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import org.jspecify.annotations.Nullable;

/**
 * Splits a connection into the frames of {@link PacketFrames}, and recognizes by its
 * first bytes a peer that is configured differently.
 */
final class PacketFrameDecoder extends LengthFieldBasedFrameDecoder {

	private boolean firstBytesChecked;

	PacketFrameDecoder() {
		super(ByteOrder.LITTLE_ENDIAN, PacketFrames.MAX_BYTES, 0, PacketFrames.LENGTH_BYTES, 0,
				PacketFrames.LENGTH_BYTES, true);
	}

	/** Returns whether the rest of a frame has yet to arrive. */
	boolean hasPartialFrame() {
		return actualReadableBytes() > 0;
	}

	/** Shrinks the buffer, which grows in a burst, and discards what does not fit. */
	void shrinkBuffer(int maxBytes) {
		if (internalBuffer().capacity() > maxBytes) {
			internalBuffer().discardReadBytes().capacity(maxBytes);
		}
	}

	@Override
	protected @Nullable Object decode(ChannelHandlerContext context, ByteBuf in) throws Exception {
		if (!this.firstBytesChecked && in.readableBytes() >= PacketFrames.LENGTH_BYTES) {
			this.firstBytesChecked = true;
			if (ForeignProtocols.isTls(in.nioBuffer())) {
				throw ForeignProtocols.unexpectedTls();
			}
			if (in.getUnsignedIntLE(in.readerIndex()) > PacketFrames.MAX_BYTES) {
				throw new FrameRefusedException(TransportDrop.VERSION_INVALID,
						"invalid first frame; the peer may send its packets by UDP, or may not be a member");
			}
		}
		return super.decode(context, in);
	}

}
