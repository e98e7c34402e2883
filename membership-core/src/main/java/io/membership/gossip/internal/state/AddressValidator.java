package io.membership.gossip.internal.state;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.GossipDrop;
import io.membership.gossip.internal.send.AckHandlers;
import io.membership.gossip.internal.send.PacketSender;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.table.AddressRules;
import io.membership.gossip.internal.table.LocalAddress;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.MessageChecks;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.gossip.internal.table.Origin;
import io.membership.gossip.internal.table.VersionRules;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import io.membership.wire.StatusCodes;
import org.jspecify.annotations.Nullable;

/**
 * Holds back an unknown peer's announcement of a new node until that node answers a ping
 * at the announced address.
 * <p>
 * Without encryption, any host can announce a node. If members accepted that, one forged
 * packet would make all of them probe an address of the attacker's choice, and a flood
 * would fill the member table. A member therefore trusts only other members and responses
 * to its own requests. Any other announcement costs the announced address at most
 * {@value #MAX_PINGS} small pings. When too many validations are pending, the oldest is
 * evicted, since a real node responds quickly. Confined to the event loop.
 */
public final class AddressValidator {

	/** Maximum number of pending validations. */
	static final int MAX_WAITING = 2048;

	/** Maximum number of pings to one address per {@link #WINDOW}, across all names. */
	static final int MAX_PINGS = 3;

	/**
	 * Maximum number of unanswered pings to one host per window, so that this member
	 * cannot be used for port scans.
	 */
	static final int MAX_PINGS_OF_HOST = 64;

	/** Maximum total number of pings per window. */
	static final int MAX_ALL_PINGS = 2048;

	static final Duration WINDOW = Duration.ofSeconds(5);

	private record Key(String name, InetSocketAddress address) {

	}

	private static final class Newcomer {

		/** The announcement; {@code null} if the node has only sent a ping. */
		private Message.@Nullable Alive alive;

		private final long sequence;

		private Origin origin;

		private int rounds;

		private Newcomer(Message.@Nullable Alive alive, Origin origin, long sequence) {
			this.origin = origin;
			this.alive = alive;
			this.sequence = sequence;
		}

	}

	private final NodeContext context;

	private final MemberTable table;

	private final AddressRules addressRules;

	private final LocalAddress local;

	private final AckHandlers acks;

	private final Pinger pinger;

	private final PacketSender sender;

	private final AliveGate gate;

	private final Consumer<InetSocketAddress> asking;

	private final ProtocolVersions versions;

	private final Map<Key, Newcomer> waiting = new LinkedHashMap<>();

	/** Number of pings sent to each address in the current window. */
	private final Map<InetSocketAddress, Integer> pings = new HashMap<>();

	private final Map<InetAddress, Integer> pingsOfHost = new HashMap<>();

	private int allPings;

	private long windowStart;

	private boolean ticking;

	public AddressValidator(NodeContext context, MemberTable table, AddressRules addressRules, LocalAddress local,
			AckHandlers acks, Pinger pinger, PacketSender sender, AliveGate gate, Consumer<InetSocketAddress> asking) {
		this.context = context;
		this.table = table;
		this.addressRules = addressRules;
		this.local = local;
		this.acks = acks;
		this.pinger = pinger;
		this.sender = sender;
		this.gate = gate;

		this.asking = asking;
		this.versions = VersionRules.announced(context.config());
		this.windowStart = context.now();
	}

	/**
	 * Handles an alive message of a packet.
	 * @param from the source of the packet
	 */
	public void alive(InetSocketAddress from, Message.Alive alive, Origin origin) {
		if (this.addressRules.isVouchedBy(from)) {
			this.gate.alive(alive, origin);
		}
		else {
			validate(alive, origin);
		}
	}

	/** Handles a dead message, which cancels the pending validation of that node. */
	public void dead(Message.Dead dead, Origin origin) {
		if (!this.waiting.isEmpty() && dead.from().equals(dead.node())) {
			this.waiting.entrySet().removeIf((entry) -> {
				Message.Alive alive = entry.getValue().alive;
				boolean left = entry.getKey().name().equals(dead.node())
						&& (alive == null || alive.incarnation() <= dead.incarnation());
				return left && this.acks.remove(entry.getValue().sequence);
			});
		}
		this.gate.dead(dead, origin);
	}

	/**
	 * Handles one entry of a push/pull that a peer initiated.
	 * @param speaker the peer's own entry, if there is one
	 */
	@SuppressWarnings("ReferenceEquality")
	public // the speaker is an entry of the same list
	void merge(Message.@Nullable NodeState speaker, Message.NodeState node, Origin origin) {
		if (node.state() != StatusCodes.memberlist(MemberStatus.ALIVE) || !this.addressRules.isStrict()
				|| node == speaker) {
			this.gate.merge(node, origin);
		}
		else {
			validate(AliveGate.aliveOf(node), origin);
		}
	}

	/**
	 * Handles a ping from an unknown node, or from a departed one at a new address. If it
	 * responds at that address, this member missed its arrival and requests its state.
	 */
	public void heardFrom(String name, InetSocketAddress address) {
		if (isMissed(name, address) && !MessageChecks.isTooLong(name)
				&& this.addressRules.isMemberAllowed(address.getAddress())) {
			hold(new Key(name, address), null, Origin.GOSSIP);
		}
	}

