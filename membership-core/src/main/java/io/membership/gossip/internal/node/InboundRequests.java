package io.membership.gossip.internal.node;

import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import io.membership.Addresses;
import io.membership.gossip.internal.MemberlistMetrics.Direction;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.probe.PingResponder;
import io.membership.gossip.internal.probe.SocketFailureDetector;
import io.membership.gossip.internal.state.Reachability;
import io.membership.gossip.internal.sync.PushPull;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.LimitedExecutor;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler.FrameReply;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StreamCodec;
import io.membership.internal.wire.WireDrop;
import io.membership.internal.wire.WireException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes the requests that arrive on streams, dispatches each to its handler and sends
 * the response. Malformed requests are counted, never thrown. Confined to the event loop.
 */
final class InboundRequests {

	private static final Logger logger = LoggerFactory.getLogger(InboundRequests.class);

	private static final int CODEC_THREADS = 2;

	/** Estimated memory of an entry of a push/pull. */
	private static final int NODE_BYTES = 400;

	private final NodeContext context;

	private final StreamCodec codec;

	private final PingResponder pings;

	private final PushPull pushPull;

	private final DelegateDispatcher delegateDispatcher;

	private final SocketFailureDetector exits;

	private final Reachability reachability;

	private final Supplier<ExtensionHandler> extension;

	private final MemoryBudget.Share memory;

	/**
	 * Encodes and decodes frames with limited concurrency, because a small frame can
	 * expand to a large message.
	 */
	private final Executor codecs;

	InboundRequests(NodeContext context, StreamCodec codec, PingResponder pings, PushPull pushPull,
			DelegateDispatcher delegateDispatcher, SocketFailureDetector exits, Reachability reachability,
			Supplier<ExtensionHandler> extension) {
		this.context = context;
		this.codec = codec;
		this.pings = pings;
		this.pushPull = pushPull;
		this.delegateDispatcher = delegateDispatcher;
		this.exits = exits;
		this.reachability = reachability;
		this.extension = extension;
		this.memory = context.memory().share(MemoryBudget.Use.STREAMS);
		this.codecs = new LimitedExecutor(context.runtime().blocking(), CODEC_THREADS);
	}

	void frame(InetSocketAddress from, byte[] frame, FrameReply reply) {
		this.context.metrics().stream(Direction.IN, frame.length);
		this.codecs.execute(() -> {
			try {
				handle(from, this.codec.decodeRequest(frame), reply);
			}
			catch (FrameRefusedException ex) {
				this.context.runtime().execute(() -> refuse(from, ex, reply));
			}
		});
	}

	/** Passes a message to the event loop if the memory budget allows. */
	private void handle(InetSocketAddress from, Message message, FrameReply reply) throws FrameRefusedException {
		long size = sizeOf(message);
		if (!this.memory.take(size)) {
			throw new FrameRefusedException(TransportDrop.BYTE_BUDGET,
					"the memory budget for inbound messages is exhausted");
		}
		this.context.runtime().execute(() -> {
			Request request = new Request(from, reply, size);
			try {
				this.context.metrics().messageReceived(message.type());
				this.reachability.onMessage(message);
				request.dispatch(message);
			}
			finally {
				request.handled();
			}
			logger.trace("Request from {}: {}", Addresses.format(from), message.type());
		});
	}

	private static long sizeOf(Message message) {
		if (message instanceof Message.PushPull state) {
			return state.userState().length + (long) NODE_BYTES * state.nodes().size();
		}
		if (message instanceof Message.Extension extension) {
			return extension.body().length;
		}
		return (message instanceof Message.User user) ? user.payload().length : 0;
	}

	private void dropped(DropReason reason, InetSocketAddress from) {
		// the source port differs for each connection
		this.context.refusals().dropped(reason, from.getAddress().getHostAddress());
	}

	private void send(FrameReply reply, Message message) {
		this.codecs.execute(() -> {
			byte[] frame = this.codec.encodeReply(message);
			this.context.runtime().execute(() -> {
				this.context.metrics().stream(Direction.OUT, frame.length);
				reply.send(frame);
			});
		});
	}

	/**
	 * Rejects a frame. As in memberlist, the response reveals a configuration error to
	 * the peer, even if it is encrypted with a key that the peer does not have.
	 */
	private void refuse(InetSocketAddress from, FrameRefusedException refusal, FrameReply reply) {
		dropped(refusal.reason(), from);
		if (refusal.reason() == WireDrop.NOT_ENCRYPTED || refusal.reason() == WireDrop.UNEXPECTED_ENCRYPTION
				|| refusal.reason() == WireDrop.DECRYPTION_FAILED) {
			send(reply, new Message.ErrorReply(String.valueOf(refusal.getMessage())));
		}
		else if (refusal.reason() == WireDrop.LABEL_MISMATCH) {
			reply.send(StreamCodec.encodeLabelRefusal());
		}
		else {
			reply.close();
		}
	}

	/** Handles the message of one stream, and answers it. */
	private final class Request {

		private final InetSocketAddress from;

		private final FrameReply reply;

		private long memory;

		/** Whether the message is still needed after its handler has returned. */
		private boolean merging;

		Request(InetSocketAddress from, FrameReply reply, long memory) {
			this.from = from;
			this.reply = reply;
			this.memory = memory;
		}

		private void handled() {
			if (!this.merging) {
				release();
			}
		}

		private void release() {
			InboundRequests.this.memory.add(-this.memory);
			this.memory = 0;
		}

		private void dispatch(Message message) {
			if (message instanceof Message.Ping ping) {
				ping(ping);
			}
			else if (message instanceof Message.PushPull state) {
				pushPull(state);
			}
			else if (message instanceof Message.Extension extension) {
				extension(extension.kind(), extension.body());
			}
			else if (message instanceof Message.User user) {
				this.reply.close();
				// memberlist does not deliver an empty message on a stream either
				if (user.payload().length > 0) {
					InboundRequests.this.delegateDispatcher.userMessage(user.payload());
				}
			}
			else {
				refuse();
			}
		}

		private void extension(Message.Extension.Kind kind, byte[] body) {
			switch (kind) {
				case WATCH ->
					InboundRequests.this.exits.accept(this.from, body, this.reply, InboundRequests.this.codec);
				case CHANNEL -> {
					this.reply.close();
					try {
						InboundRequests.this.extension.get().receive(new Message.Extension(kind, body));
					}
					catch (WireException ex) {
						dropped(ex.reason(), this.from);
					}
				}
				case SEGMENT, STATUS, RECIPIENT -> refuse();
			}
		}

		private void ping(Message.Ping ping) {
			Message.Ack ack = InboundRequests.this.pings.streamPing(ping);
			if (ack == null) {
				this.reply.close();
			}
			else {
				send(this.reply, ack);
			}
		}

		private void pushPull(Message.PushPull remote) {
			InboundRequests.this.pushPull.respond(this.from, remote, (state) -> send(this.reply, state),
					this.reply::close, this::release);
			this.merging = true;
		}

		private void refuse() {
			dropped(WireDrop.UNKNOWN_TYPE, this.from);
			this.reply.close();
		}

	}

}
