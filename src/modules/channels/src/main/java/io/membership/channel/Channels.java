package io.membership.channel;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.Internal;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.Topics;
import io.membership.gossip.Membership;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.node.ExtensionHandler;
import io.membership.gossip.internal.node.ExtensionHost;
import io.membership.gossip.internal.node.ProtocolExtension;
import org.jspecify.annotations.Nullable;

/**
 * Adds reliable topics and {@linkplain StateChannel replicated state} to a member, with
 * memberlist's or Serf's protocol. Only members that have channels exchange their
 * messages; other members, Serf agents and Go members never receive one. Thread-safe.
 *
 * @since 0.1.0
 */
public final class Channels {

	private final String member;

	private final TopicMetrics topicMetrics = new TopicMetrics();

	private final Map<String, ChannelMetrics> channelMetrics = new ConcurrentHashMap<>();

	private volatile @Nullable OpenChannels running;

	private Channels(String member) {
		this.member = member;
	}

	/**
	 * Returns the channels of a member, and adds them on the first call. That can happen
	 * before or after the member starts, but other members send nothing to it until then.
	 * @param membership the member
	 * @return the same instance for each call, also after a restart
	 */
	public static Channels of(Membership membership) {
		return ((Extension) InternalMemberlist.of(membership.memberlist()).extension(() -> new Extension(new Channels(membership.name()))))
			.channels();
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
	public StateChannel open(StateChannelConfig settings, ReplicatedState state) {
		OpenChannels current = this.running;
		if (current == null || !current.isRunning()) {
			throw notRunning();
		}
		return current.open(settings, state,
				this.channelMetrics.computeIfAbsent(settings.name(), (name) -> new ChannelMetrics()));
	}

	/**
	 * Returns the topics of the latest run, which are confined to its event loop.
	 * @return the topics
	 * @throws IllegalStateException if the member has not been started
	 */
	@Internal
	public Topics topics() {
		OpenChannels current = this.running;
		if (current == null) {
			throw notRunning();
		}
		return current.topics();
	}

	/**
	 * Returns the counters of all topics.
	 * @return the live metrics
	 */
	@Internal
	public TopicMetrics metrics() {
		return this.topicMetrics;
	}

	private IllegalStateException notRunning() {
		return new IllegalStateException("Member '" + this.member + "' is not running");
	}

	private record Extension(Channels channels) implements ProtocolExtension {

		@Override
		public ExtensionHandler start(ExtensionHost context) {
			OpenChannels started = new OpenChannels(context, this.channels.topicMetrics);
			this.channels.running = started;
			return started;
		}

	}

}
