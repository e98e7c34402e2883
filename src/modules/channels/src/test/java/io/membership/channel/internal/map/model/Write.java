package io.membership.channel.internal.map.model;

import java.time.Duration;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * A put or a removal in the model.
 *
 * @param number unique, and the value of a put
 * @param expiresAt the virtual time at which the value ends on its writer, which for a
 * removal is the time of the call; {@code null} for never
 * @param predecessors the numbers of the writes of this key that the writer knew of
 */
record Write(int number, String key, @Nullable Duration expiresAt, Set<Integer> predecessors) {

	boolean follows(Write other) {
		return this.predecessors.contains(other.number);
	}

	boolean hasEnded(Duration now) {
		return this.expiresAt != null && this.expiresAt.compareTo(now) <= 0;
	}

}
