package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.membership.ConfigException;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.Audience;
import io.membership.channel.internal.ChannelStatus;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.Topics;
import io.membership.cluster.Cluster;
import io.membership.gossip.Membership;
import io.membership.internal.spi.ExtensionHandler;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.ProtocolExtension;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The implementation of {@link Channels}. */
public final class DefaultChannels implements InternalChannels, ProtocolExtension {

	private static final Logger logger = LoggerFactory.getLogger(DefaultChannels.class);

	private static final Duration DEFAULT_HANDOVER_TIMEOUT = Duration.ofSeconds(5);

	private final String memberName;

	private final TopicMetrics topicMetrics = new TopicMetrics();

	private final Map<String, ChannelCounters> channelMetrics = new ConcurrentHashMap<>();

	private volatile @Nullable OpenChannels openChannels;

	/** The channels that the application has not closed. Guarded by this object. */
	private final Map<String, DefaultStateChannel> channelsByName = new LinkedHashMap<>();

	/** Guarded by this object. */
	private final List<Consumer<String>> observers = new ArrayList<>();

	/** The scopes of this member's maps. Guarded by this object. */
	private final Set<String> scopes = new HashSet<>();

	private volatile Duration handoverTimeout = DEFAULT_HANDOVER_TIMEOUT;

	private DefaultChannels(Membership membership) {
		this.memberName = membership.name();
		if (membership instanceof Cluster cluster) {
			setLeaveTimeout(cluster.config().leave().broadcastTimeout());
		}
	}

	@Override
	public StateChannel open(StateChannelConfig settings, ReplicatedState state) {
		return open(settings, state, Audience.APPLICATION);
	}

	@Override
	public synchronized StateChannel open(StateChannelConfig settings, ReplicatedState state, Audience audience) {
		DefaultStateChannel previous = this.channelsByName.get(settings.name());
		if (previous != null) {
			if (!previous.hasOutlivedItsRun()) {
				throw new IllegalStateException("Channel '" + settings.name() + "' is already open");
			}
			previous.close();
		}
		DefaultStateChannel channel = new DefaultStateChannel(this, new ChannelDefinition(settings, state, audience,
				this.channelMetrics.computeIfAbsent(settings.name(), (name) -> new ChannelCounters())));
		OpenChannels current = this.openChannels;
		if (current != null && !current.isStopped()) {
			channel.begin(current);
		}
		this.channelsByName.put(settings.name(), channel);
		this.observers.forEach((observer) -> observer.accept(settings.name()));
		return channel;
	}

	@Override
	public synchronized void announceScope(String scope) {
		OpenChannels current = this.openChannels;
		if (this.scopes.add(scope) && current != null && !current.isStopped()) {
			current.announceScope(onlyScope());
		}
	}

	private @Nullable String onlyScope() {
		return (this.scopes.size() == 1) ? this.scopes.iterator().next() : null;
	}

	@Override
	public synchronized void forEachChannel(Consumer<String> observer) {
		this.observers.add(observer);
		this.channelsByName.keySet().forEach(observer);
	}

	synchronized void remove(DefaultStateChannel channel) {
		this.channelsByName.remove(channel.name(), channel);
	}

	@Override
	public synchronized boolean hasChannelOffEventLoop() {
		return this.channelsByName.values().stream().anyMatch((channel) -> !channel.config().onEventLoop());
	}

	@Override
	public CompletableFuture<?> whenFetched() {
		OpenChannels current = this.openChannels;
		return (current != null) ? current.whenFetched() : CompletableFuture.failedFuture(notRunningException());
	}

	@Override
	public boolean isCaughtUp(StateChannel channel) {
		Channel current = ((DefaultStateChannel) channel).current();
		return current != null && current.isCaughtUp();
	}

	@Override
	public boolean isComplete(StateChannel channel) {
		Channel current = ((DefaultStateChannel) channel).current();
		return current != null && current.isComplete();
	}

	@Override
	public synchronized double usage(String name) {
		DefaultStateChannel channel = this.channelsByName.get(name);
		Channel current = (channel != null) ? channel.current() : null;
		return (current != null) ? current.usage() : Double.NaN;
	}

	@Override
	public synchronized List<ChannelStatus> statuses() {
		return this.channelsByName.values()
			.stream()
			.map((channel) -> new ChannelStatus(channel.name(), isComplete(channel), channel.stateBytes(),
					channel.metrics().bytesSent(), channel.metrics().bytesReceived()))
			.toList();
	}

	@Override
	public void setLeaveTimeout(Duration timeout) {
		// Zero disables the wait at shutdown, but a caller of flush() wants to wait.
		this.handoverTimeout = timeout.isZero() ? DEFAULT_HANDOVER_TIMEOUT : timeout;
	}

	Duration handoverTimeout() {
		return this.handoverTimeout;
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

	IllegalStateException notRunningException() {
		return new IllegalStateException("Member '" + this.memberName + "' is not running");
	}

	@Override
	public synchronized ExtensionHandler start(ExtensionHost context) {
		OpenChannels started = new OpenChannels(context, this.topicMetrics);
		this.openChannels = started;
		started.announceScope(onlyScope());
		try {
			// Set the tag before a channel is open, so that it is part of the join.
			context.checkTagFits();
			context.setTagRequired(true);
			context.runtime().execute(context::announceTagChange);
		}
		catch (IllegalStateException | ConfigException ex) {
			// Start anyway. Topics can work without the tag, and opening a channel, which
			// requires it, throws this exception again.
			logger.warn(
					"This member cannot announce the tag {}. If the cluster has Serf agents, it can miss remote events "
							+ "and cache evictions without a report: {}",
					ExtensionHost.TAG, SafeText.of(ex.getMessage()));
		}
		this.channelsByName.values().forEach((channel) -> channel.begin(started));
		return started;
	}

	public static DefaultChannels of(Membership membership) {
		return (DefaultChannels) InternalMemberlist.of(membership.memberlist())
			.getOrCreateExtension(() -> new DefaultChannels(membership));
	}

}
