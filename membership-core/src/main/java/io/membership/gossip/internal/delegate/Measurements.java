package io.membership.gossip.internal.delegate;

import java.time.Duration;

import io.membership.gossip.GossipObserver;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.node.ProtocolLayer;
import io.membership.internal.runtime.Mailbox;
import io.membership.internal.runtime.MailboxMetrics;
import org.jspecify.annotations.Nullable;

/**
 * Reports measurements to the application's {@link GossipObserver} off the event loop,
 * even if that observer belongs to a {@link ProtocolLayer}. Its mailbox has separate
 * metrics, because a dropped measurement is not a missed event.
 */
final class Measurements {

	/** Enough for a burst of probes; any more measurements are dropped. */
	private static final int CAPACITY = 1024;

	private final @Nullable GossipObserver observer;

	private final Mailbox<Runnable> mailbox;

	Measurements(NodeContext context, @Nullable GossipObserver observer) {
		this.observer = observer;
		this.mailbox = new Mailbox<>("observer", (call) -> run(context, call), context.runtime().blocking(),
				Mailbox.Limits.of(CAPACITY), Mailbox.Rule.independent(), new MailboxMetrics(), context::now);
	}

	/** Reports the round-trip time of a direct ping. */
	void roundTrip(Duration roundTrip) {
		GossipObserver listening = this.observer;
		if (listening != null) {
			this.mailbox.put(() -> listening.probeRoundTrip(roundTrip));
		}
	}

	private static void run(NodeContext context, Runnable call) {
		try {
			call.run();
		}
		catch (RuntimeException | Error ex) {
			context.metrics().listeners().failed(ex);
			throw ex;
		}
	}

}
