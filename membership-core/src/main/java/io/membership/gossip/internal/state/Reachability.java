package io.membership.gossip.internal.state;

import java.time.Duration;

import io.membership.Addresses;
import io.membership.PacketProtocol;
import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.wire.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that this member can reach its peers, but they cannot reach it. Such a member
 * would refute each of its failures and consider itself part of the cluster, so it stops
 * announcing itself until something arrives at its advertised address.
 * <p>
 * Silence alone is no evidence: where UDP is blocked, several probe intervals can pass
 * without inbound traffic. The member must also have refuted an accusation during that
 * silence, and have been accused again. Confined to the event loop.
 */
public final class Reachability {

	/**
	 * The number of probes that only TCP has answered, with no inbound traffic in
	 * between, after which this member may be unreachable. It then starts a push/pull to
	 * learn whether it has been accused.
	 */
	private static final int TCP_ONLY_PROBES_UNTIL_UNREACHABLE = 4;

	/**
	 * The number of consecutive probes that only TCP has answered before UDP is reported
	 * as blocked. One or two such probes also occur at the end of any outage.
	 */
	private static final int PROBES_BEFORE_UDP_WARNING = 3;

	private static final Logger logger = LoggerFactory.getLogger(Reachability.class);

	private final NodeContext context;

	private final LocalAddress localAddress;

	private final PushPullRequests pushPull;

	/** Shared by all peers, because one blocked port affects the probes of every peer. */
	private final RateLimit udpWarningLimit = new RateLimit(Duration.ofMinutes(10));

	/** Probes that only TCP has answered since a peer last reached this member. */
	private long tcpOnlyProbesSinceReached;

	/** Consecutive probes that only TCP has answered while peers reached this member. */
	private int tcpOnlyProbes;

	private boolean refutedSinceReached;

	private boolean pingedByPeer;

	public Reachability(NodeContext context, LocalAddress localAddress, MemberTable table, PushPullRequests pushPull) {
		this.context = context;
		this.localAddress = localAddress;
		this.pushPull = pushPull;
		table.addPublishListener((node) -> {
			if (table.othersCount() == 0) {
				assumeReachable();
			}
		});
	}

	/**
	 * Records an inbound message, if it shows that the advertised address works. Joins
	 * and diagnoses use the address of a seed instead, and user messages can come from
	 * this member itself. A diagnostic ping from this member to itself does not count
	 * either: it bypasses the firewall, and would let an unreachable member rejoin.
	 */
	public void onMessage(Message message) {
		boolean reached = switch (message.type()) {
			case INDIRECT_PING, NACK, ALIVE, SUSPECT, DEAD -> true;
			case PING -> message instanceof Message.Ping ping && !ping.node().isEmpty()
					&& !this.context.isSelf(ping.sourceNode());
			default -> message instanceof Message.PushPull state && !state.join() && !state.nodes().isEmpty();
		};
		if (reached) {
			this.pingedByPeer |= message instanceof Message.Ping;
			assumeReachable();
		}
	}

	/** Returns whether a peer has ever pinged this member, other than for a diagnosis. */
	public boolean wasPingedByPeer() {
		return this.pingedByPeer;
	}

	/** Records the outcome of a probe by this member. */
	public void onProbe(NodeRecord target, ProbeOutcome outcome) {
		if (outcome != ProbeOutcome.TCP) {
			this.tcpOnlyProbes = 0;
			target.resetTcpOnlyProbes();
			if (outcome == ProbeOutcome.DIRECT || outcome == ProbeOutcome.INDIRECT) {
				assumeReachable();
			}
		}
		else if (++this.tcpOnlyProbesSinceReached == 1) {
			warnIfUdpIsBlocked(target);
		}
		else if (this.tcpOnlyProbesSinceReached % TCP_ONLY_PROBES_UNTIL_UNREACHABLE == 0
				&& !this.context.addressStatus().isUnreachable()) {
			this.pushPull.exchangeStateWith(target.address());
		}
	}

	private void warnIfUdpIsBlocked(NodeRecord target) {
		if (Math.max(++this.tcpOnlyProbes, target.incrementTcpOnlyProbes()) < PROBES_BEFORE_UDP_WARNING) {
			return;
		}
		target.onUdpBlocked(this.context.now());
		if (this.udpWarningLimit.tryAcquire(this.context.now())) {
			logger.warn((this.context.config().transport().packetProtocol() == PacketProtocol.TCP)
					? "Member {} answers on a new connection but not on the open ones; check for firewalls that drop connections"
					: "Member {} answers by TCP but not by UDP; check the network's rules for UDP", target.describe());
		}
	}

	/** Records an accusation of this member, and returns whether to refute it. */
	boolean permitRefutationOrWithdraw() {
		if (this.refutedSinceReached && this.tcpOnlyProbesSinceReached >= TCP_ONLY_PROBES_UNTIL_UNREACHABLE
				&& !this.context.addressStatus().isUnreachable()) {
			this.context.addressStatus().setUnreachable(true);
			logger.warn(
					"Other members cannot reach this member at its advertised address {}, although it reaches "
							+ "them. It stays out of the cluster until they can. Check membership.advertise-address, "
							+ "membership.advertise-port, and the firewall",
					Addresses.format(this.localAddress.advertised()));
		}
		this.refutedSinceReached = true;
		return !this.context.addressStatus().isUnreachable();
	}

	private void assumeReachable() {
		this.tcpOnlyProbesSinceReached = 0;
		this.refutedSinceReached = false;
		if (this.context.addressStatus().isUnreachable() && !this.context.addressStatus().isLost()) {
			this.context.addressStatus().setUnreachable(false);
			logger.info("This member takes part in the cluster again");
		}
	}

}
