package io.membership.gossip;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;

import io.membership.Addresses;
import io.membership.SafeText;
import io.membership.runtime.RateLimit;
import io.membership.wire.Message;
import io.membership.wire.WireBytes;
import org.jspecify.annotations.Nullable;

/** The mutable state of one node. Confined to the event loop. */
final class NodeRecord {

	private static final Duration UDP_WARN_INTERVAL = Duration.ofMinutes(1);

	final String name;

	InetSocketAddress address;

	byte @Nullable [] meta;

	byte @Nullable [] vsn;

	ProtocolVersions versions = ProtocolVersions.UNKNOWN;

	/**
	 * Extensions of memberlist's protocol that it understands: bits of
	 * {@link Message.Alive}.
	 */
	int extensions;

	long incarnation;

	MemberStatus status = MemberStatus.FAILED;

	long statusChangedNanos;

	Instant since;

	@Nullable Suspicion suspicion;

	/** Number of the latest round of gossip that this node was in, in a small cluster. */
	long gossiped;

	/** Whether a probe of this node has not ended yet. */
	boolean probed;

	/** How many probes in a row had no answer and did not count. */
	int voidProbes;

	/** Exists once another address has claimed the name. */
	@Nullable NameDispute dispute;

	long toldNanos;

	boolean told;

	/** Exists once UDP to this node has not worked. */
	private @Nullable RateLimit udpWarnings;

	/** Whether a user has forgotten this node; readers do not see it any more. */
	boolean hidden;

	/** Whether the node has ever answered this member. */
	boolean confirmed;

	/** The memory that it was charged for. */
	int cost;

	/** Position in the probe order of the table. */
	int index;

	NodeRecord(String name, InetSocketAddress address, long now, Instant since) {
		this.name = name;
		this.address = address;
		this.statusChangedNanos = now;
		this.since = since;
	}

	void changeStatus(MemberStatus newStatus, long now, Instant wallClock) {
		if (this.status != newStatus) {
			this.hidden = false;
			this.status = newStatus;
			this.statusChangedNanos = now;
			this.since = wallClock;
		}
	}

	/** Returns whether to warn that UDP to this node does not work. */
	boolean isUdpWarningDue(long now) {
		if (this.udpWarnings == null) {
			this.udpWarnings = new RateLimit(UDP_WARN_INTERVAL);
		}
		return this.udpWarnings.tryAcquire(now);
	}

	/** Drops what belongs to a run of the local member that has ended. */
	void forgetRun() {
		this.suspicion = null;
		this.voidProbes = 0;
		this.probed = false;
		if (this.dispute != null) {
			this.dispute.claim = null;
			this.dispute.claimInCheck = false;
		}
	}

	/** Returns the dispute about the name, and opens it if there is none. */
	NameDispute openDispute() {
		if (this.dispute == null) {
			this.dispute = new NameDispute();
		}
		return this.dispute;
	}

	/** Returns the claim of another address that waits for the name. */
	Message.@Nullable Alive claim() {
		return (this.dispute != null) ? this.dispute.claim : null;
	}

	/** Returns whether it is proven that the node is not at its address any more. */
	boolean isVacant() {
		return this.dispute != null && this.dispute.vacant;
	}

	/** Returns whether a message has the metadata and versions that are known. */
	boolean isDescribedBy(Message.Alive alive) {
		return Arrays.equals(WireBytes.orEmpty(alive.meta()), WireBytes.orEmpty(this.meta))
				&& Arrays.equals(alive.vsn(), this.vsn);
	}

	/**
	 * Returns whether the node is alive, and an entry of a state says exactly the same.
	 */
	boolean isAliveAs(Message.NodeState entry) {
		return this.status == MemberStatus.ALIVE && entry.state() == MemberStatus.ALIVE.ordinal()
				&& entry.incarnation() == this.incarnation && entry.extensions() == this.extensions
				&& entry.port() == this.address.getPort()
				&& Arrays.equals(entry.addr(), this.address.getAddress().getAddress())
				&& Arrays.equals(entry.meta(), this.meta) && Arrays.equals(entry.vsn(), this.vsn);
	}

	/** Returns name and address, safe to log. */
	String describe() {
		return SafeText.of(this.name) + " (" + Addresses.format(this.address) + ")";
	}

	/** Creates the immutable view of this node. */
	Member toMember() {
		return new Member(this.name, this.address, this.status, WireBytes.orEmpty(this.meta), this.incarnation,
				this.versions, this.since);
	}

}
