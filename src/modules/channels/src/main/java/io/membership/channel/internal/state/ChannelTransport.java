package io.membership.channel.internal.state;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.Transfer;

/**
 * Sends the exchange messages of all channels of a member. Confined to the event loop.
 */
final class ChannelTransport {

	/** Larger messages would delay the calls and changes that share a link. */
	static final int LARGE_MESSAGE_BYTES = 256 * 1024;

	/** Estimated memory of a queued message, without its bytes. */
	private static final int OVERHEAD_BYTES = 512;

	private final ExtensionHost host;

	private long bytesOnLinks;

	ChannelTransport(ExtensionHost host) {
		this.host = host;
	}

	/**
	 * Sends a message, and reports whether the peer has read it. A link queues without a
	 * limit, so what exceeds the budget takes a stream, which has one.
	 * @param preferLink whether more messages will follow, which justifies a link
	 */
	void send(String member, InetSocketAddress to, ExtensionMessage message, boolean preferLink,
			Consumer<Boolean> ended) {
		int size = OVERHEAD_BYTES + message.length();
		if (!preferLink || message.length() >= LARGE_MESSAGE_BYTES
				|| this.bytesOnLinks + size > this.host.memory().share(MemoryBudget.Use.STREAMS).limit()) {
			this.host.sendOnStream(to, message, () -> ended.accept(true), (_) -> ended.accept(false));
			return;
		}
		this.bytesOnLinks += size;
		this.host.sendOnLink(member, to, new Transfer<>() {

			@Override
			public ExtensionMessage message() {
				return message;
			}

			@Override
			public void acknowledged() {
				ChannelTransport.this.bytesOnLinks -= size;
				ended.accept(true);
			}

			@Override
			public void failed(IOException cause) {
				ChannelTransport.this.bytesOnLinks -= size;
				ended.accept(false);
			}

		});
	}

}
