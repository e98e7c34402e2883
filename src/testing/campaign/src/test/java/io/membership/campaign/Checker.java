package io.membership.campaign;

import java.time.Duration;

import io.membership.cluster.SerfEvent;
import org.jspecify.annotations.Nullable;

/**
 * Something that must hold, whatever the faults. A checker reports what breaks at once
 * with {@link CampaignCluster#broken}, and what only has to hold some time after the heal
 * with {@link #missing}.
 */
interface Checker {

	/** Limit for everything that does not depend on chance. */
	Duration LONGEST = Duration.ofMinutes(3);

	/** A listener of a member receives an event. */
	default void told(MemberRun at, SerfEvent event) {
	}

	/** A moment has passed, with or without faults. */
	default void look() {
	}

	/** A member starts, with a new process. */
	default void started(MemberRun run) {
	}

	/** How long it may take after the heal in a small cluster with the default timing. */
	default Duration limit() {
		return longest();
	}

	/** How long it may take after the heal in any cluster. */
	default Duration longest() {
		return LONGEST;
	}

	/**
	 * Returns what is not yet as it should be, although there is no fault any more.
	 * @return a description for the report of a failure, or {@code null} if all is well
	 */
	default @Nullable String missing() {
		return null;
	}

}
