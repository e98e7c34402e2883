package io.membership.gossip.internal.probe;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.wire.ByteWriter;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Two idle connections to another member that prove the exit of its process.
 * <p>
 * The peer sets a linger time of zero on one of them. When its process exits, its kernel
 * therefore resets that connection and closes the other one in order. A firewall or a
 * proxy cannot see socket options, so it ends both in the same way, or neither. The peer
 * acknowledges each connection first, because a proxy that closes a connection with
 * unread data resets it. Confined to the event loop.
 */
final class ExitWatch {

	/** Receives the end of a watch: at most one call, and none after {@link #close}. */
	interface Listener {

		/** The process of this run has exited. */
		void exited(long run);

		/**
		 * The watch could not be opened, or has ended without proof.
		 * @param wasStable whether it was open for at least a probe interval
		 */
		void failed(boolean wasStable);

		/** The watch has reached its maximum age. */
		void expired();

	}

	private final NodeContext context;

	private final Listener listener;

	private final Connection orderly = new Connection();

	private final Connection abortive = new Connection();

	private final long opened;

	private boolean ended;

	private ExitWatch(NodeContext context, Listener listener) {
		this.context = context;
		this.listener = listener;
		this.opened = context.now();
	}

	static ExitWatch open(NodeContext context, Streams streams, NodeRecord node, Duration maxAge, Listener listener) {
		ExitWatch watch = new ExitWatch(context, listener);
		Duration timeout = context.config().transport().tcpTimeout();
		streams.exchange(node.address(), message(request(node.name, false)), timeout, watch.orderly);
		streams.exchange(node.address(), message(request(node.name, true)), timeout, watch.abortive);
		context.pauses().after(maxAge.toNanos(), () -> watch.end(listener::expired));
		return watch;
	}

	/**
	 * Returns the body of a request: whether to reset on exit, and the watched member.
	 */
	static byte[] request(String name, boolean resetOnExit) {
		return new ByteWriter().u8(resetOnExit ? 1 : 0).raw(name.getBytes(StandardCharsets.UTF_8)).toByteArray();
	}

	/** Returns the acknowledgment of a request, which names the run that is watched. */
	static Message reply(long run) {
		return message(ByteBuffer.allocate(Long.BYTES).putLong(run).array());
	}

	private static Message message(byte[] body) {
		return new Message.Extension(Message.Extension.Kind.WATCH, body);
	}

	void close() {
		this.ended = true;
		this.orderly.close();
		this.abortive.close();
	}

	private void end(Runnable report) {
		if (!this.ended) {
			close();
			report.run();
		}
	}

	private void evaluate() {
		long run = this.orderly.run;
		if (this.orderly.isAcknowledged() && run == this.abortive.run && this.orderly.end == End.CLOSED
				&& this.abortive.end == End.RESET) {
			end(() -> this.listener.exited(run));
		}
	}

	private void fail() {
		boolean stable = this.orderly.isAcknowledged() && this.abortive.isAcknowledged()
				&& this.context.now() - this.opened > this.context.config().probe().interval().toNanos();
		end(() -> this.listener.failed(stable));
	}

	private enum End {

		NONE, CLOSED, RESET

	}

	private final class Connection implements Streams.ReplyHandler {

		private @Nullable Runnable close;

		/** The run that acknowledged the connection; 0 until then. */
		private long run;

		private End end = End.NONE;

		private void close() {
			if (this.close != null) {
				this.close.run();
				this.close = null;
			}
		}

		@Override
		public boolean keepOpen(Runnable close) {
			this.close = ExitWatch.this.ended ? null : close;
			return !ExitWatch.this.ended;
		}

		@Override
		public void replied(Message reply) {
			if (reply instanceof Message.Extension extension && extension.kind() == Message.Extension.Kind.WATCH
					&& extension.body().length >= Long.BYTES) {
				this.run = ByteBuffer.wrap(extension.body()).getLong();
				evaluate();
			}
			else {
				fail();
			}
		}

		@Override
		public void closed(boolean reset) {
			this.end = reset ? End.RESET : End.CLOSED;
			evaluate();
			// the end of the other connection may need a retransmission
			ExitWatch.this.context.pauses()
				.after(ExitWatch.this.context.config().probe().timeout().toNanos(), ExitWatch.this::fail);
		}

		@Override
		public void failed(IOException cause) {
			fail();
		}

		boolean isAcknowledged() {
			return this.run != 0;
		}

	}

}
