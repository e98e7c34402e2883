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

	/**
	 * Latest claim of this name by another address, to be honoured once that is allowed.
	 */
	Message.@Nullable Alive claim;

	long claimNanos;

	/**
	 * Whether a claimant has left before it got the name, and none has answered since.
	 */
	boolean claimWithdrawn;

	/** Whether the known address is being pinged before the name moves. */
	boolean claimInCheck;

	/** Whether the known address is being asked for the name. */
	boolean claimInquiry;

	/** Whether it is proven that the node is not at the known address any more. */
	boolean vacant;

	/** Whether a timer runs after which the claim is considered again. */
	boolean claimWaits;

	/** The incarnation of the former owner of the name; -1 if there was none. */
	long formerIncarnation = -1;

	/** When the name moved to the present address. */
	long movedNanos;

	long toldNanos;

	boolean told;

	/** Exists once UDP to this node has not worked. */
	private @Nullable RateLimit udpWarnings;

	long conflictNanos;

	boolean conflictReported;

	/** Exists once another node has claimed the name. */
	@Nullable RateLimit conflictWarnings;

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
		this.claim = null;
		this.claimInCheck = false;
	}

	/** Returns whether a message has the metadata and versions that are known. */
	boolean isDescribedBy(Message.Alive alive) {
		return Arrays.equals(WireBytes.orEmpty(alive.meta()), WireBytes.orEmpty(this.meta))
				&& Arrays.equals(alive.vsn(), this.vsn);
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
