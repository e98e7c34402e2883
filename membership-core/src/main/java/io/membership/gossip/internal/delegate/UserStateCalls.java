package io.membership.gossip.internal.delegate;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.membership.gossip.UserDelegate;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.internal.runtime.AsyncCall;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.MessageLimits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls {@link UserDelegate#localState}, one call at a time. One result serves all
 * earlier requests that have the same join flag. Confined to the event loop.
 */
final class UserStateCalls {

	private static final Logger logger = LoggerFactory.getLogger(UserStateCalls.class);

	private static final String FALLBACK = "joins are refused, and other exchanges send the previous state";

	private record Request(long id, boolean join, Consumer<byte @Nullable []> consumer) {
	}

	private final NodeContext context;

	private final AsyncCall call;

	private final Consumer<byte[]> resultListener;

	private final Deque<Request> requests = new ArrayDeque<>();

	private long nextRequestId;

	/**
	 * Creates the caller.
	 * @param resultListener receives each state, even if no request waits for it any more
	 */
	UserStateCalls(NodeContext context, Executor executor, Consumer<byte[]> resultListener) {
		this.context = context;
		this.call = new AsyncCall(context.runtime(), executor);
		this.resultListener = resultListener;
	}

	/**
	 * Requests the state.
	 * @param consumer receives it in a later task; {@code null} if the delegate has
	 * failed
	 * @return withdraws the request
	 */
	Cancellable request(UserDelegate delegate, boolean join, Consumer<byte @Nullable []> consumer) {
		Request request = new Request(this.nextRequestId++, join, consumer);
		this.requests.add(request);
		startCall(delegate);
		return () -> this.requests.remove(request);
	}

	private void startCall(UserDelegate delegate) {
		if (this.call.isInProgress() || this.requests.isEmpty()) {
			return;
		}
		boolean join = this.requests.element().join();
		// The result may lack changes that are made after this call starts, so requests
		// that arrive later wait for the next call.
		long next = this.nextRequestId;
		this.call.<byte[]>start(() -> fetch(delegate, join), (state) -> {
			if (state != null) {
				this.resultListener.accept(state);
			}
			List<Request> served = this.requests.stream()
				.filter((request) -> request.join() == join && request.id() < next)
				.toList();
			this.requests.removeAll(served);
			served.forEach((request) -> request.consumer().accept(state));
			startCall(delegate);
		});
	}

	private byte @Nullable [] fetch(UserDelegate delegate, boolean join) {
		try {
			byte[] state = delegate.localState(join);
			if (state.length <= MessageLimits.MAX_USER_BYTES) {
				return state;
			}
			logger.warn("The application's state has {} bytes, which exceeds the push/pull limit of {} bytes; {}",
					state.length, MessageLimits.MAX_USER_BYTES, FALLBACK);
		}
		catch (Throwable ex) {
			this.context.metrics().listenerMetrics().recordFailure();
			logger.error("UserDelegate.localState has thrown an exception; {}", FALLBACK, SafeText.printable(ex));
		}
		return null;
	}

}
