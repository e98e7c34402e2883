package io.membership.channel;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.ConfigException;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.Topics;
import io.membership.gossip.Membership;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.node.ChannelSupport;
import io.membership.gossip.internal.node.ExtensionHandler;
import io.membership.gossip.internal.node.ExtensionHost;
import io.membership.gossip.internal.node.ProtocolExtension;
import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The implementation of {@link Channels}. */
final class DefaultChannels implements InternalChannels, ProtocolExtension {

	private static final Logger logger = LoggerFactory.getLogger(DefaultChannels.class);

	private final String memberName;

	private final TopicMetrics topicMetrics = new TopicMetrics();

	private final Map<String, ChannelMetrics> channelMetrics = new ConcurrentHashMap<>();

	private volatile @Nullable OpenChannels openChannels;

	private DefaultChannels(String memberName) {
		this.memberName = memberName;
	}

	@Override
	public StateChannel open(StateChannelConfig settings, ReplicatedState state) {
		OpenChannels current = this.openChannels;
		if (current == null || !current.isRunning()) {
			throw notRunningException();
		}
		return current.open(settings, state,
				this.channelMetrics.computeIfAbsent(settings.name(), (name) -> new ChannelMetrics()));
	}

	@Override
	public Topics topics() {
		OpenChannels current = this.openChannels;
		if (current == null) {
			throw notRunningException();
		}
		return current.topics();
	}

	@Override
	public void checkTagFits() {
		OpenChannels current = this.openChannels;
		if (current == null) {
			throw notRunningException();
		}
		current.checkTagFits();
	}

	@Override
	public TopicMetrics metrics() {
		return this.topicMetrics;
	}

	private IllegalStateException notRunningException() {
		return new IllegalStateException("Member '" + this.memberName + "' is not running");
	}

	@Override
	public ExtensionHandler start(ExtensionHost context) {
		OpenChannels started = new OpenChannels(context, this.topicMetrics);
		this.openChannels = started;
		try {
			// Set the tag before a channel is open, so that it is part of the join.
			context.channelSupport().checkTagFits();
			context.channelSupport().setTagRequired(true);
			context.nodeContext().runtime().execute(context.channelSupport()::announceTagChange);
		}
		catch (IllegalStateException | ConfigException ex) {
			// Start anyway. Topics can work without the tag, and opening a channel, which
			// requires it, throws this exception again.
			logger.warn(
					"This member cannot announce the tag {}. If the cluster has Serf agents, it can miss remote events "
							+ "and cache evictions without a report: {}",
					ChannelSupport.TAG, SafeText.of(ex.getMessage()));
		}
		return started;
	}

	static DefaultChannels of(Membership membership) {
		return (DefaultChannels) InternalMemberlist.of(membership.memberlist())
			.getOrCreateExtension(() -> new DefaultChannels(membership.name()));
	}

}
