package io.membership.channel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.Internal;
import io.membership.runtime.LoopCalls;
import io.membership.runtime.NodeRuntime;
import io.membership.wire.WireException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open channels of a member. Confined to the event loop, except for {@link #open}.
 */
@Internal
public final class Channels {

	private static final Logger logger = LoggerFactory.getLogger(Channels.class);

	private final String self;

	private final NodeRuntime runtime;

	private final ChannelNetwork network;

	private final Supplier<List<ClusterMember>> known;

	private final ChannelSupport support;

	/** The present members, other than this one, that support channels. */
	private final Map<String, ClusterMember> capable = new LinkedHashMap<>();

	private final Map<String, Channel> open = new LinkedHashMap<>();

	/** Names of the open channels. Any thread. */
	private final Set<String> names = ConcurrentHashMap.newKeySet();

	/** Creates the channel registry of the member named {@code self}. */
	public Channels(String self, NodeRuntime runtime, ChannelNetwork network, Supplier<List<ClusterMember>> known,
			ChannelSupport support) {
		this.self = self;
		this.runtime = runtime;
		this.network = network;
		this.known = known;
		this.support = support;
		network.receiveWith(this::receive);
	}

	/**
	 * Opens a channel. Any thread.
	 * @param settings the settings
	 * @param state this member's copy of the state
	 * @param calls completes the futures of the channel
	 * @return the channel
	 * @throws IllegalStateException if a channel of that name is open, or the protocol
	 * has no tags
	 * @throws io.membership.ConfigException if there is no room for the tag
	 */
	public StateChannel open(StateChannelConfig settings, ReplicatedState state, LoopCalls calls) {
		this.support.requireRoom();
		if (!this.names.add(settings.name())) {
			throw new IllegalStateException("Channel '" + settings.name() + "' is already open");
		}
		// tags that the application sets from now on must leave room
		this.support.want(true);
		Channel channel = new Channel(this.self, this.runtime, calls, this.network, this.capable, settings, state,
				this::close);
		this.runtime.execute(() -> open(channel));
		return channel;
	}

	private void open(Channel channel) {
		this.support.want(true);
		if (this.open.isEmpty()) {
			// without an open channel, a member needs no table of capable members
			this.known.get()
				.stream()
				.filter(this::isCapable)
				.forEach((member) -> this.capable.put(member.name(), member));
		}
		this.open.put(channel.name(), channel);
		channel.open();
		this.known.get().forEach((member) -> channel.memberChanged(member, true));
		this.support.announce();
		if (!this.capable.isEmpty()) {
			channel.exchangeSoon();
		}
	}

	private boolean isCapable(ClusterMember member) {
		return member.isPresent() && member.channels() && !member.name().equals(this.self);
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

	/**
	 * Called for a member that is new or has changed.
	 * @param member the member as it is now
	 */
	public void changed(ClusterMember member) {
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
		this.open.values().forEach((channel) -> channel.memberChanged(member, true));
	}

	/**
	 * Called for a member that was forgotten.
	 * @param member its last state
	 */
	public void forgotten(ClusterMember member) {
		this.capable.remove(member.name());
		this.open.values().forEach((channel) -> channel.memberChanged(member, false));
	}

	/** A member that waits for the state must learn that this one does not have it. */
	private void decline(ChannelMessage.Request request) {
		ClusterMember sender = this.capable.get(request.sender());
		if (sender != null && this.network.supportsExchanges(sender.name())) {
			this.network.send(sender.address(), ChannelMessage
				.encode(new ChannelMessage.Unavailable(request.channel(), this.self, request.exchange())), () -> {
				}, (failure) -> logger.debug("Could not decline a request for a channel's state", failure));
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
			this.open.values().forEach((channel) -> channel.metrics().increment(ChannelMetrics.Counter.REFUSED));
			logger.atDebug()
				.addKeyValue("reason", ex.getMessage())
				.log("A channel message cannot be decoded: {}", ex.getMessage());
		}
	}

}
