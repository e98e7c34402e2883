package io.membership.channel.internal.topic;

import java.net.InetSocketAddress;

import io.membership.MemberStatus;
import io.membership.internal.spi.StableHash;
import org.jspecify.annotations.Nullable;

/**
 * One run of another member that supports topics, and the path to it. Confined to the
 * event loop.
 */
final class Peer {

	private static final long NANOS_PER_MILLI = 1_000_000;

	/** Limits the effect of a response time that includes a pause of either side. */
	private static final long MAX_RESPONSE_TIME_NANOS = 500 * NANOS_PER_MILLI;

	/** How long to use a forwarder before trying the direct path again. */
	private static final long FORWARDER_EXPIRY_NANOS = 1000 * NANOS_PER_MILLI;

	/** How long to avoid large segments before trying a stuck link again. */
	private static final long STUCK_LINK_EXPIRY_NANOS = 60_000 * NANOS_PER_MILLI;

	/** Identifies the run on the wire; never 0. */
	final long id;

	final String name;

	final long runId;

	/** When the local member learned of this run. */
	final long knownSinceNanos;

	InetSocketAddress address;

	/** Whether this run started before the local one, by the wall clocks. */
	boolean startedBeforeLocalMember;

	/** {@code LEFT} also stands for a run that one with a higher run ID has replaced. */
	MemberStatus status = MemberStatus.LEFT;

	/** Whether it has sent a packet to the current run of the local member. */
	boolean knowsLocalRun;

	long statusChangedAtNanos;

	/** Whether this run accepts segments on links. */
	boolean hasLinks;

	/** How long its latest status took. */
	long responseTimeNanos = 10 * NANOS_PER_MILLI;

	/** When a link last failed to deliver a segment; {@code null} once one has. */
	@Nullable Long linkStuckAtNanos;

	private long forwarderId;

	private long forwarderExpiresAtNanos;

	Peer(String name, long runId, InetSocketAddress address, long knownSinceNanos) {
		this.id = idOf(name, runId);
		this.name = name;
		this.runId = runId;
		this.address = address;
		this.knownSinceNanos = knownSinceNanos;
	}

	static long idOf(String name, long run) {
		return StableHash.of(name + '\0' + run) | 1;
	}

	/**
	 * Returns the time to wait for a status before probing. An early probe causes no
	 * retransmission, but a fixed time would multiply the packets between regions.
	 */
	long probeTimeoutNanos() {
		return Math.min(this.responseTimeNanos, MAX_RESPONSE_TIME_NANOS) * 5 / 4 + TopicPacket.ACK_DELAY_NANOS
				+ 2 * NANOS_PER_MILLI;
	}

	/**
	 * Records the forwarder through which the peer has responded; 0 for the direct path.
	 * A new forwarder is adopted only while a probe is unanswered. Otherwise, forwarded
	 * packets that are still in flight would undo a return to the direct path.
	 * @return whether it is time to test the direct path
	 */
	boolean recordForwarder(long forwarder, boolean probed, long now) {
		if (forwarder == 0 || (forwarder != currentForwarder(now) && (probed || forwarder == this.forwarderId))) {
			this.forwarderId = forwarder;
			this.forwarderExpiresAtNanos = now + FORWARDER_EXPIRY_NANOS;
			return forwarder != 0;
		}
		return false;
	}

	/** Returns whether the peer has no links, or its link is stuck. */
	boolean needsDatagrams(long now) {
		return !this.hasLinks
				|| (this.linkStuckAtNanos != null && now - this.linkStuckAtNanos < STUCK_LINK_EXPIRY_NANOS);
	}

	/** Returns the forwarder to use, or 0 for none. */
	long currentForwarder(long now) {
		return (now - this.forwarderExpiresAtNanos < 0) ? this.forwarderId : 0;
	}

}
