package io.membership.channel;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.Internal;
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

	private final CapableMembers capable = new CapableMembers();

	private final Map<String, Channel> open = new LinkedHashMap<>();

	/**
	 * One lane for each name, kept after its channel was closed because gossip cannot
	 * remove lanes.
	 */
	private final Map<String, ChannelNetwork.Lane> lanes = new HashMap<>();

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
	}

	/**
	 * Opens a channel. Any thread.
	 * @param settings the settings
	 * @param state this member's copy of the state
	 * @return the channel
	 * @throws IllegalStateException if a channel of that name is open, or the protocol
	 * has no tags
	 * @throws io.membership.ConfigException if there is no room for the tag
	 */
	public StateChannel open(StateChannelConfig settings, ReplicatedState state) {
		this.support.requireRoom();
		if (!this.names.add(settings.name())) {
			throw new IllegalStateException("Channel '" + settings.name() + "' is already open");
		}
		// tags that the application sets from now on must leave room
		this.support.want(true);
		Channel channel = new Channel(this.self, this.runtime, this.network, this.capable, settings, state,
				this::close);
		this.runtime.execute(() -> open(channel));
		return channel;
	}

	private void open(Channel channel) {
		this.support.want(true);
		if (!isUsed()) {
			this.known.get().stream().filter(this::isCapable).forEach(this.capable::put);
		}
		this.open.put(channel.name(), channel);
		channel.opened(this.lanes.computeIfAbsent(channel.name(), (name) -> newQueue(channel)));
		this.known.get().forEach((member) -> channel.memberChanged(member, true));
		this.support.announce();
		if (!this.capable.isEmpty()) {
			channel.exchangeSoon();
		}
	}

	/** Until its first channel opens, a member needs no table of capable members. */
	private boolean isUsed() {
		return !this.lanes.isEmpty();
	}

	private boolean isCapable(ClusterMember member) {
		return member.isPresent() && member.channels() && !member.name().equals(this.self);
	}

	private ChannelNetwork.Lane newQueue(Channel channel) {
		ChannelNetwork.Lane lane = this.network.newQueue(this.capable::contains, () -> this.capable.size() + 1);
		channel.metrics().packetBytes(lane::transmittedBytes);
		return lane;
	}

	private void close(Channel channel) {
		this.names.remove(channel.name());
		this.open.remove(channel.name(), channel);
		if (this.open.isEmpty()) {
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
		else if (isUsed() && isCapable(member)) {
			boolean wasAlone = this.capable.isEmpty();
			if (this.capable.put(member)) {
				this.open.values().forEach((channel) -> channel.appeared(wasAlone));
			}
		}
		else {
			disappeared(member.name());
		}
		this.open.values().forEach((channel) -> channel.memberChanged(member, true));
	}

	/**
	 * Called for a member that was forgotten.
	 * @param member its last state
	 */
	public void forgotten(ClusterMember member) {
		disappeared(member.name());
		this.open.values().forEach((channel) -> channel.memberChanged(member, false));
	}

	private void disappeared(String name) {
		if (this.capable.remove(name) && this.capable.isEmpty()) {
			// no member is left to gossip to, so the queues would never drain
			this.open.values().forEach(Channel::alone);
		}
	}

	/**
	 * Returns whether a user message begins like those of channels.
	 * @param message the message
	 * @return whether it belongs to a channel, unless the application sends such bytes
	 */
	public static boolean isMessage(byte[] message) {
		return ChannelMessage.isOne(message);
	}

	/**
	 * Handles a user message of the gossip layer if it belongs to an open channel.
	 * @param message the message
	 * @return whether it does; if not, the message was ignored
	 */
	public boolean receive(byte[] message) {
		if (this.open.isEmpty() || !ChannelMessage.isOne(message)) {
			return false;
		}
		try {
			ChannelMessage decoded = ChannelMessage.decode(message);
			Channel channel = this.open.get(decoded.channel());
			if (channel != null) {
				channel.receive(decoded, message.length);
			}
			return channel != null;
		}
		catch (WireException ex) {
			if (!this.support.sharesMessages()) {
				this.open.values().forEach(Channel::refused);
			}
			logger.atDebug()
				.addKeyValue("reason", ex.getMessage())
				.log("A channel message cannot be decoded: {}", ex.getMessage());
			return false;
		}
	}

}
