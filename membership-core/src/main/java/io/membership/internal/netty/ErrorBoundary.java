package io.membership.internal.netty;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.stream.StreamErrors;
import io.membership.internal.spi.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what an unexpected exception means for a member. Code that it has interrupted
 * may have left a flag set or a timer unscheduled, so the member fails rather than
 * continuing half working.
 * <p>
 * Decoders change no state, so their exceptions only drop the input. Neither a lack of
 * threads or sockets nor an exception from application code gets this far.
 * <p>
 * One instance per member, confined to the event loop except for failing the member.
 */
final class ErrorBoundary implements StreamErrors {

	private static final Logger logger = LoggerFactory.getLogger(NettyTransport.class);

	private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

	private @Nullable TransportHandler handler;

	private final RateLimit logLimit = new RateLimit(Duration.ofSeconds(1));

	/** Sets the handler that counts drops; {@code null} stops the counting. */
	void setHandler(@Nullable TransportHandler handler) {
		this.handler = handler;
	}

	@Nullable TransportHandler handler() {
		return this.handler;
	}

	@Override
	public void runCatching(Runnable task) {
		try {
			task.run();
		}
		catch (Throwable ex) {
			failMember(ex);
		}
	}

	@Override
	public void onDecodingException(Throwable thrown) {
		if (thrown instanceof OutOfMemoryError || thrown instanceof LinkageError) {
			failMember(thrown);
			return;
		}
		reportDrop(TransportDrop.INTERNAL_ERROR, null);
		logRateLimited(thrown);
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

	@Override
	public void reportDrop(DropReason reason, @Nullable InetSocketAddress from) {
		if (this.handler == null) {
			return;
		}
		try {
			this.handler.onDropped(reason, from);
		}
		catch (Throwable ex) {
			logRateLimited(ex);
		}
	}

	private void logRateLimited(Throwable thrown) {
		if (this.logLimit.tryAcquire(System.nanoTime())) {
			logger.error("Unexpected error on the event loop; the current packet or frame is dropped "
					+ "({} earlier errors not logged)", this.logLimit.takeSuppressed(), thrown);
		}
	}

}
