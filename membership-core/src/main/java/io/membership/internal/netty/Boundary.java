package io.membership.internal.netty;

import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Catches exceptions from the code above the transport, so that one bad packet or task
 * does not stop the member. They are counted, and logged at most once a second. An
 * {@link OutOfMemoryError} is fatal instead, because it may have interrupted any timer or
 * state change. One instance per member, confined to the event loop except for
 * {@link #failure}.
 */
final class Boundary {

	private static final Logger logger = LoggerFactory.getLogger(NettyTransport.class);

	private static final long LOG_INTERVAL = TimeUnit.SECONDS.toNanos(1);

	private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

	private @Nullable TransportHandler handler;

	private boolean logged;

	private long loggedAt;

	private long unlogged;

	/** Sets the handler that counts drops; {@code null} stops the counting. */
	void handler(@Nullable TransportHandler handler) {
		this.handler = handler;
	}

	/**
	 * Counts and logs an exception.
	 * @param where the code that failed
	 * @param thrown the exception
	 */
	void caught(Part where, Throwable thrown) {
		if (thrown instanceof OutOfMemoryError) {
			fail(thrown);
			return;
		}
		dropped(TransportDrop.INTERNAL_ERROR, null);
		log(where, thrown);
	}

	/** Logs an unrecoverable error and completes {@link #failure()}, once. */
	void fail(Throwable cause) {
		if (this.failure.isDone()) {
			return;
		}
		try {
			logger.error("The event loop of a cluster member has failed; the member stops", cause);
		}
		finally {
			this.failure.complete(cause);
		}
	}

	CompletionStage<Throwable> failure() {
		return this.failure.minimalCompletionStage();
	}

	/** Reports a drop to the handler, if one is set. */
	void dropped(DropReason reason, @Nullable InetSocketAddress from) {
		if (this.handler == null) {
			return;
		}
		try {
			this.handler.dropped(reason, from);
		}
		catch (Throwable ex) {
			log(Part.COUNTER, ex);
		}
	}

	private void log(Part where, Throwable thrown) {
		long now = System.nanoTime();
		if (this.logged && now - this.loggedAt < LOG_INTERVAL) {
			this.unlogged++;
			return;
		}
		logger.error("Unexpected error on the event loop; the current packet, frame or task is dropped "
				+ "(in {}, {} earlier errors not logged)", where, this.unlogged, thrown);
		this.logged = true;
		this.loggedAt = now;
		this.unlogged = 0;
	}

	/** The code in which an error was caught. */
	enum Part {

		TASK, TIMER, PACKET, REQUEST, FRAME, REPLY, CALLBACK, COUNTER

	}

}
