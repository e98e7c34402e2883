package io.membership.channel;

import io.membership.channel.internal.state.DefaultChannels;
import io.membership.gossip.Membership;

/**
 * Adds {@linkplain StateChannel replicated state} to a member, with memberlist's or
 * Serf's protocol. Only members that have channels exchange their messages; other
 * members, Serf agents and Go members never receive one. Thread-safe.
 *
 * @since 0.1.0
 */
public interface Channels {

	/**
	 * Returns the channels of a member, and adds them on the first call. That can happen
	 * before or after the member starts, but other members send nothing to it until then.
	 * @param membership the member
	 * @return the same instance for each call, also after a restart
	 */
	static Channels of(Membership membership) {
		return DefaultChannels.of(membership);
	}

	/**
	 * Opens a channel on which members replicate a state. The channel fetches the state
	 * from another member, and does so again after each restart of this one. If the
	 * member is not running, the channel begins when it starts. A Spring application does
	 * not become ready before the channels that it has opened have their state.
	 * <p>
	 * A channel that was opened in an earlier run of the member is closed and replaced.
	 * @param settings name and settings; must be the same on every member
	 * @param state this member's copy of the state
	 * @return the channel
	 * @throws IllegalStateException if the member already has an open channel of that
	 * name, or speaks a version of Serf's protocol without tags
	 * @throws io.membership.ConfigException if its tags leave no room for
	 * {@link StateChannel#TAG}
	 */
	StateChannel open(StateChannelConfig settings, ReplicatedState state);

}
