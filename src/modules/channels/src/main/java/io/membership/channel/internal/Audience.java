package io.membership.channel.internal;

import java.util.function.BiPredicate;

import io.membership.ClusterMember;
import org.jspecify.annotations.Nullable;

/**
 * Which members a state is meant for.
 *
 * @param scope excludes the members that {@linkplain InternalChannels#announceScope
 * announce} another one; {@code null} to exclude none
 * @param bystander selects, by a member and the scope that it announces, those that may
 * hold the state, but that a catch-up waits for only briefly
 * @param confirmsFlush whether a flush needs a holder that has merged the changes, and
 * not only the acknowledgments of all receivers
 */
public record Audience(@Nullable String scope, BiPredicate<ClusterMember, @Nullable String> bystander,
		boolean confirmsFlush) {

	/** Any member can open an application's channel. */
	public static final Audience APPLICATION = new Audience(null, (member, scope) -> false, true);

	/** A state of this library, whose flush must reach every peer. */
	public static final Audience CLUSTER = new Audience(null, (member, scope) -> false, false);

	public Audience withScope(String value) {
		return new Audience(value, this.bystander, this.confirmsFlush);
	}

	public Audience withBystanders(BiPredicate<ClusterMember, @Nullable String> value) {
		return new Audience(this.scope, value, this.confirmsFlush);
	}

}
