package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

import io.membership.gossip.internal.state.LocalMember;
import io.membership.gossip.internal.table.NodeContext;

/**
 * Repeats the exchange with a node that disagrees about which members are alive. When a
 * partition heals, the two sides first report each other as failed; the accused members
 * refute within their own side, and only the next exchange carries the refutations
 * across. Confined to the event loop.
 */
public final class Reconciler {

	private static final int MAX_ROUNDS = 4;

	private static final long DELAY_NANOS = Duration.ofSeconds(2).toNanos();

	private final NodeContext context;

	private final LocalMember self;

	private final PushPull pushPull;

	private final Map<InetSocketAddress, Integer> rounds = new LinkedHashMap<>();

	public Reconciler(NodeContext context, LocalMember self, PushPull pushPull) {
		this.context = context;
		this.self = self;
		this.pushPull = pushPull;
	}

	/** Exchanges the state with a node a few more times, until both sides agree. */
	void reconcile(InetSocketAddress address) {
		if (this.rounds.merge(address, 1, Integer::sum) > MAX_ROUNDS) {
			this.rounds.remove(address);
			return;
		}
		long delay = DELAY_NANOS / 2 + this.context.runtime().random().nextLong(DELAY_NANOS);
		this.context.pauses().after(delay, () -> {
			if (!this.self.isLeaving()) {
				exchange(address);
			}
		});
	}

	private void exchange(InetSocketAddress address) {
		this.pushPull.exchange(address, true, new PushPull.Outcome() {

			@Override
			public void succeeded(PushPull.Merged merged) {
				if (merged.disagreement()) {
					reconcile(address);
				}
				else {
					Reconciler.this.rounds.remove(address);
				}
			}

			@Override
			public void failed(IOException cause) {
				Reconciler.this.rounds.remove(address);
			}

		});
	}

}
