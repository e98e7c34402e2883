package io.membership.internal.spi;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * A message that waits for its turn on a link. Its methods are called on the event loop,
 * never from within the call that queues it. Unless it is withdrawn or the member stops,
 * exactly one of {@link #acknowledged} and {@link #failed} is called.
 *
 * @param <M> the type of the message
 */
public interface Transfer<M> {

	/**
	 * Called at most once, when its turn has come.
	 * @return a user or extension message, or {@code null} to withdraw it
	 */
	@Nullable M message();

	/** The peer has read the message. */
	default void acknowledged() {
	}

	/**
	 * The connection broke, was silent or was refused, possibly before the turn of the
	 * message. If its turn had come, it may still have arrived.
	 * @param cause a {@link java.net.SocketTimeoutException} if the peer was silent
	 */
	default void failed(IOException cause) {
	}

}
