package io.membership.channel.internal;

import io.membership.channel.Channels;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.Topics;

/** Gives the other modules access to the topics of a member. */
public interface InternalChannels extends Channels {

	static InternalChannels of(Channels channels) {
		return (InternalChannels) channels;
	}

	/**
	 * Returns the topics of the latest run, which are confined to its event loop.
	 * @throws IllegalStateException if the member has not been started
	 */
	Topics topics();

	/**
	 * Checks that the started member can open a channel.
	 * @throws io.membership.ConfigException if its tags leave no room to announce that
	 */
	void checkTagFits();

	TopicMetrics metrics();

}
