package io.membership.campaign;

import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

import org.jspecify.annotations.Nullable;

/**
 * What members say after the heal. It must reach all, whatever happened before and
 * whatever a hostile node has said. Only the first words may get lost: a member that has
 * just joined ignores events that its new neighbours take for old.
 */
final class LastWord {

	/** Time after which another member says something. */
	private static final long PATIENCE = 10_000_000_000L;

	private final Swarm swarm;

	private final String kind;

	private final BiConsumer<Life, String> say;

	private final BiPredicate<Life, String> heard;

	private int count;

	/** When the latest word was said; 0 if all have heard it. */
	private long since;

	/**
	 * Creates the check.
	 * @param swarm the members
	 * @param kind what is said
	 * @param say lets a member say a text
	 * @param heard tests whether a member has heard a text
	 */
	LastWord(Swarm swarm, String kind, BiConsumer<Life, String> say, BiPredicate<Life, String> heard) {
		this.swarm = swarm;
		this.kind = kind;
		this.say = say;
		this.heard = heard;
	}

	/** Says something new at the first call after the last success. */
	@Nullable String missing() {
		long now = this.swarm.now();
		if (this.since == 0 || now - this.since > PATIENCE) {
			this.since = now;
			this.count++;
			this.say.accept(this.swarm.any().life(), text());
		}
		for (Life life : this.swarm.up()) {
			if (!this.heard.test(life, text())) {
				return life + " has not heard the " + text();
			}
		}
		this.since = 0;
		return null;
	}

	private String text() {
		return "last " + this.kind + " " + this.count;
	}

}
