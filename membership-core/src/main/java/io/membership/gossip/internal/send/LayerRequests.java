package io.membership.gossip.internal.send;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.gossip.internal.table.NodeContext;
import io.membership.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Carries request/response exchanges between the upper layers of two members over a
 * stream. memberlist has no such requests, so they go only to members that run this
 * library. Confined to the event loop.
 */
public final class LayerRequests {

	/** Prefix of a request; the layer's payload follows. */
	private static final byte[] PREFIX = { (byte) 0xc8, 1 };

	private final NodeContext context;

	private final Streams streams;

	private @Nullable Function<byte[], byte @Nullable []> handler;

	public LayerRequests(NodeContext context, Streams streams) {
		this.context = context;
		this.streams = streams;
	}

	public void answerWith(Function<byte[], byte @Nullable []> answers) {
		this.handler = answers;
	}

	public void send(InetSocketAddress to, byte[] request, Consumer<byte[]> answer, Consumer<IOException> failed) {
		byte[] message = Arrays.copyOf(PREFIX, PREFIX.length + request.length);
		System.arraycopy(request, 0, message, PREFIX.length, request.length);
		this.streams.exchange(to, new Message.User(message), this.context.config().transport().tcpTimeout(),
				new Streams.ReplyHandler() {

					@Override
					public void replied(Message reply) {
						if (reply instanceof Message.User user) {
							answer.accept(user.payload());
						}
						else {
							failed(new IOException("expected a user message, got " + reply.type()));
						}
					}

					@Override
					public void failed(IOException cause) {
						failed.accept(cause);
					}

				});
	}

	/** Returns whether a message is a request to the layer of this member. */
	public boolean isRequest(byte[] message) {
		return this.handler != null && message.length >= PREFIX.length
				&& Arrays.equals(message, 0, PREFIX.length, PREFIX, 0, PREFIX.length);
	}

	/** Returns the answer to a request; {@code null} for none. */
	public byte @Nullable [] answer(byte[] request) {
		return (this.handler != null) ? this.handler.apply(Arrays.copyOfRange(request, PREFIX.length, request.length))
				: null;
	}

}
