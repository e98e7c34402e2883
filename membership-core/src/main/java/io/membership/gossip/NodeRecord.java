package io.membership.gossip;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;

import io.membership.Addresses;
import io.membership.SafeText;
import io.membership.multicast.Receiver;
import io.membership.runtime.RateLimit;
import io.membership.wire.Message;
import io.membership.wire.WireBytes;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state of one node: the latest {@link Member}, and what this member tracks
 * about it. It takes 48 bytes for each known member, so rare state belongs in
 * {@link Trouble}. Confined to the event loop.
 */
final class NodeRecord implements Receiver {

	private static final Duration UDP_WARN_INTERVAL = Duration.ofMinutes(1);

	final String name;

	private Member member;

	long statusChangedNanos;

	/** When multicast began to reach it. */
	long reachedNanos;

	/** Whether a probe of this node has not ended yet. */
	boolean probed;

	/** How many probes in a row had no answer and did not count. */
	byte voidProbes;

	/** Exists once something was wrong with the node. */
	private @Nullable Trouble trouble;

	/** Whether a user has forgotten this node; readers do not see it any more. */
	boolean hidden;

	/** Whether the node has ever answered this member. */
	boolean confirmed;

	/** Position in the probe order of the table. */
	int index;

	/** Creates a node that counts as failed until its first {@link #change}. */
	NodeRecord(String name, InetSocketAddress address, long now, Instant since) {
		this.name = name;
		this.member = new Member(name, address, MemberStatus.FAILED, WireBytes.orEmpty(null), 0,
				ProtocolVersions.UNKNOWN, since);
		this.statusChangedNanos = now;
	}

	Member member() {
		return this.member;
	}

	/** Returns the node as an entry of a push/pull. */
	Message.NodeState state() {
		return this.member.state();
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public InetSocketAddress address() {
		return this.member.address();
	}

	boolean isAt(@Nullable InetSocketAddress address) {
		return address != null && !address.isUnresolved() && address.getPort() == state().port()
				&& Arrays.equals(address.getAddress().getAddress(), state().addr());
	}

	MemberStatus status() {
		return this.member.status();
	}

	@Override
	public boolean isSuspect() {
		return status() == MemberStatus.SUSPECT;
	}

	@Override
	public long reachedNanos() {
		return this.reachedNanos;
	}

	long incarnation() {
		return this.member.incarnation();
	}

	ProtocolVersions versions() {
		return this.member.versions();
	}

	/** Returns whether it understands an extension: a bit of {@link Message.Alive}. */
	boolean understands(int extension) {
		return (state().extensions() & extension) != 0;
	}

	/**
	 * Replaces the state. For {@link MemberTable#change} only.
	 * @param now the monotonic time, which counts only if the status changes
	 * @param wallClock the same time by the wall clock
	 */
	void change(Message.NodeState state, long now, Instant wallClock) {
		Instant since = this.member.since();
		if (state.state() != state().state()) {
			this.hidden = false;
			this.statusChangedNanos = now;
			since = wallClock;
		}
		this.member = new Member(state, VersionRules.versions(state.vsn()), since);
	}

	/** Replaces only the incarnation. */
	void incarnation(long incarnation) {
		this.member = new Member(state().with(state().state(), incarnation), versions(), this.member.since());
	}

	/** Returns whether to correct the node, which happens once in a probe interval. */
	boolean isCorrectionDue(NodeContext context) {
		return limits(context).corrections().tryAcquire(context.now());
	}

	/** Returns whether to warn that UDP to this node does not work. */
	boolean isUdpWarningDue(NodeContext context) {
		return limits(context).udpWarnings().tryAcquire(context.now());
	}

	private Limits limits(NodeContext context) {
		Trouble known = trouble();
		if (known.limits == null) {
			known.limits = new Limits(new RateLimit(context.config().probe().interval()),
					new RateLimit(UDP_WARN_INTERVAL));
		}
		return known.limits;
	}

	private Trouble trouble() {
		if (this.trouble == null) {
			this.trouble = new Trouble();
		}
		return this.trouble;
	}

	/** Returns the running suspicion of the node, if there is one. */
	@Nullable Suspicion suspicion() {
		return (this.trouble != null) ? this.trouble.suspicion : null;
	}

	void startSuspicion(Suspicion suspicion) {
		trouble().suspicion = suspicion;
	}

	void endSuspicion() {
		if (this.trouble != null) {
			this.trouble.suspicion = null;
		}
	}

	/** Drops what belongs to a run of the local member that has ended. */
	void forgetRun() {
		endSuspicion();
		this.voidProbes = 0;
		this.probed = false;
		NameDispute dispute = dispute();
		if (dispute != null) {
			dispute.claim = null;
			dispute.claimInCheck = false;
		}
	}

	/** Returns the dispute about the name, if another address has ever claimed it. */
	@Nullable NameDispute dispute() {
		return (this.trouble != null) ? this.trouble.dispute : null;
	}

	/** Returns the dispute about the name, and opens it if there is none. */
	NameDispute openDispute() {
		Trouble known = trouble();
		if (known.dispute == null) {
			known.dispute = new NameDispute();
		}
		return known.dispute;
	}

	/** Returns the claim of another address that waits for the name. */
	Message.@Nullable Alive claim() {
		NameDispute dispute = dispute();
		return (dispute != null) ? dispute.claim : null;
	}

	/** Returns whether it is proven that the node is not at its address any more. */
	boolean isVacant() {
		NameDispute dispute = dispute();
		return dispute != null && dispute.vacant;
	}

	/** Returns whether a message has the metadata and versions that are known. */
	boolean isDescribedBy(Message.Alive alive) {
		return Arrays.equals(WireBytes.orEmpty(alive.meta()), WireBytes.orEmpty(state().meta()))
				&& Arrays.equals(alive.vsn(), state().vsn());
	}

	/**
	 * Returns whether the node is alive, and an entry of a state says exactly the same.
	 */
	boolean isAliveAs(Message.NodeState entry) {
		return status() == MemberStatus.ALIVE && state().equals(entry);
	}

	/** Returns name and address, safe to log. */
	String describe() {
		return SafeText.of(this.name) + " (" + Addresses.format(address()) + ")";
	}

	/** State that few nodes ever need. */
	private static final class Trouble {

		private @Nullable Suspicion suspicion;

		private @Nullable NameDispute dispute;

		/** Exists once the node was corrected, or UDP to it has not worked. */
		private @Nullable Limits limits;

	}

	private record Limits(RateLimit corrections, RateLimit udpWarnings) {
	}

}
