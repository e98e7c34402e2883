package io.membership.internal.netty;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.RateLimit;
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
final class ErrorBoundary {

	private static final Logger logger = LoggerFactory.getLogger(NettyTransport.class);

	private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

	private @Nullable TransportHandler handler;

	private final RateLimit logLimit = new RateLimit(Duration.ofSeconds(1));

	/** Sets the handler that counts drops; {@code null} stops the counting. */
	void setHandler(@Nullable TransportHandler handler) {
		this.handler = handler;
	}

	void runCatching(ErrorSource where, Runnable task) {
		try {
			task.run();
		}
		catch (Throwable ex) {
			onException(where, ex);
		}
	}

	/**
	 * Counts and logs an exception.
	 * @param where the code that failed
	 * @param thrown the exception
	 */
	void onException(ErrorSource where, Throwable thrown) {
		if (thrown instanceof OutOfMemoryError) {
			failMember(thrown);
			return;
		}
		reportDrop(TransportDrop.INTERNAL_ERROR, null);
		logRateLimited(where, thrown);
	}

	/** Logs an unrecoverable error and completes {@link #failure()}, once. */
	void failMember(Throwable cause) {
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
	void reportDrop(DropReason reason, @Nullable InetSocketAddress from) {
		if (this.handler == null) {
			return;
		}
		try {
			this.handler.onDropped(reason, from);
		}
		catch (Throwable ex) {
			logRateLimited(ErrorSource.COUNTER, ex);
		}
	}

	private void logRateLimited(ErrorSource where, Throwable thrown) {
		if (this.logLimit.tryAcquire(System.nanoTime())) {
			logger.error("Unexpected error on the event loop; the current packet, frame or task is dropped "
					+ "(in {}, {} earlier errors not logged)", where, this.logLimit.takeSuppressed(), thrown);
		}
	}

	/** The code in which an error was caught. */
	enum ErrorSource {

		TASK, TIMER, PACKET, REQUEST, FRAME, REPLY, CALLBACK, COUNTER

	}

}
