package io.membership.campaign;

import org.jspecify.annotations.Nullable;

/**
 * No process receives a message of the message channel twice, and after the heal a new
 * one reaches all.
 */
final class Messages implements Checker {

	private final Swarm swarm;

	private final LastWord last;

	Messages(Swarm swarm) {
		this.swarm = swarm;
		this.last = new LastWord(swarm, "message", Life::send, (life, text) -> life.mail.contains(text));
	}

	@Override
	public @Nullable String missing() {
		for (Life life : this.swarm.up()) {
			if (life.mail.repeated() != null && !this.swarm.isHostile()) {
				return life + " has received the message '" + life.mail.repeated() + "' twice";
			}
		}
		return this.last.missing();
	}

	@Override
	public String toString() {
		return "Messages have arrived";
	}

}
