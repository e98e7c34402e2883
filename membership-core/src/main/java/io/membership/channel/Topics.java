package io.membership.channel;

import io.membership.Internal;

/** Opens the {@linkplain Topic topics} of a member. Confined to the event loop. */
@Internal
public interface Topics {

	/**
	 * Opens a topic.
	 * @param name the name, the same on every member: at most 80 ASCII characters. Those
	 * of the core start with {@code _}
	 * @param kind what the topic carries
	 * @param listener receives the messages of other members
	 * @return the topic
	 * @throws IllegalStateException if the topic is open
	 */
	Topic open(String name, Topic.Kind kind, Topic.Listener listener);

}
