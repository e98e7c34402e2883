package io.membership.channel;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.Topics;
import io.membership.gossip.Membership;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.node.ExtensionHandler;
import io.membership.gossip.internal.node.ExtensionHost;
import io.membership.gossip.internal.node.ProtocolExtension;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link Channels}. */
final class DefaultChannels implements InternalChannels {

	private final String member;

	private final TopicMetrics topicMetrics = new TopicMetrics();

	private final Map<String, ChannelMetrics> channelMetrics = new ConcurrentHashMap<>();

	private volatile @Nullable OpenChannels running;

	private DefaultChannels(String member) {
		this.member = member;
	}

	@Override
	public StateChannel open(StateChannelConfig settings, ReplicatedState state) {
		OpenChannels current = this.running;
		if (current == null || !current.isRunning()) {
			throw notRunning();
		}
		return current.open(settings, state,
				this.channelMetrics.computeIfAbsent(settings.name(), (name) -> new ChannelMetrics()));
	}

	@Override
	public Topics topics() {
		OpenChannels current = this.running;
		if (current == null) {
			throw notRunning();
		}
		return current.topics();
	}

	@Override
	public TopicMetrics metrics() {
		return this.topicMetrics;
	}

	private IllegalStateException notRunning() {
		return new IllegalStateException("Member '" + this.member + "' is not running");
	}

	private record Extension(DefaultChannels channels) implements ProtocolExtension {

		@Override
		public ExtensionHandler start(ExtensionHost context) {
			OpenChannels started = new OpenChannels(context, this.channels.topicMetrics);
			this.channels.running = started;
			return started;
		}

	}

	static DefaultChannels of(Membership membership) {
		return ((Extension) InternalMemberlist.of(membership.memberlist())
			.extension(() -> new Extension(new DefaultChannels(membership.name())))).channels();
	}

}
