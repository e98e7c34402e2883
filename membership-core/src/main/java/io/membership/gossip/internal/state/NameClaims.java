package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Set;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.send.StateRepair;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NameDispute;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides when a name may move from its holder to a claimant at another address. A live
 * holder keeps its name. The name is free immediately after a leave, and after a failure
 * once the reclaim time has passed, in which a live holder would have refuted. Gossip may
 * have missed this member, so it first pings the holder, and prompts one that answers to
 * refute. A restarted container thus regains its name quickly (memberlist issue 157),
 * while a forged leave alone cannot steal one. The latest claim is retained and granted
 * when due, because the claimant may not repeat it soon.
 * <p>
 * If the known address proves that the holder is gone, the holder is declared failed and
 * the reclaim time is skipped, so that members that restart with new or swapped addresses
 * rejoin quickly. With a reclaim time of zero, a name moves only after a leave, and
 * without a ping. Confined to the event loop.
 */
public final class NameClaims {

	private static final Logger logger = LoggerFactory.getLogger(NameClaims.class);

	private final NodeContext context;

	private final MemberTable table;

	private final Pinger pinger;

	private final StateRepair stateRepair;

	private final DelegateDispatcher delegateDispatcher;

	private final NameHolderCheck holderCheck;

	private final FailureDeclarer failureDeclarer;

	private final ClaimHandler claimHandler;

	private final Set<NodeRecord> pendingHolderPings = new HashSet<>();

	private final Set<NodeRecord> pendingHolderChecks = new HashSet<>();

	private final Set<NodeRecord> scheduledGrants = new HashSet<>();

	/**
	 * The holder whose name is being handed over. Without this marker, the retried claim
	 * would start another ping to the holder instead of succeeding.
	 */
	private @Nullable NodeRecord holderBeingReplaced;

	public NameClaims(NodeContext context, MemberTable table, Pinger pinger, StateRepair stateRepair,
			DelegateDispatcher delegateDispatcher, NameHolderCheck holderCheck, FailureDeclarer failureDeclarer,
			ClaimHandler claimHandler) {
		this.context = context;
		this.table = table;
		this.pinger = pinger;
		this.stateRepair = stateRepair;
		this.delegateDispatcher = delegateDispatcher;
		this.holderCheck = holderCheck;
		this.failureDeclarer = failureDeclarer;
		this.claimHandler = claimHandler;
	}

	/** Whether another address may take the name of a node. */
	boolean isReclaimable(NodeRecord node) {
		long reclaim = reclaimDelayNanos();
		return node.status() == MemberStatus.LEFT || (reclaim > 0 && !node.status().isPresent()
				&& (node.hasVacatedAddress() || this.context.now() - node.statusChangedNanos() > reclaim));
	}

	/**
	 * Whether another address claims the name of a departed node. The old holder's state
	 * is then not shared, because peers could apply it to the new holder.
	 */
	public boolean isClaimed(NodeRecord node) {
		return !node.status().isPresent() && node.dispute() != null
				&& node.dispute().hasRecentClaim(this.context.now());
	}

	/**
	 * Decides whether a claim from another address gets the name of a known node now. If
	 * not, the claim is remembered.
	 */
	boolean tryClaimForNewAddress(NodeRecord node, Message.Alive alive, InetSocketAddress address) {
		if (!isReclaimable(node)) {
			onConflict(node, alive, address);
			return false;
		}
		if (reclaimDelayNanos() == 0 || this.holderBeingReplaced == node || node.hasVacatedAddress()) {
			return true;
		}
		node.getOrCreateDispute().recordClaim(alive, this.context.now());
		if (this.pendingHolderPings.add(node)) {
			this.pinger.ping(node, (answered) -> onHolderPingResult(node, answered));
		}
		return false;
	}

	/**
	 * Drops a pending claim if the claimant leaves before it gets the name. Granting it
	 * later would revive a node that has left. A leave carries no address, but the holder
	 * is already gone, so it is attributed to the claimant.
	 */
	void dropClaimIfClaimantLeft(Message.Dead dead) {
		NodeRecord node = this.table.get(dead.node());
		if (node != null && !node.status().isPresent() && node.pendingClaim() != null && dead.from().equals(dead.node())
				&& dead.incarnation() >= node.pendingClaim().incarnation()) {
			node.getOrCreateDispute().onClaimantLeft();
		}
	}

