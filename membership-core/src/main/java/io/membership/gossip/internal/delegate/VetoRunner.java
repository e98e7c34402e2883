package io.membership.gossip.internal.delegate;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.node.ProtocolLayer;
import io.membership.internal.spi.LimitedExecutor;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls one delegate that can veto. It may block, so it always runs off the event loop,
 * even for a {@link ProtocolLayer}, and the result is passed back to the loop.
 */
public final class VetoRunner {

	private static final Logger logger = LoggerFactory.getLogger(VetoRunner.class);

	private static final int MAX_CONCURRENT_CALLS = 2;

	private final NodeContext context;

	private final Executor executor;

	private final RunningListeners delegateCalls;

	public VetoRunner(NodeContext context, RunningListeners delegateCalls) {
		this.context = context;
		this.delegateCalls = delegateCalls;
		this.executor = new LimitedExecutor(context.runtime().blockingExecutor(), MAX_CONCURRENT_CALLS);
	}

	/**
	 * Calls a delegate. An exception counts as a veto.
	 * @param delegateCall returns the reason for the veto, or {@code null} to agree
	 * @param answer receives that result on the event loop
	 */
	public void callDelegateAsync(Supplier<@Nullable String> delegateCall, Consumer<@Nullable String> answer) {
		this.executor.execute(() -> this.delegateCalls.run(() -> {
			String veto = callDelegate(delegateCall);
			this.context.runtime().execute(() -> answer.accept(veto));
		}));
	}

	private @Nullable String callDelegate(Supplier<@Nullable String> delegateCall) {
		try {
			return delegateCall.get();
		}
		catch (Throwable ex) {
			this.context.metrics().listenerMetrics().recordFailure();
			logger.error("A merge or alive delegate has thrown an exception, which counts as a veto",
					SafeText.printable(ex));
			return "the delegate failed: " + ex.getClass().getName();
		}
	}

}
