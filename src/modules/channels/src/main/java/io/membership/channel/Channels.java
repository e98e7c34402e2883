package io.membership.channel;

import io.membership.gossip.Membership;

/**
 * Adds reliable topics and {@linkplain StateChannel replicated state} to a member, with
 * memberlist's or Serf's protocol. Only members that have channels exchange their
 * messages; other members, Serf agents and Go members never receive one. Thread-safe.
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
	 * Opens a channel on which members replicate a state. It is closed when the member
	 * shuts down; open it again after a restart.
	 * @param settings name and settings; must be the same on every member
	 * @param state this member's copy of the state
	 * @return the channel
	 * @throws IllegalStateException if the member is not running, has an open channel of
	 * that name, or speaks a version of Serf's protocol without tags
	 * @throws io.membership.ConfigException if its tags leave no room for
	 * {@link StateChannel#TAG}
	 */
	StateChannel open(StateChannelConfig settings, ReplicatedState state);

}
