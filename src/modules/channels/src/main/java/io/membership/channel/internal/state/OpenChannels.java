package io.membership.channel.internal.state;

import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import io.membership.ClusterMember;
import io.membership.ConfigException;
import io.membership.MemberStatus;
import io.membership.channel.internal.state.ChannelMessage.Request;
import io.membership.channel.internal.state.ChannelMessage.Summary;
import io.membership.channel.internal.state.ChannelMessage.Unavailable;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.TopicNetwork;
import io.membership.channel.internal.topic.Topics;
import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.Capabilities;
import io.membership.internal.spi.ExtensionHandler;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.Transfer;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The topics and open channels of one run of a member. Confined to the event loop, except
 * for the methods that say otherwise.
 */
final class OpenChannels implements ExtensionHandler, TopicNetwork {

	private static final Logger logger = LoggerFactory.getLogger(OpenChannels.class);

	private final String localName;

	private final NodeRuntime runtime;

	private final ExtensionHost host;

	private final Topics topics;

	private final ChannelTransport transport;

	/** The size of the changes that wait for the event loop. */
	private final AtomicLong waitingChangeBytes = new AtomicLong();

	private final Map<String, Channel> channelsByName = new LinkedHashMap<>();

	private volatile boolean stopped;

	OpenChannels(ExtensionHost context, TopicMetrics metrics) {
		this.localName = context.name();
		this.runtime = context.runtime();
		this.host = context;
		this.transport = new ChannelTransport(context);
		this.topics = new Topics(this.localName, context.runId(), this.runtime, this, context.memory(), metrics);
	}

	Topics topics() {
		return this.topics;
	}

	/** Returns whether this run has ended. Any thread. */
	boolean isStopped() {
		return this.stopped;
	}

	void checkTagFits() {
		try {
			this.host.checkTagFits();
		}
		catch (ConfigException ex) {
			throw new ConfigException("tags",
					"they leave no room for the tag " + ExtensionHost.TAG + ", which jobs and channels need.",
					"Shorten or remove a tag, as all tags share " + InternalCluster.MAX_TAGS_BYTES + " bytes.");
		}
	}

	/** Any thread. */
	void announceScope(@Nullable String scope) {
		this.host.announceScope(scope);
	}

	/** Opens a channel. Any thread. */
	Channel open(ChannelDefinition definition) {
		checkTagFits();
		Channel channel = new Channel(this.host, this.transport, this.waitingChangeBytes, definition, this::close);
		// Reserve room for the channels tag before returning, so that tags which the
		// application sets next cannot use it up.
		this.host.setTagRequired(true);
		this.runtime.execute(() -> open(channel));
		return channel;
	}

	/** Waits for the state of each open channel. Any thread. */
	CompletableFuture<?> whenFetched() {
		return this.host.loopCalls()
			.<@Nullable Void>call(
					(result) -> forAllChannels(Channel::whenFetched).whenComplete(result::completeOrFail));
	}

	private CompletableFuture<Void> forAllChannels(Function<Channel, CompletableFuture<?>> step) {
		return CompletableFuture
			.allOf(this.channelsByName.values().stream().map(step).toArray(CompletableFuture[]::new));
	}

	private void open(Channel channel) {
		this.host.setTagRequired(true);
		this.channelsByName.put(channel.name(), channel);
		channel.open(this.topics);
		this.host.announceTagChange();
	}

	private void close(Channel channel) {
		this.channelsByName.remove(channel.name(), channel);
		if (this.channelsByName.isEmpty()) {
			this.host.setTagRequired(false);
			this.host.announceTagChange();
		}
	}

	@Override
	public void onNodeChanged(Capabilities node, InetSocketAddress address, MemberStatus status) {
		this.topics.updatePeer(node, address, status);
	}

	@Override
	public void onMemberChanged(ClusterMember member, boolean known) {
		if (known && member.name().equals(this.localName)) {
			this.host.announceTagChange();
		}
		// Iterate over a copy, because a state that runs on the event loop may close its
		// channel in the callback.
		List.copyOf(this.channelsByName.values()).forEach((channel) -> channel.onMemberChanged(member, known));
	}

	/**
	 * Declines an exchange for a channel that is not open, so that the sender tries
	 * another member instead of waiting.
	 */
	private void replyUnavailable(ChannelMessage request) {
		InetSocketAddress sender = this.topics.addressOf(request.sender());
		if (sender != null) {
			this.transport.send(request.sender(), sender,
					ChannelMessage
						.encode(new Unavailable(request.channel(), this.localName, request.exchange(), false, 0)),
					request instanceof Request, (_) -> {
					});
		}
	}

	@Override
	public void receive(ExtensionMessage message) throws WireException {
		if (message.kind() == ExtensionMessage.Kind.CHANNEL) {
			receive(message.body());
		}
		else {
			this.topics.receive(message);
		}
	}

	private void receive(byte[] message) {
		try {
			ChannelMessage decoded = ChannelMessage.decode(message);
			Channel channel = this.channelsByName.get(decoded.channel());
			if (channel != null) {
				channel.receive(decoded, message.length);
			}
			else if (decoded instanceof ChannelMessage.Request || decoded instanceof ChannelMessage.Summary) {
				replyUnavailable(decoded);
			}
		}
		catch (WireException ex) {
			this.host.recordInvalidChannelMessage();
			logger.debug("A channel message cannot be decoded: {}", ex.getMessage());
		}
	}

	@Override
	public void flush(Runnable then) {
		forAllChannels(Channel::handOverBeforeLeave).thenRun(() -> this.topics.flush(then));
	}

	@Override
	public void stop() {
		this.stopped = true;
		this.channelsByName.values().forEach(Channel::reportUnconfirmedChanges);
		this.topics.reportAbandonedMessages();
	}

	@Override
	public boolean isLocalMemberUnreachable() {
		return this.host.isUnreachable();
	}

	@Override
	public BacklogCounter backlog() {
		return this.host.backlog();
	}

	@Override
	public int maxMessageBytes() {
		return this.host.maxMessageBytes();
	}

	@Override
	public void send(InetSocketAddress to, ExtensionMessage message) {
		this.host.sendPacket(to, message);
	}

	@Override
	public void sendOnLink(String member, InetSocketAddress to, Transfer<ExtensionMessage> transfer) {
		this.host.sendOnLink(member, to, transfer);
	}

	@Override
	public void sendAliveTo(String name) {
		this.host.sendLocalAliveTo(name);
	}

}
