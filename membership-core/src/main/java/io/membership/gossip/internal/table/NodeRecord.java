package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Arrays;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state of one node: the latest {@link Member}, and what this member tracks
 * about it. Confined to the event loop.
 */
public final class NodeRecord {

	public final String name;

	private DefaultMember member;

	long statusChangedNanos;

	/**
	 * The latest run announced since the node joined, or 0. The run in its state is 0
	 * again after a message that a Go peer has relayed, unless it has the channels tag.
	 */
	private long latestRunId;

	private boolean everHadRunId;

	/** Whether the table counts it as a present member that does not run this library. */
	boolean countedAsThirdParty;

	/** Number of consecutive probes that it has answered only by TCP. */
	private int tcpOnlyProbes;

	/** When UDP to it last appeared to be blocked; 0 if a later probe ended otherwise. */
	private long udpBlockedAtNanos;

	/** Number of consecutive probes that were discarded because of a local pause. */
	private byte discardedProbes;

	private @Nullable Suspicion suspicion;

	private @Nullable NameDispute dispute;

	/** Created on the first state repair for this node. */
	private @Nullable RateLimit stateRepairRateLimit;

	/**
	 * Whether readers no longer see this node, after a call to {@code Membership.forget}
	 * with memberlist's protocol.
	 */
	boolean hidden;

	boolean hasEverAnswered;

	/** Position in the probe order of the table. */
	int probeIndex;

	/** Creates a node that counts as failed until its first {@link #changeState}. */
	public NodeRecord(String name, InetSocketAddress address, long now, Instant since) {
		this.name = name;
		this.member = new DefaultMember(name, address, MemberStatus.FAILED, WireBytes.orEmpty(null), 0,
				ProtocolVersions.UNKNOWN, since);
		this.statusChangedNanos = now;
	}

	public Member member() {
		return this.member;
	}

	/** Returns the node as an entry of a push/pull. */
	public Message.NodeState state() {
		return this.member.state();
	}

	public InetSocketAddress address() {
		return this.member.address();
	}

	public boolean isAt(@Nullable InetSocketAddress address) {
		return address != null && !address.isUnresolved() && address.getPort() == state().port()
				&& Arrays.equals(address.getAddress().getAddress(), state().addr());
	}

	public MemberStatus status() {
		return this.member.status();
	}

	public long incarnation() {
		return this.member.incarnation();
	}

	public ProtocolVersions versions() {
		return this.member.versions();
	}

	/** Returns whether it answers pings over TCP, which protocol version 3 introduced. */
	public boolean supportsTcpPing() {
		return versions().protocolMax() >= 3;
	}

	/**
	 * Returns whether it supports an extension, given as a capability flag of
	 * {@link Message.Alive}.
	 */
	public boolean supportsExtension(int extension) {
		return (state().extensions() & extension) != 0;
	}

	/**
	 * Replaces the state. For {@link MemberTable#changeState} only.
	 * @param now the monotonic time, used only if the status changes
	 * @param wallClock the same time by the wall clock
	 */
	void changeState(Message.NodeState state, ProtocolVersions versions, long now, Instant wallClock) {
		Instant since = this.member.since();
		if (state.state() != state().state()) {
			this.hidden = false;
			this.statusChangedNanos = now;
			since = wallClock;
		}
		this.member = new DefaultMember(state, versions, since);
	}

	/** Replaces only the incarnation. */
	public void setIncarnation(long incarnation) {
		this.member = new DefaultMember(state().withState(state().state(), incarnation), versions(),
				this.member.since());
	}

	/**
	 * Returns whether a state repair is due, which is at most once per probe interval.
	 */
	public boolean tryAcquireRepairPermit(NodeContext context) {
		if (this.stateRepairRateLimit == null) {
			this.stateRepairRateLimit = new RateLimit(context.config().probe().interval());
		}
		return this.stateRepairRateLimit.tryAcquire(context.now());
	}

	public long statusChangedNanos() {
		return this.statusChangedNanos;
	}

	public boolean isHidden() {
		return this.hidden;
	}

	public long latestRunId() {
		return this.latestRunId;
	}

	/** Records the run of an alive message, before that message changes the status. */
	public void recordRunId(long run) {
		this.latestRunId = status().isPresent() ? Math.max(this.latestRunId, run) : run;
		this.everHadRunId |= run != 0;
	}

	/** Returns whether a member of this library has had this name. */
	public boolean hasEverHadRunId() {
		return this.everHadRunId;
	}

