package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.membership.leadership.internal.consensus.ConsensusVoter;
import io.membership.leadership.internal.voter.GossipedVoters.Seen;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part that a leaving voter plays in its replacement: it passes the leadership on,
 * and keeps voting until the {@link Custodian} has removed it, because that change may
 * need its vote.
 */
final class SeatHandover {

	private static final Duration TRANSFER = Duration.ofSeconds(3);

	private static final Duration LIMIT = Duration.ofSeconds(10);

	private static final long POLL_MILLIS = 50;

	private static final Logger logger = LoggerFactory.getLogger(SeatHandover.class);

	private final GossipedVoters gossip;

	private final ConsensusVoter voter;

	private final String self;

	SeatHandover(GossipedVoters gossip, ConsensusVoter voter, String self) {
		this.gossip = gossip;
		this.voter = voter;
		this.self = self;
	}

	boolean isDeparting() {
		return this.gossip.all().stream().anyMatch((seen) -> seen.id().equals(this.self) && seen.isDeparting());
	}

	/**
	 * Lets a voter that stays take over if this one leads.
	 * @return whether there is such a voter
	 */
	boolean transfer() {
		ConsensusVoter.Status status = this.voter.status();
		List<String> staying = this.gossip.all()
			.stream()
			.filter(Seen::isStaying)
			.map(Seen::id)
			.filter((id) -> !id.equals(this.self) && status.voters().contains(id))
			.toList();
		if (status.leading() && !staying.isEmpty()) {
			try {
				this.voter.transfer(staying.get(0), TRANSFER);
			}
			catch (IOException ex) {
				logger.debug("No other voter took over the leadership", ex);
			}
		}
		return !staying.isEmpty();
	}

	/** Waits until this voter has lost its seat, unless no voter stays to inherit it. */
	void await() throws InterruptedException {
		long begin = System.nanoTime();
		long led = begin;
		for (ConsensusVoter.Status status = this.voter.status(); isNeeded(status); status = this.voter.status()) {
			long now = System.nanoTime();
			led = (status.leader() != null) ? now : led;
			if (now - begin > LIMIT.toNanos() || now - led > LIMIT.toNanos() / 2) {
				logger.warn("This voter stops before it has handed over its seat. "
						+ "The other voters remove it if they are a majority");
				return;
			}
			TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
		}
	}

	private boolean isNeeded(ConsensusVoter.Status status) {
		return status.running() && status.voters().contains(this.self) && isDeparting()
				&& this.gossip.all().stream().anyMatch(Seen::isStaying);
	}

}
