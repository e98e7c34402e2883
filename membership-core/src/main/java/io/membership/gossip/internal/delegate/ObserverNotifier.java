package io.membership.gossip.internal.delegate;

import java.time.Duration;

import io.membership.gossip.GossipObserver;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.node.ProtocolLayer;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.RunningListeners;
import org.jspecify.annotations.Nullable;

/**
 * Reports measurements to the application's {@link GossipObserver} off the event loop,
 * even if that observer belongs to a {@link ProtocolLayer}. Its mailbox has separate
 * metrics, because a dropped measurement is not a missed event. For the same reason, a
 * shutdown does not wait for the observer.
 */
final class ObserverNotifier {

	/** Enough for a burst of probes; any more measurements are dropped. */
	private static final int MAILBOX_CAPACITY = 1024;

	private final @Nullable GossipObserver observer;

	private final Mailbox<Runnable> mailbox;

	ObserverNotifier(NodeContext context, @Nullable GossipObserver observer) {
		this.observer = observer;
		this.mailbox = new Mailbox<>("that calls the GossipObserver", (call) -> runRecordingFailure(context, call),
				context.runtime().blockingExecutor(), Mailbox.Limits.of(MAILBOX_CAPACITY),
				Mailbox.OverflowPolicy.dropWhenFull(), new MailboxMetrics(), new RunningListeners(), context::now);
	}

	/** Reports the round-trip time of a direct ping. */
	void reportRoundTrip(Duration roundTrip) {
		GossipObserver listening = this.observer;
		if (listening != null) {
			this.mailbox.put(() -> listening.probeRoundTrip(roundTrip));
		}
	}

	private static void runRecordingFailure(NodeContext context, Runnable call) {
		try {
			call.run();
		}
		catch (RuntimeException | Error ex) {
			context.metrics().listenerMetrics().recordFailure();
			throw ex;
		}
	}

}
