package io.membership.gossip.internal.probe;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.ExtensionMessage;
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
		void onProcessExit(long run);

		/**
		 * The watch could not be opened, or has ended without proof.
		 * @param wasStable whether it was open for at least a probe interval
		 */
		void onWatchFailed(boolean wasStable);

		/** The watch has reached its maximum age. */
		void onWatchExpired();

	}

	private final NodeContext context;

	private final Listener listener;

	private final Connection closeOnExitConnection = new Connection();

	private final Connection resetOnExitConnection = new Connection();

	private final long openedAtNanos;

	private boolean ended;

	private ExitWatch(NodeContext context, Listener listener) {
		this.context = context;
		this.listener = listener;
		this.openedAtNanos = context.now();
	}

	static ExitWatch open(NodeContext context, Streams streams, NodeRecord node, Duration maxAge, Listener listener) {
		ExitWatch watch = new ExitWatch(context, listener);
		Duration timeout = context.config().transport().tcpTimeout();
		streams.exchange(node.address(), createWatchMessage(encodeRequest(node.name, false)), timeout,
				watch.closeOnExitConnection);
		streams.exchange(node.address(), createWatchMessage(encodeRequest(node.name, true)), timeout,
				watch.resetOnExitConnection);
		context.pauseDetector().schedule(maxAge.toNanos(), () -> watch.closeAndReport(listener::onWatchExpired));
		return watch;
	}

	/**
	 * Returns the body of a request: whether to reset on exit, and the watched member.
	 */
	static byte[] encodeRequest(String name, boolean resetOnExit) {
		return new ByteWriter().u8(resetOnExit ? 1 : 0).raw(name.getBytes(StandardCharsets.UTF_8)).toByteArray();
	}

	/** Returns the acknowledgment of a request, which names the run that is watched. */
	static Message createReply(long run) {
		return createWatchMessage(ByteBuffer.allocate(Long.BYTES).putLong(run).array());
	}

	private static Message createWatchMessage(byte[] body) {
		return new ExtensionMessage(ExtensionMessage.Kind.WATCH, body);
	}

	void close() {
		this.ended = true;
		this.closeOnExitConnection.close();
		this.resetOnExitConnection.close();
	}

	private void closeAndReport(Runnable report) {
		if (!this.ended) {
			close();
			report.run();
		}
	}

	private void reportExitIfProven() {
		long run = this.closeOnExitConnection.peerRunId;
		if (this.closeOnExitConnection.isAcknowledged() && run == this.resetOnExitConnection.peerRunId
				&& this.closeOnExitConnection.termination == Termination.CLOSED
				&& this.resetOnExitConnection.termination == Termination.RESET) {
			closeAndReport(() -> this.listener.onProcessExit(run));
		}
	}

	private void reportWatchFailure() {
		boolean stable = this.closeOnExitConnection.isAcknowledged() && this.resetOnExitConnection.isAcknowledged()
				&& this.context.now() - this.openedAtNanos > this.context.config().probe().interval().toNanos();
		closeAndReport(() -> this.listener.onWatchFailed(stable));
	}

	private enum Termination {

		NONE, CLOSED, RESET

	}

	private final class Connection implements Streams.ReplyHandler {

		private @Nullable Runnable closeAction;

		/** The run that acknowledged the connection; 0 until then. */
		private long peerRunId;

		private Termination termination = Termination.NONE;

		private void close() {
			if (this.closeAction != null) {
				this.closeAction.run();
				this.closeAction = null;
			}
		}

		@Override
		public boolean keepOpen(Runnable close) {
			this.closeAction = ExitWatch.this.ended ? null : close;
			return !ExitWatch.this.ended;
		}

		@Override
		public void onReply(Message reply) {
			if (reply instanceof ExtensionMessage extension && extension.kind() == ExtensionMessage.Kind.WATCH
					&& extension.body().length >= Long.BYTES) {
				this.peerRunId = ByteBuffer.wrap(extension.body()).getLong();
				reportExitIfProven();
			}
			else {
				reportWatchFailure();
			}
		}

		@Override
		public void onClosed(boolean reset) {
			this.termination = reset ? Termination.RESET : Termination.CLOSED;
			reportExitIfProven();
			// Wait before giving up on the proof, because the packet that ends the other
			// connection may have to be retransmitted.
			ExitWatch.this.context.pauseDetector()
				.schedule(ExitWatch.this.context.config().probe().timeout().toNanos(),
						ExitWatch.this::reportWatchFailure);
		}

		@Override
		public void onFailure(IOException cause) {
			reportWatchFailure();
		}

		boolean isAcknowledged() {
			return this.peerRunId != 0;
		}

	}

}
