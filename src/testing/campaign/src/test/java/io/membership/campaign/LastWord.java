package io.membership.campaign;

import org.jspecify.annotations.Nullable;

/**
 * A message that is sent after the heal reaches all members, whatever happened before and
 * whatever a hostile node has sent. Only the first attempts may get lost: a member that
 * has just joined ignores events that its new neighbors consider old.
 */
final class LastWord implements Checker {

	/** Time after which another member sends a message. */
	private static final long PATIENCE = 10_000_000_000L;

	private final Swarm swarm;

	private final Way way;

	/** The latest attempt; {@code null} if all have received it. */
	private @Nullable Sent attempt;

	LastWord(Swarm swarm, Way way) {
		this.swarm = swarm;
		this.way = way;
	}

	@Override
	public @Nullable String missing() {
		if (this.attempt == null || this.swarm.now() - this.attempt.at > PATIENCE) {
			this.attempt = this.swarm.ledger.send(this.swarm.any().life(), this.way, Long.BYTES);
		}
		Sent message = this.attempt;
		if (message == null) {
			return "the send queue is full";
		}
		for (Life life : message.running) {
			if (!message.received.containsKey(life)) {
				return life + " has not received the new " + message;
			}
		}
		this.attempt = null;
		return null;
	}

	@Override
	public String toString() {
		return "A new " + this.way + " reaches all members";
	}

}
