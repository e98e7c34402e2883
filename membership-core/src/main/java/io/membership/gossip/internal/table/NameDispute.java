package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;

import io.membership.internal.spi.RateLimit;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Claims by other addresses to one node's name. Few nodes ever have any. Confined to the
 * event loop.
 */
public final class NameDispute {

	private static final long CLAIM_LIFETIME_NANOS = Duration.ofMinutes(2).toNanos();

	/** Limits the calls to the application's conflict delegate. */
	public final RateLimit conflictReportLimit = new RateLimit(Duration.ofSeconds(10));

	public final RateLimit conflictWarningLimit = new RateLimit(Duration.ofMinutes(10));

	/** The latest claim, to be granted once that is allowed. */
	Message.@Nullable Alive claim;

	/** Whether it is proven that the node is no longer at its known address. */
	boolean addressVacated;

	@Nullable Conflict latestConflict;

	@Nullable FormerHolder formerHolder;

	private long claimedAtNanos;

	private boolean claimantLeft;

	/** Keeps a claim, unless the same address has made a newer one. */
	public void recordClaim(Message.Alive alive, long now) {
		boolean outdated = this.claim != null && alive.incarnation() < this.claim.incarnation()
				&& alive.port() == this.claim.port() && Arrays.equals(alive.addr(), this.claim.addr());
		if (!alive.equals(this.claim) && !outdated) {
			this.claim = alive;
			this.claimedAtNanos = now;
		}
	}

	public boolean hasRecentClaim(long now) {
		return this.claim != null && now - this.claimedAtNanos <= CLAIM_LIFETIME_NANOS;
	}

	public void dropClaim() {
		this.claim = null;
	}

	public void onClaimantLeft() {
		this.claim = null;
		this.claimantLeft = true;
	}

	public void onClaimantAnswered() {
		this.claimantLeft = false;
	}

	/**
	 * Whether a claimant has left before it got the name, and none has answered since.
	 */
	public boolean hasClaimantLeft() {
		return this.claimantLeft;
	}

	public void onAddressVacated() {
		this.addressVacated = true;
	}

	public void onHolderAlive() {
		this.claim = null;
		this.addressVacated = false;
	}

	public void recordConflict(InetSocketAddress claimant, long now) {
		this.latestConflict = new Conflict(claimant, now);
	}

	/** A claim that was refused because the name had a holder. */
	public record Conflict(InetSocketAddress claimant, long atNanos) {
	}

	/** The holder of the name before it moved to the current address. */
	public record FormerHolder(long incarnation, long movedAtNanos) {
	}

}
