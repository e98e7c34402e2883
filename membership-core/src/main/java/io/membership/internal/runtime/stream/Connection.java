package io.membership.internal.runtime.stream;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

import org.jspecify.annotations.Nullable;

/** One end of a TCP connection, with TLS if configured. Confined to the event loop. */
public interface Connection {

	/** Replaces the listener. */
	void setListener(Listener listener);

	/**
	 * Queues bytes of any length until the next {@link #flush}.
	 * @param bytes must not be changed afterwards
	 * @param written called when the operating system has taken all of them, if it does
	 */
	void write(byte[] bytes, Runnable written);

	/** Starts to send the queued bytes. */
	void flush();

	/** Returns whether so few bytes are queued that more should be written. */
	boolean isWritable();

	/** Ends the output (FIN), and leaves the input open. */
	void shutdownOutput();

	/** Chooses whether the exit of this process resets the connection or closes it. */
	void setResetOnExit(boolean reset);

	/** Closes in order (FIN). The listener is not called again. Idempotent. */
	void close();

	/** Aborts (RST), and discards what is unsent. The listener is not called again. */
	void reset();

	/** Receives the events of a connection, and closes it in the end. */
	interface Listener {

		/**
		 * The peer's host has accepted a connection. Without TLS, this may follow
		 * {@link #onConnected()} or be omitted.
		 */
		default void onAccepted() {
		}

		/** A connection that this member has opened is ready. */
		default void onConnected() {
		}

		/** Receives at least one byte. The buffer is valid only during the call. */
		void onData(ByteBuffer data);

		/** The connection has become writable again. */
		default void onWritable() {
		}

		/** The peer has ended its output (FIN). */
		void onEndOfInput();

		/**
		 * The connection could not be opened, or has ended.
		 * @param cause the error; {@code null} if there was none
		 */
		void onClosed(@Nullable IOException cause);

	}

	/** Opens connections. */
	@FunctionalInterface
	interface Dialer {

		/**
		 * Starts to connect, without a timeout. The listener is called only after this
		 * method has returned.
		 * @param to a resolved address
		 */
		Connection connect(InetSocketAddress to, Listener listener);

	}

}
