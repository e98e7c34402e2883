package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.membership.Addresses;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.LruMap;
import io.membership.internal.wire.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the earlier instances of this application that have this member's name and no
 * peers. Such an instance cannot become a peer, and no member can vote on the name, so
 * both would run every job if this member started too. Confined to the event loop.
 * <p>
 * An established instance is always earlier. Searching ones are ordered by run ID and
 * address, which both sides see alike whatever their clocks, so only one of two waits.
 */
final class Namesakes {

	private static final Logger logger = LoggerFactory.getLogger(Namesakes.class);

	/** A member without peers contacts its seeds again within half of this time. */
	private static final Duration MIN_MEMORY = Duration.ofSeconds(15);

	/** When each was last heard, in {@link #runningNanos()}. */
	private final Map<InetSocketAddress, Long> heardAt = new LruMap<>(JoinEvidence.MAX_ADDRESSES);

	private final NodeContext context;

	private final MemberTable table;

	private long lastHeardNanos;

	Namesakes(NodeContext context, MemberTable table) {
		this.context = context;
		this.table = table;
		this.lastHeardNanos = runningNanos();
	}

	/**
	 * Records a state, which replaces what was known about its sender.
	 * @return whether the sender is a namesake that this member must wait for
	 */
	boolean onState(Message.PushPull remote) {
		// A state begins with its sender. Its other entries may be about former runs.
		List<Message.NodeState> nodes = remote.nodes();
		NodeRecord self = this.table.get(this.context.name());
		InetSocketAddress address = nodes.isEmpty() ? null
				: AddressRules.ofWire(nodes.getFirst().addr(), nodes.getFirst().port());
		if (self == null || address == null || !this.context.isSelf(nodes.getFirst().name())) {
			return false;
		}
		boolean alone = nodes.stream().allMatch((node) -> StateMerger.isPresent(node) == self.name.equals(node.name()));
		int order = Long.compare(nodes.getFirst().run(), self.state().run());
		order = (order != 0) ? order : Addresses.format(address).compareTo(Addresses.format(self.address()));
		// The order is zero for this member's own entry, as when a seed is its alias.
		boolean earlier = remote.searching() ? order < 0 : order != 0;
		if (!alone || !earlier || !this.context.isOwnApplication(remote.application())) {
			forget(address);
			return false;
		}
		this.lastHeardNanos = runningNanos();
		if (this.heardAt.put(address, this.lastHeardNanos) == null) {
			logger.warn("The instance at {} has the same name as this member. Until it stops, an application with "
					+ "jobs, service discovery or replicated state does not finish starting. Give each instance a "
					+ "unique membership.node-name, or stop that instance", Addresses.format(address));
		}
		return true;
	}

	void forget(InetSocketAddress address) {
		this.heardAt.remove(address);
	}

	/**
	 * Returns whether this member must still wait. The memory outlasts an exchange with a
	 * paused namesake, which only counts as a silent seed once that has timed out.
	 */
	boolean isAnyRunning() {
		long memory = Math.max(MIN_MEMORY.toNanos(), this.context.config().transport().tcpTimeout().toNanos() * 3 / 2);
		return this.table.othersCount() == 0
				&& this.heardAt.values().stream().anyMatch((heard) -> runningNanos() - heard < memory);
	}

	/** Returns the time since the start if none was heard. */
	Duration timeSinceLastHeard() {
		return Duration.ofNanos(runningNanos() - this.lastHeardNanos);
	}

	/** Does not count pauses of this process, in which it could not have heard anyone. */
	private long runningNanos() {
		return this.context.now() - this.context.pauseDetector().totalPauseNanos();
	}

}
