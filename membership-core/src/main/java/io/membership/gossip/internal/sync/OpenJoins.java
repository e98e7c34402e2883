package io.membership.gossip.internal.sync;

import io.membership.gossip.internal.context.NodeContext;
import org.jspecify.annotations.Nullable;

/**
 * Tracks joins in which another node has received, or is about to receive, this member's
 * state. A leaving member waits for them to complete, because that node considers it
 * alive from then on and must be notified. Confined to the event loop.
 */
public final class OpenJoins {

	/**
	 * A Go member replies before it merges the state that it has received; a leave that
	 * arrives in between would be about an unknown node.
	 */
	private static final long SETTLE_NANOS = 20_000_000L;

	private final NodeContext context;

	private int open;

	private long settledAt;

	private boolean closed;

	private @Nullable Runnable ended;

	public OpenJoins(NodeContext context) {
		this.context = context;
		this.settledAt = context.now();
	}

	/** Returns whether joins are rejected because this member is leaving. */
	public boolean isClosed() {
		return this.closed;
	}

	/**
	 * Called when another node is connected, before it gets the state.
	 * @return whether it may get the state; if so, a call of {@link #end} follows
	 */
	public boolean begin() {
		if (this.closed) {
			return false;
		}
		this.open++;
		return true;
	}

	/** Called when a join has ended and the received state is merged. */
	public void end() {
		this.open--;
		this.settledAt = this.context.now() + SETTLE_NANOS;
		whenSettled();
	}

	/**
	 * Rejects new joins.
	 * @param then called when the pending ones have completed
	 */
	public void close(Runnable then) {
		this.closed = true;
		this.ended = then;
		whenSettled();
	}

	private void whenSettled() {
		Runnable then = this.ended;
		if (then == null || this.open > 0) {
			return;
		}
		long left = this.settledAt - this.context.now();
		if (left > 0) {
			this.context.pauses().after(left, this::whenSettled);
		}
		else {
			this.ended = null;
			then.run();
		}
	}

}
