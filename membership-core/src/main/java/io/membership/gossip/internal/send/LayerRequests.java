package io.membership.gossip.internal.send;

import java.io.IOException;
import java.net.InetSocketAddress;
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
		this.streams.exchange(to, new Message.Extension(Message.Extension.Kind.REQUEST, request),
				this.context.config().transport().tcpTimeout(), new Streams.ReplyHandler() {

					@Override
					public void replied(Message reply) {
						if (reply instanceof Message.Extension response) {
							answer.accept(response.body());
						}
						else {
							failed(new IOException("expected an extension message, got " + reply.type()));
						}
					}

					@Override
					public void failed(IOException cause) {
						failed.accept(cause);
					}

				});
	}

	/** Returns the answer to a request; {@code null} for none. */
	public byte @Nullable [] answer(byte[] request) {
		return (this.handler != null) ? this.handler.apply(request) : null;
	}

}