	/** Returns the run ID in its state or, if that was stripped, the latest one, or 0. */
	public long presumedRunId() {
		return state().hasRunId() ? state().run() : this.latestRunId;
	}

	public boolean hasAllCapabilities() {
		return state().toAlive().hasAllCapabilities();
	}

	public boolean isPresentInEarlierRunThan(Message.Alive alive) {
		return status().isPresent() && this.latestRunId != 0 && alive.run() > this.latestRunId;
	}

	public void onProbeAnswered() {
		this.hasEverAnswered = true;
	}

	/**
	 * Counts a probe that a local pause has interrupted, and returns whether to discard
	 * it. At most {@code limit} probes in a row are discarded.
	 */
	public boolean tryDiscardProbe(int limit) {
		return this.discardedProbes++ < limit;
	}

	public void resetDiscardedProbes() {
		this.discardedProbes = 0;
	}

	/** Counts a probe that only TCP has answered, and returns the number in a row. */
	public int incrementTcpOnlyProbes() {
		return ++this.tcpOnlyProbes;
	}

	public void onUdpBlocked(long now) {
		this.udpBlockedAtNanos = now;
	}

	public void resetTcpOnlyProbes() {
		this.tcpOnlyProbes = 0;
		this.udpBlockedAtNanos = 0;
	}

	public long udpBlockedAtNanos() {
		return this.udpBlockedAtNanos;
	}

	public @Nullable Suspicion suspicion() {
		return this.suspicion;
	}

	public void startSuspicion(Suspicion suspicion) {
		this.suspicion = suspicion;
	}

	public void endSuspicion() {
		this.suspicion = null;
	}

	/** Discards state from the local member's previous run. */
	void resetAfterLocalRestart() {
		this.countedAsThirdParty = false;
		endSuspicion();
		this.discardedProbes = 0;
		this.udpBlockedAtNanos = 0;

		if (this.dispute != null) {
			this.dispute.dropClaim();
		}
	}

	/** Returns the dispute about the name, if another address has ever claimed it. */
	public @Nullable NameDispute dispute() {
		return this.dispute;
	}

	/** Returns the dispute about the name, and opens it if there is none. */
	public NameDispute getOrCreateDispute() {
		if (this.dispute == null) {
			this.dispute = new NameDispute();
		}
		return this.dispute;
	}

	/** Records that the name is about to move to another address. */
	public void recordFormerHolder(long now) {
		getOrCreateDispute().formerHolder = new NameDispute.FormerHolder(incarnation(), now);
	}

	public NameDispute.@Nullable FormerHolder formerHolder() {
		return (this.dispute != null) ? this.dispute.formerHolder : null;
	}

	public NameDispute.@Nullable Conflict latestConflict() {
		return (this.dispute != null) ? this.dispute.latestConflict : null;
	}

	/** Returns the claim of another address that waits for the name. */
	public Message.@Nullable Alive pendingClaim() {
		return (this.dispute != null) ? this.dispute.claim : null;
	}

	/** Returns whether it is proven that the node is not at its address any more. */
	public boolean hasVacatedAddress() {
		return this.dispute != null && this.dispute.addressVacated;
	}

	/**
	 * Returns whether a message has the known metadata, versions and, if both have one,
	 * run.
	 */
	public boolean hasSameMetadataVersionsAndRun(Message.Alive alive) {
		return Arrays.equals(WireBytes.orEmpty(alive.meta()), WireBytes.orEmpty(state().meta()))
				&& Arrays.equals(alive.vsn(), state().vsn())
				&& (alive.run() == state().run() || !alive.hasRunId() || !state().hasRunId());
	}

	/**
	 * Returns whether the node is alive and a push/pull entry matches it exactly.
	 */
	public boolean isAliveWithSameState(Message.NodeState entry) {
		return status() == MemberStatus.ALIVE && state().equals(entry);
	}

	/**
	 * Returns whether a message confirms an exit, unless it is that of another run. If
	 * the run ID was stripped, only the earlier runs can be ruled out.
	 */
	public boolean isExitConfirmedBy(Message.Dead dead) {
		return dead.confirmsExit()
				&& (state().hasRunId() ? dead.exited() == state().run() : dead.exited() >= this.latestRunId);
	}

	/** Returns name and address, safe to log. */
	public String describe() {
		return SafeText.of(this.name) + " (" + Addresses.format(address()) + ")";
	}

}
