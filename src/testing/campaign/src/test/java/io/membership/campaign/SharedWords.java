package io.membership.campaign;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** After the heal the state of a channel is the same at all members. */
final class SharedWords implements Checker {

	private final Swarm swarm;

	SharedWords(Swarm swarm) {
		this.swarm = swarm;
	}

	@Override
	public @Nullable String missing() {
		List<Life> up = this.swarm.up();
		for (Life life : up) {
			if (!life.words.all().equals(up.get(0).words.all())) {
				return life + " has the words " + life.words.all() + ", but " + up.get(0) + " has "
						+ up.get(0).words.all();
			}
		}
		return null;
	}

	@Override
	public String toString() {
		return "State channels converge";
	}

}
