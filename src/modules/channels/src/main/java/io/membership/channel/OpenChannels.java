package io.membership.channel;

import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.TopicNetwork;
import io.membership.channel.internal.topic.Topics;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.node.ChannelSupport;
import io.membership.gossip.internal.node.ExtensionHandler;
import io.membership.gossip.internal.node.ExtensionHost;
import io.membership.internal.MemberDetails;
import io.membership.internal.runtime.Backlog;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The topics and open channels of one run of a member. Confined to the event loop, except
 * for {@link #open}.
 */
final class OpenChannels implements ExtensionHandler, TopicNetwork {

	private static final Logger logger = LoggerFactory.getLogger(OpenChannels.class);

	private final String self;

	private final NodeRuntime runtime;

	private final ExtensionHost network;

	private final Topics topics;

	private final ChannelSupport support;

	/** The present members, other than this one, that support channels. */
	private final Map<String, ClusterMember> capable = new LinkedHashMap<>();

	private final Map<String, Channel> open = new LinkedHashMap<>();

	/** Names of the open channels. Any thread. */
	private final Set<String> names = ConcurrentHashMap.newKeySet();

	OpenChannels(ExtensionHost context, TopicMetrics metrics) {
		this.self = context.node().name();
		this.runtime = context.node().runtime();
		this.network = context;
		this.support = context.support();
		this.topics = new Topics(this.self, context.node().runId(), this.runtime, this, context.node().memory(),
				metrics);
	}

	Topics topics() {
		return this.topics;
	}

	boolean isRunning() {
		return this.network.calls().isOpen();
	}

	/** Opens a channel. Any thread. */
	StateChannel open(StateChannelConfig settings, ReplicatedState state, ChannelMetrics metrics) {
		this.support.requireRoom();
		if (!this.names.add(settings.name())) {
			throw new IllegalStateException("Channel '" + settings.name() + "' is already open");
		}
		// tags that the application sets from now on must leave room
		this.support.want(true);
		Channel channel = new Channel(this.network, metrics, this.capable, settings, state, this::close);
		this.runtime.execute(() -> open(channel));
		return channel;
	}

	private void open(Channel channel) {
		this.support.want(true);
		if (this.open.isEmpty()) {
			// without an open channel, a member needs no table of capable members
			this.network.members()
				.stream()
				.filter(this::isCapable)
				.forEach((member) -> this.capable.put(member.name(), member));
		}
		this.open.put(channel.name(), channel);
		channel.open(this.topics);
		this.network.members().forEach((member) -> channel.memberChanged(member, true));
		this.support.announce();
		if (!this.capable.isEmpty()) {
			channel.exchangeSoon();
		}
	}

	private boolean isCapable(ClusterMember member) {
		return member.isPresent() && MemberDetails.of(member).channels() && !member.name().equals(this.self);
	}

	private void close(Channel channel) {
		this.names.remove(channel.name());
		this.open.remove(channel.name(), channel);
		if (this.open.isEmpty()) {
			this.capable.clear();
			this.support.want(false);
			this.support.announce();
		}
	}

	@Override
	public void nodeChanged(Message.NodeState state, InetSocketAddress address, MemberStatus status) {
		this.topics.update(state, address, status);
	}

	@Override
	public void memberChanged(ClusterMember member, boolean known) {
		if (known) {
			changed(member);
		}
		else {
			this.capable.remove(member.name());
		}
		this.open.values().forEach((channel) -> channel.memberChanged(member, known));
	}

	private void changed(ClusterMember member) {
		if (member.name().equals(this.self)) {
			this.support.announce();
		}
		else if (!this.open.isEmpty() && isCapable(member)) {
			boolean wasAlone = this.capable.isEmpty();
			if (this.capable.put(member.name(), member) == null) {
				this.open.values().forEach((channel) -> channel.appeared(member.name(), wasAlone));
			}
		}
		else {
			this.capable.remove(member.name());
		}
	}

	/** A member that waits for the state must learn that this one does not have it. */
	private void decline(ChannelMessage.Request request) {
		ClusterMember sender = this.capable.get(request.sender());
		if (sender != null && this.network.isSupportedBy(sender.name())) {
			this.network.sendOnStream(sender.address(),
					new Message.Extension(Message.Extension.Kind.CHANNEL,
							ChannelMessage.encode(
									new ChannelMessage.Unavailable(request.channel(), this.self, request.exchange()))),
					() -> {
					}, (failure) -> logger.debug("Could not decline a request for a channel's state", failure));
		}
	}

	@Override
	public void receive(Message.Extension message) throws WireException {
		if (message.kind() == Message.Extension.Kind.CHANNEL) {
			receive(message.body());
		}
		else {
			this.topics.receive(message);
		}
	}

	private void receive(byte[] message) {
		try {
			ChannelMessage decoded = ChannelMessage.decode(message);
			Channel channel = this.open.get(decoded.channel());
			if (channel != null) {
				channel.receive(decoded, message.length);
			}
			else if (decoded instanceof ChannelMessage.Request request) {
				decline(request);
			}
		}
		catch (WireException ex) {
			this.network.node().metrics().increment(GossipDrop.CHANNEL_MESSAGE_INVALID);
			logger.debug("A channel message cannot be decoded: {}", ex.getMessage());
		}
	}

	@Override
	public void flush(Runnable then) {
		this.topics.flush(then);
	}

	@Override
	public void stop() {
		this.topics.stop();
	}

	@Override
	public boolean isUnreachable() {
		return this.network.node().metrics().unreachable();
	}

	@Override
	public Backlog backlog() {
		return this.network.node().backlog();
	}

	@Override
	public int maxMessageBytes() {
		return this.network.maxMessageBytes();
	}

	@Override
	public void send(InetSocketAddress to, Message.Extension message) {
		this.network.sendPacket(to, message);
	}

	@Override
	public void introduce(String name) {
		this.network.introduce(name);
	}

}
