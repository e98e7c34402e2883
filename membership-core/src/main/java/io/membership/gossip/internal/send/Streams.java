package io.membership.gossip.internal.send;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Direction;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.RefusalTrailer;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.LimitedExecutor;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StreamCodec;
import io.membership.internal.wire.WireDrop;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages on streams. Confined to the event loop, but encodes and decodes on other
 * threads, because that takes time in proportion to the size of the cluster.
 */
public final class Streams {

	/** Receives the result of a request, on the event loop. */
	public interface ReplyHandler extends Transport.ConnectionListener {

		/**
		 * Receives the answer of the peer.
		 * @param reply the answer, never an error reply
		 */
		void onReply(Message reply);

		/**
		 * Called when there is no usable response.
		 */
		void onFailure(IOException cause);

		static ReplyHandler of(Consumer<Message> replyAction, Consumer<IOException> failureAction) {
			return new ReplyHandler() {

				@Override
				public void onReply(Message reply) {
					replyAction.accept(reply);
				}

				@Override
				public void onFailure(IOException cause) {
					failureAction.accept(cause);
				}

			};
		}

	}

	private static final byte[] HTTP_REQUEST_TERMINATOR = { '\r', '\n', '\r', '\n' };

	private static final int CODEC_THREADS = 4;

	private final Executor codecExecutor;

	private final Transport transport;

	private final NodeRuntime runtime;

	private final StreamCodec codec;

	private final MemberlistMetrics metrics;

	public Streams(Transport transport, StreamCodec codec, MemberlistMetrics metrics) {
		this.transport = transport;
		this.runtime = transport.runtime();
		this.codecExecutor = new LimitedExecutor(this.runtime.blockingExecutor(), CODEC_THREADS);
		this.codec = codec;
		this.metrics = metrics;
	}

	/** Sends a request and waits for the reply. */
	public void exchange(InetSocketAddress to, Message request, Duration timeout, ReplyHandler handler) {
		encodeRequestAsync(request, handler::onFailure, (frame) -> exchange(to, frame, timeout, handler));
	}

	/**
	 * Sends a request to a port that may belong to another program. An empty line follows
	 * the frame: members ignore it, and an HTTP server stops waiting and responds.
	 */
	public void exchangeWithUnknownService(InetSocketAddress to, Message request, Duration timeout,
			ReplyHandler handler) {
		encodeRequestAsync(request, handler::onFailure,
				(frame) -> exchange(to,
						ByteBuffer.allocate(frame.length + HTTP_REQUEST_TERMINATOR.length)
							.put(frame)
							.put(HTTP_REQUEST_TERMINATOR)
							.array(),
						timeout, handler));
	}

	private void exchange(InetSocketAddress to, byte[] frame, Duration timeout, ReplyHandler handler) {
		this.transport.exchange(to, frame, timeout,
				new Callback(handler, (cause) -> countAndFail(cause, handler), (reply, release) -> {
					this.metrics.addBytes(Direction.IN, reply.length);
					decodeReplyAsync(reply, release, handler);
				}));
	}

	/** Sends a message that is not answered. */
	public void send(InetSocketAddress to, Message message, Duration timeout, Runnable sent,
			Consumer<IOException> failed) {
		encodeRequestAsync(message, failed,
				(frame) -> this.transport.sendFrame(to, frame, timeout, new Callback(null, failed, (reply, release) -> {
					release.run();
					sent.run();
				})));
	}

	/** Lets the transport replace a stalled packet connection to a peer. */
	public void reconnect(InetSocketAddress peer) {
		this.transport.reconnectIfStalled(peer);
	}

	/**
	 * Returns whether a request failed because the connection was refused. Usually no
	 * process is listening, but a firewall can refuse it too.
	 */
	public static boolean isConnectionRefused(IOException cause) {
		return cause instanceof ConnectException;
	}

	private void encodeRequestAsync(Message message, Consumer<IOException> failed, Consumer<byte[]> encoded) {
		this.codecExecutor.execute(() -> {
			try {
				byte[] frame = this.codec.encodeRequest(message);
				this.runtime.execute(() -> {
					this.metrics.addBytes(Direction.OUT, frame.length);
					encoded.accept(frame);
				});
			}
			catch (RuntimeException | OutOfMemoryError ex) {
				this.runtime.execute(() -> failed.accept(asIoException(ex)));
			}
		});
	}

	private void decodeReplyAsync(byte[] frame, Runnable releaseFrame, ReplyHandler handler) {
		this.codecExecutor.execute(() -> {
			Runnable notification = decodeReply(frame, handler);
			this.runtime.execute(() -> {
				releaseFrame.run();
				notification.run();
			});
		});
	}

	/** Decodes a reply, and returns the task that passes the result to the handler. */
	private Runnable decodeReply(byte[] frame, ReplyHandler handler) {
		int application = RefusalTrailer.read(ByteBuffer.wrap(frame));
		try {
			Message reply = this.codec.decodeReply(frame);
			return () -> deliverReply(reply, application, handler);
		}
		catch (FrameRefusedException ex) {
			this.metrics.increment(ex.reason());
			return () -> handler.onFailure(ex.withApplication(application));
		}
		catch (RuntimeException | StackOverflowError | OutOfMemoryError ex) {
			return () -> handler.onFailure(asIoException(ex));
		}
	}

	private void deliverReply(Message reply, int application, ReplyHandler handler) {
		this.metrics.countReceivedMessage(reply.type());
		if (reply instanceof Message.ErrorReply error) {
			String text = "the peer refused the request: " + SafeText.of(error.error());
			WireDrop mismatch = StreamCodec.mismatchOf(error);
			countAndFail(
					(mismatch != null) ? new FrameRefusedException(mismatch, text, application) : new IOException(text),
					handler);
		}
		else {
			handler.onReply(reply);
		}
	}

	/** Counts a refusal on this side too, because the peer may not be monitored. */
	private void countAndFail(IOException cause, ReplyHandler handler) {
		if (cause instanceof FrameRefusedException refusal && RefusalAdvice.isMismatch(cause)) {
			this.metrics.increment(refusal.reason());
		}
		handler.onFailure(cause);
	}

	private record Callback(@Nullable ReplyHandler handler, Consumer<IOException> onFailure,
			BiConsumer<byte[], Runnable> onReply) implements Transport.ExchangeCallback {

		@Override
		public void onHandshaking() {
			if (this.handler != null) {
				this.handler.onHandshaking();
			}
		}

		@Override
		public boolean onConnected() {
			return this.handler == null || this.handler.onConnected();
		}

		@Override
		public boolean keepOpen(Runnable close) {
			return this.handler != null && this.handler.keepOpen(close);
		}

		@Override
		public void onClosed(boolean reset) {
			if (this.handler != null) {
				this.handler.onClosed(reset);
			}
		}

		@Override
		public void completed(byte[] reply) {
			completed(reply, () -> {
			});
		}

		@Override
		public void completed(byte[] reply, Runnable release) {
			this.onReply.accept(reply, release);
		}

		@Override
		public void failed(Throwable cause) {
			this.onFailure.accept(asIoException(cause));
		}

	}

	static IOException asIoException(Throwable cause) {
		return (cause instanceof IOException io) ? io : new IOException(cause.toString(), cause);
	}

}
