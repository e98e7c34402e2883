package io.membership.internal.runtime;

import java.net.InetSocketAddress;

import org.jspecify.annotations.Nullable;

/**
 * Handles the inbound traffic of a {@link Transport}. All methods are called on the event
 * loop, except {@link #requestScanner()} and {@link #replyScanner()}, which may be called
 * on any thread and return a new scanner each time.
 */
public interface TransportHandler {

	/**
	 * Called when a datagram has arrived.
	 * @param from the sender's socket address
	 * @param packet the whole datagram, owned by the handler
	 */
	void onPacket(InetSocketAddress from, byte[] packet);

	/**
	 * Returns whether a packet has the label and the key of the cluster, without handling
	 * it. Only such a packet makes its connection persistent.
	 */
	default boolean isAuthentic(byte[] packet) {
		return true;
	}

	/**
	 * Called when the first packet has arrived on a link.
	 * @param challenge the random bytes that this member has sent on the link
	 * @return whether the packet is authentic and answers them; otherwise the link is
	 * reset
	 */
	default boolean onLinkGreeting(InetSocketAddress from, byte[] packet, byte[] challenge) {
		return false;
	}

	/**
	 * Called when a later packet has arrived on a link.
	 * @param from the sender's socket address, whose port is not the one it listens on
	 * @param packet the whole packet, owned by the handler
	 * @return whether it is authentic and was handled; otherwise the link is reset
	 */
	default boolean onLinkPacket(InetSocketAddress from, byte[] packet) {
		return false;
	}

	/**
	 * Called when a whole request frame has arrived on an inbound stream.
	 * @param from the sender's socket address
	 * @param frame the whole frame, owned by the handler
	 * @param reply answers with at most one frame; the handler must call one of its
	 * methods exactly once, now or later. Until then, the request counts against the
	 * limits, even if its stream has ended
	 */
	void onFrame(InetSocketAddress from, byte[] frame, FrameReply reply);

	/**
	 * Called when the transport has dropped traffic or a connection.
	 * @param reason the reason
	 * @param from the peer's socket address, or {@code null} if it is not known
	 */
	void onDropped(DropReason reason, @Nullable InetSocketAddress from);

	/**
	 * Returns whether the member has found its cluster. Until then, it closes the
	 * connection of a peer with other settings without a refusal, because its own
	 * settings may be the wrong ones.
	 */
	default boolean isEstablished() {
		return true;
	}

	/** Returns the hash of the application's name for refusals, or 0 if it is unknown. */
	default int application() {
		return 0;
	}

	/**
	 * Creates the scanner that finds the end of a request frame on an inbound stream.
	 * @return a new scanner
	 */
	FrameScanner requestScanner();

	/**
	 * Creates the scanner that finds the end of a reply frame on an outbound stream.
	 * @return a new scanner
	 */
	FrameScanner replyScanner();

	/** Answers one inbound frame. Called on the event loop. */
	interface FrameReply {

		/**
		 * Writes the reply frame, then closes the stream.
		 * @param frame the whole frame
		 */
		void send(byte[] frame);

		/** Closes the stream without a reply. */
		void close();

		/** Resets the stream, because the peer takes an orderly close for delivery. */
		default void abort() {
			close();
		}

		/**
		 * Writes the reply frame and keeps the stream open, without a timeout, until
		 * either side closes it. A transport that cannot do so closes the stream.
		 * @param frame the whole frame, a few bytes long
		 * @param resetOnExit whether the stream is aborted (TCP's RST) rather than closed
		 * in order (FIN) if the process exits or the transport is closed. In all other
		 * cases it is closed in order
		 */
		default void sendAndKeepOpen(byte[] frame, boolean resetOnExit) {
			close();
		}

	}

}
