package io.membership.internal.runtime;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Carries whole packets (UDP), whole stream frames (TCP, one request and at most one
 * reply a connection), and large packets on links (TCP, kept open). A transport is bound
 * when it is created and delivers nothing until {@link #start} is called. It owns the
 * event loop of the member.
 * <p>
 * {@link #sendPacket}, {@link #sendFrame}, {@link #exchange} and {@link #sendOnLink} must
 * be called on the event loop, and every callback runs on the event loop. Byte arrays
 * passed to either side belong to the receiver and are not changed afterwards.
 */
public interface Transport {

	/**
	 * Returns the event loop, clock and randomness of the member that uses this
	 * transport.
	 * @return the runtime
	 */
	NodeRuntime runtime();

	/** Returns the address that the sockets are bound to; its port is never zero. */
	InetSocketAddress boundAddress();

	/**
	 * Returns the network of the machine that the sockets are on.
	 * @return the network; one without interfaces if the transport knows none
	 */
	default HostNetwork hostNetwork() {
		return HostNetwork.NONE;
	}

	/**
	 * Starts delivering inbound packets and frames to the handler. Called once, on any
	 * thread. Exchanges can begin as soon as it returns.
	 * @param handler receives packets and frames on the event loop
	 */
	void start(TransportHandler handler);

	/**
	 * Sends one packet, best effort.
	 * @param to the destination
	 * @param packet the whole datagram
	 * @param onFailure called on the event loop when the packet could not be written
	 * (never synchronously), or {@code null}
	 */
	void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure);

	/**
	 * Reports that a peer is alive but did not answer a packet. A transport that sends
	 * packets on a connection replaces it, unless it can detect a stall itself.
	 */
	default void reconnectIfStalled(InetSocketAddress peer) {
	}

	/**
	 * Connects, writes one frame, and waits for the peer to close.
	 * @param to the destination
	 * @param frame the whole frame
	 * @param timeout limit for the whole operation
	 * @param callback called exactly once, with an empty reply after the peer has closed
	 */
	void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback);

	/**
	 * Connects, writes one request frame, reads one reply frame, and closes.
	 * @param to the destination
	 * @param request the whole request frame
	 * @param timeout limit for the whole operation: connect, write and read together
	 * @param callback called exactly once
	 */
	void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback);

	/**
	 * Queues a packet of any size for the link to a member, which opens on first use and
	 * closes when it is idle. Packets keep their order while the link lasts.
	 * @param member the name of the member
	 * @param to its address
	 * @param transfer called later, never from within this method
	 */
	void sendOnLink(String member, InetSocketAddress to, LinkTransfer transfer);

	/**
	 * Runs the tasks that were queued before this call, and then closes the sockets and
	 * stops the event loop of this member. After a {@linkplain NodeRuntime#failure()
	 * failure}, those tasks may be dropped. Nothing is delivered and no callback is
	 * called after the returned stage has completed. Idempotent; may be called from any
	 * thread.
	 * @return completes when the ports are free again
	 */
	CompletionStage<Void> close();

	/** Receives the failure to write a packet. */
	@FunctionalInterface
	interface FailureCallback {

		/** The packet could not be written. */
		void failed(Throwable cause);

	}

	/** A packet that waits for its turn on a link. */
	interface LinkTransfer extends FailureCallback {

		/**
		 * Returns the short packet that opens a link by answering the peer's challenge.
		 */
		byte[] greeting(byte[] challenge);

		/**
		 * Called at most once, when its turn has come.
		 * @return the packet, or {@code null} to withdraw it
		 */
		byte @Nullable [] packet();

		/** The handler of the peer has accepted the packet. */
		void acknowledged();

	}

	/** Outcome of a stream operation. */
	interface ExchangeCallback extends ConnectionListener {

		/**
		 * The operation succeeded.
		 * @param reply the reply frame; empty for {@link Transport#sendFrame}
		 */
		void completed(byte[] reply);

		/**
		 * Called instead of {@link #completed(byte[])} if the reply still counts against
		 * the byte budget. A callback that queues the reply must override this method.
		 * @param reply the reply frame
		 * @param release returns its bytes to the budget; must be called on the event
		 * loop
		 */
		default void completed(byte[] reply, Runnable release) {
			release.run();
			completed(reply);
		}

		/**
		 * The operation failed: connection refused (a {@link java.net.ConnectException},
		 * which no other failure is) or reset, timeout, reply refused by the scanner, or
		 * the peer closed before a complete reply had arrived
		 * ({@link java.io.EOFException}).
		 */
		void failed(Throwable cause);

	}

	/** Observes the connection of an exchange. */
	interface ConnectionListener {

		/**
		 * Called when the peer's host has accepted the connection, if a TLS handshake
		 * must finish before {@link #onConnected()}. A paused peer gets no further.
		 */
		default void onHandshaking() {
		}

		/**
		 * Called when the peer has accepted the connection, before the frame is written.
		 * @return whether to write it; otherwise the operation fails
		 */
		default boolean onConnected() {
			return true;
		}

		/**
		 * Called when a reply has arrived, before {@link ExchangeCallback#completed}. A
		 * stream that is kept open has no timeout.
		 * @param close closes the stream if it is kept open; must be called on the event
		 * loop
		 * @return whether to keep the stream open
		 * @see TransportHandler.FrameReply#sendAndKeepOpen
		 */
		default boolean keepOpen(Runnable close) {
			return false;
		}

		/**
		 * Called when the peer or the network has ended a stream that was kept open.
		 * @param reset whether it was aborted (TCP's RST) rather than closed in order
		 * (FIN)
		 */
		default void onClosed(boolean reset) {
		}

	}

}