	private void onHolderPingResult(NodeRecord node, boolean answered) {
		NameDispute dispute = node.getOrCreateDispute();
		this.pendingHolderPings.remove(node);
		Message.Alive claim = node.pendingClaim();
		if (claim == null || this.table.get(node.name) != node || !isReclaimable(node)) {
			return;
		}
		if (answered) {
			// Give the holder a chance to refute and keep its name. One that has really
			// left answers only until it shuts down, so the claim is retried later.
			this.stateRepair.notifyNodeConsideredDead(node);
			if (claim.run() > node.latestRunId()) {
				// The ack may come from the claimant itself, if it has restarted on the
				// same socket but advertises another address. The old address would then
				// answer forever, so treat it as silent unless a refutation arrives.
				this.pendingHolderPings.add(node);
				this.context.pauseDetector().schedule(reclaimDelayNanos(), () -> onHolderPingResult(node, false));
				return;
			}
			scheduleGrant(node, reclaimDelayNanos());
			return;
		}
		if (dispute.hasClaimantLeft()) {
			// This may be a delayed claim from a claimant that has since left. Require an
			// ack from the claimant, or the claim would revive it.
			grantIfClaimantAnswers(node);
			return;
		}
		dispute.dropClaim();
		this.holderBeingReplaced = node;
		this.claimHandler.retryClaim(claim);
		this.holderBeingReplaced = null;
	}

	private void onConflict(NodeRecord node, Message.Alive alive, InetSocketAddress address) {
		long now = this.context.now();
		this.context.metrics().increment(Counter.NAME_CONFLICTS);
		if (!this.context.isSelf(node.name)) {
			node.getOrCreateDispute().recordClaim(alive, this.context.now());
			scheduleGrantIfGone(node);
			releaseNameIfHolderGone(node);
		}
		NameDispute dispute = node.getOrCreateDispute();
		dispute.recordConflict(address, now);
		if (dispute.conflictReportLimit.tryAcquire(now)) {
			logger.atLevel(dispute.conflictWarningLimit.tryAcquire(now) ? Level.WARN : Level.DEBUG)
				.log("Another node at {} claims the name of member {}{}. Give each member a unique membership.node-name",
						Addresses.format(address), node.describe(),
						this.context.isSelf(node.name) ? "" : "; the known member is kept");
			this.delegateDispatcher.reportConflict(node, alive, address);
		}
	}

	/**
	 * Frees the name early if the holder's address proves that the holder is gone. An
	 * unanswered UDP ping is not enough, because a paused holder would lose its name. The
	 * address must also refuse or close a TCP ping.
	 */
	private void releaseNameIfHolderGone(NodeRecord node) {
		if (reclaimDelayNanos() == 0 || !node.supportsTcpPing() || !this.pendingHolderChecks.add(node)) {
			return;
		}
		InetSocketAddress known = node.address();
		this.pinger.ping(node, (answered) -> {
			if (answered) {
				this.pendingHolderChecks.remove(node);
				return;
			}
			this.holderCheck.checkHolder(node.name, known, (answer) -> {
				this.pendingHolderChecks.remove(node);
				if (answer == NameHolderCheck.Answer.NO && this.table.get(node.name) == node && node.isAt(known)) {
					onAddressVacated(node);
				}
			});
		});
	}

	private void onAddressVacated(NodeRecord node) {
		node.getOrCreateDispute().onAddressVacated();
		if (node.status().isPresent()) {
			this.failureDeclarer.declareDead(new Message.Dead(node.incarnation(), node.name, this.context.name()));
		}
		grantIfClaimantAnswers(node);
	}

	/** Schedules granting a pending claim to the name of a departed node. */
	void scheduleGrantIfGone(NodeRecord node) {
		if (node.pendingClaim() != null && !node.status().isPresent() && reclaimDelayNanos() > 0) {
			long since = this.context.now() - node.statusChangedNanos();
			scheduleGrant(node, isReclaimable(node) ? 0 : reclaimDelayNanos() - since + 1_000_000);
		}
	}

	private void scheduleGrant(NodeRecord node, long delayNanos) {
		if (this.scheduledGrants.add(node)) {
			this.context.pauseDetector().schedule(delayNanos, () -> {
				this.scheduledGrants.remove(node);
				grantIfClaimantAnswers(node);
			});
		}
	}

	private void grantIfClaimantAnswers(NodeRecord node) {
		Message.Alive claim = node.pendingClaim();
		if (claim == null || this.table.get(node.name) != node || !isReclaimable(node)) {
			return;
		}
		InetSocketAddress claimant = AddressRules.ofWire(claim.addr(), claim.port());
		NameDispute dispute = node.getOrCreateDispute();
		if (claimant == null || !isClaimed(node)) {
			dispute.dropClaim();
			return;
		}
		// The claim may be an old message about a former address. Without this ping, the
		// name could move to an address where no node is running.
		this.pinger.ping(node.name, claimant, (roundTrip) -> {
			if (claim.equals(node.pendingClaim()) && this.table.get(node.name) == node && isReclaimable(node)) {
				dispute.onClaimantAnswered();
				this.claimHandler.retryClaim(claim);
			}
		}, (silence) -> scheduleGrant(node, reclaimDelayNanos()));
	}

	private long reclaimDelayNanos() {
		return this.context.config().members().deadNodeReclaimTime().toNanos();
	}

	/** Passes a claim to the state machine again, once the name may move. */
	public interface ClaimHandler {

		void retryClaim(Message.Alive claim);

	}

}
