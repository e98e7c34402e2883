package io.membership.gossip.internal.state;

import java.time.Duration;
import java.util.List;

import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.rules.Incarnations;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.gossip.internal.send.BroadcastQueue;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Manages the local member's entry: announces it, refutes incorrect claims about it, and
 * announces its leave. Only this class raises the local incarnation. Confined to the
 * event loop.
 */
public final class LocalMember {

	private static final Logger logger = LoggerFactory.getLogger(LocalMember.class);

	private final RateLimit refutationWarningLimit = new RateLimit(Duration.ofSeconds(10));

	private final NodeContext context;

	private final LocalAddress localAddress;

	private final MemberTable table;

	private final BroadcastQueue updates;

	private final Awareness awareness;

	private final Suspicions suspicions;

	private final LostMembers lostMembers;

	private final Transitions transitions;

	private final Reachability reachability;

	private final ProtocolVersions versions;

	private long incarnation;

	private boolean leaving;

	private boolean supportsChannels;

	public LocalMember(NodeContext context, LocalAddress localAddress, MemberTable table, BroadcastQueue updates,
			Awareness awareness, Suspicions suspicions, LostMembers lostMembers, Transitions transitions,
			Reachability reachability) {
		this.context = context;
		this.localAddress = localAddress;
		this.table = table;
		this.updates = updates;
		this.awareness = awareness;
		this.suspicions = suspicions;
		this.lostMembers = lostMembers;
		this.transitions = transitions;
		this.reachability = reachability;
		this.versions = VersionRules.localVersions(context.config());
	}

	/** Whether this member has announced that it leaves. */
	public boolean isLeaving() {
		return this.leaving;
	}

	/**
	 * Announces this member at startup. After a restart within the same process, the
	 * member inherits the table of its previous run. It then resumes the suspicions and
	 * reconnection attempts, and continues from its last incarnation.
	 * @param metadata the metadata that the layer or the application provides now;
	 * {@code null} to keep that of the earlier run, or of the settings
	 */
	public void announceAtStart(byte @Nullable [] metadata) {
		// Use up the first permit. A restarted member routinely refutes the failure or
		// leave of its previous run, which should not be logged as a warning.
		this.refutationWarningLimit.tryAcquire(this.context.now());
		for (NodeRecord node : List.copyOf(this.table.all())) {
			if (node.status() == MemberStatus.SUSPECT) {
				this.suspicions.start(node, this.context.name());
			}
			else if (node.status() == MemberStatus.FAILED) {
				this.lostMembers.onMemberGone(node);
			}
		}
		NodeRecord self = this.table.get(this.context.name());
		this.incarnation = (self != null) ? self.incarnation() : 0;
		byte[] known = (self != null) ? WireBytes.orEmpty(self.state().meta()) : this.context.config().metadata();
		announce((metadata != null) ? metadata : known);
	}

	/** Announces this member in a new incarnation. */
	public void announce(byte[] metadata) {
		NodeRecord self = this.table.get(this.context.name());
		if (self == null) {
			self = this.transitions.insertNode(this.context.name(), this.localAddress.advertised());
		}
		this.incarnation = Incarnations.next(this.incarnation);
		Message.Alive alive = new Message.Alive(this.incarnation, this.context.name(), this.localAddress.ip(),
				this.localAddress.port(), (metadata.length > 0) ? metadata : null, VersionRules.toWire(this.versions),
				extensionFlags(), this.context.runId());
		if (!this.context.addressStatus().isUnreachable()) {
			this.updates.gossipAndSendDirect(MessageCodec.encode(alive), self.name, null);
		}
		this.transitions.markAlive(self, alive, this.localAddress.advertised());
	}

	/** Announces from now on that this member supports reliable topics and channels. */
	public void announceChannels() {
		this.supportsChannels = true;
		NodeRecord self = this.table.get(this.context.name());
		if (self != null && !this.leaving) {
			announce(WireBytes.orEmpty(self.state().meta()));
		}
	}

	private int extensionFlags() {
		// A proxy that removes the label finds it only at the start of a stream.
		return Message.Alive.CAPABILITY_RECIPIENT_CHECK
				| (this.context.config().transport().skipInboundLabelCheck() ? 0 : Message.Alive.CAPABILITY_LINKS)
				| (this.supportsChannels ? Message.Alive.CAPABILITY_CHANNELS : 0)
				| (this.context.config().probe().exitWatch() ? Message.Alive.CAPABILITY_EXIT_WATCH : 0);
	}

	/**
	 * Announces this member again, so that newly discovered peers do not have to wait for
	 * gossip.
	 */
	public void reannounce() {
		NodeRecord self = this.table.get(this.context.name());
		if (self != null && !this.leaving && !this.context.addressStatus().isUnreachable()) {
			this.updates.gossipAndSendDirect(MessageCodec.encode(self.state().toAlive()), self.name, null);
		}
	}

	/** Returns the leave message, and stops refuting, which would supersede it. */
	public Message.Dead beginLeave() {
		this.leaving = true;
		return new Message.Dead(this.incarnation, this.context.name(), this.context.name());
	}

	/**
	 * Marks this member as left.
	 * @param sent called when that has been sent and gossiped
	 */
	public void leave(Runnable sent) {
		Message.Dead dead = beginLeave();
		NodeRecord self = this.table.get(this.context.name());
		if (self == null || !self.status().isPresent()) {
			sent.run();
			return;
		}
		this.updates.gossipAndSendDirect(MessageCodec.encode(dead), self.name, sent);
		this.transitions.markFailedOrLeft(self, dead);
	}

	/** Checks an alive message about the local member against its actual state. */
	void onAlive(NodeRecord self, Message.Alive alive) {
		if (alive.incarnation() < self.incarnation()) {
			return;
		}
		if (alive.incarnation() > self.incarnation() || !self.hasSameMetadataVersionsAndRun(alive)) {
			// The message is from another run, or forged. Unless this member supersedes
			// it, peers that accepted it would reject the actual state as stale.
			refute(self, alive.incarnation());
		}
	}

	/**
	 * Refutes a suspect or dead message about this member, unless it is leaving or
	 * unreachable.
	 * @param from the accuser; this member's own name for an entry of a push/pull
	 */
	void onAccusation(NodeRecord self, long accused, String from) {
		if (!this.leaving && this.reachability.permitRefutationOrWithdraw()) {
			logger.atLevel(this.refutationWarningLimit.tryAcquire(this.context.now()) ? Level.WARN : Level.DEBUG)
				.log("Refuting a report from {} that this member does not respond",
						this.context.isSelf(from) ? "another member" : SafeText.of(from));
			refute(self, accused);
		}
	}

	private void refute(NodeRecord self, long accused) {
		this.incarnation = Incarnations.next(Math.max(this.incarnation, accused));
		self.setIncarnation(this.incarnation);
		this.context.metrics().increment(Counter.REFUTATIONS);
		this.awareness.adjustScore(1);
		this.updates.gossip(MessageCodec.encode(self.state().toAlive()), self.name);
		this.table.publish(self, self.status());
	}

}