	private boolean isMissed(String name, InetSocketAddress address) {
		NodeRecord known = this.table.get(name);
		return known == null || (!known.status().isPresent() && known.claim() == null && !known.isAt(address));
	}

	/**
	 * Finds the entry of the sender of a push/pull. The address of a connection cannot be
	 * forged, but all processes of one machine share it.
	 * @param from the address of the connection
	 * @param nodes all entries
	 * @return the only entry at that address, or {@code null}
	 */
	public static Message.@Nullable NodeState speakerOf(InetAddress from, List<Message.NodeState> nodes) {
		if (from.isLoopbackAddress()) {
			return null;
		}
		List<Message.NodeState> candidates = nodes.stream().filter((node) -> isAt(from, node)).limit(2).toList();
		return (candidates.size() == 1) ? candidates.get(0) : null;
	}

	private static boolean isAt(InetAddress address, Message.NodeState node) {
		InetSocketAddress named = AddressRules.ofWire(node.addr(), 1);
		return named != null && address.equals(named.getAddress());
	}

	private void validate(Message.Alive alive, Origin origin) {
		NodeRecord known = this.table.get(alive.node());
		InetSocketAddress address = this.local.ofMember(alive, this.context.config());
		if (address == null || (known != null && known.isAt(address)) || this.context.isSelf(alive.node())
				|| alive.incarnation() == 0 || !this.addressRules.isMemberAllowed(address.getAddress())
				|| MessageChecks.problemOf(alive, this.versions) != null) {
			// nothing new, or refused there
			this.gate.alive(alive, origin);
			return;
		}
		hold(new Key(alive.node(), address), alive, origin);
	}

	private void hold(Key key, Message.@Nullable Alive alive, Origin origin) {
		Newcomer known = this.waiting.get(key);
		if (known != null) {
			if (alive != null && (known.alive == null || alive.incarnation() > known.alive.incarnation())) {
				known.alive = alive;
				known.origin = origin;
			}
			return;
		}
		if (this.waiting.size() >= MAX_WAITING) {
			Iterator<Newcomer> oldest = this.waiting.values().iterator();
			this.acks.remove(oldest.next().sequence);
			oldest.remove();
			this.context.metrics().increment(GossipDrop.NOT_CONFIRMED);
		}
		Newcomer newcomer = new Newcomer(alive, origin, this.acks.randomSequence(this.context.runtime().random()));
		this.waiting.put(key, newcomer);
		this.acks.register(newcomer.sequence, (payload) -> answered(key, newcomer));
		ping(key, newcomer);
		if (!this.ticking) {
			this.ticking = true;
			tickLater();
		}
	}

	private void answered(Key key, Newcomer newcomer) {
		this.waiting.remove(key, newcomer);
		this.pingsOfHost.computeIfPresent(key.address().getAddress(), (host, count) -> (count > 1) ? count - 1 : null);
		if (newcomer.alive != null) {
			this.gate.alive(newcomer.alive, newcomer.origin);
			NodeRecord node = this.table.get(key.name());
			if (node != null && node.isAt(key.address())) {
				node.confirmed = true;
			}
		}
		else if (isMissed(key.name(), key.address())) {
			this.asking.accept(key.address());
		}
	}

	private void ping(Key key, Newcomer newcomer) {
		newcomer.rounds++;
		if (isPingAllowed(key.address())) {
			// no piggybacking, so that the ping cannot amplify traffic
			this.sender.sendAlone(key.address(),
					MessageCodec.encode(this.pinger.newPing(newcomer.sequence, key.name())), false, null);
		}
	}

	private boolean isPingAllowed(InetSocketAddress address) {
		if (this.allPings >= MAX_ALL_PINGS || this.pings.getOrDefault(address, 0) >= MAX_PINGS
				|| this.pingsOfHost.getOrDefault(address.getAddress(), 0) >= MAX_PINGS_OF_HOST) {
			return false;
		}
		this.allPings++;
		this.pings.merge(address, 1, Integer::sum);
		this.pingsOfHost.merge(address.getAddress(), 1, Integer::sum);
		return true;
	}

	private void tickLater() {
		this.context.pauses().after(this.context.config().probe().timeout().toNanos(), this::tick);
	}

	private void tick() {
		long now = this.context.now();
		if (now - this.windowStart >= WINDOW.toNanos()) {
			this.windowStart = now;
			this.pings.clear();
			this.pingsOfHost.clear();
			this.allPings = 0;
		}
		this.waiting.entrySet().removeIf((entry) -> {
			Newcomer newcomer = entry.getValue();
			if (newcomer.rounds < MAX_PINGS) {
				ping(entry.getKey(), newcomer);
				return false;
			}
			this.acks.remove(newcomer.sequence);
			this.context.metrics().increment(GossipDrop.NOT_CONFIRMED);
			return true;
		});
		this.ticking = !this.waiting.isEmpty() || !this.pings.isEmpty();
		if (this.ticking) {
			tickLater();
		}
	}

}
