package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

import io.membership.leadership.internal.session.VoterConnection;
import io.membership.leadership.internal.session.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that this member can reach a leading voter, and explains why not. Without it, a
 * setup that can never elect a leader would look like one in which another member leads.
 * Thread-safe.
 */
public final class LeaderMonitor {

	private static final Duration INTERVAL = Duration.ofMillis(250);

	private static final Duration REPEAT = Duration.ofMinutes(5);

	private static final Logger logger = LoggerFactory.getLogger(LeaderMonitor.class);

	private final VoterConnection connection;

	private final GossipedVoters gossip;

	private final StandaloneVoter standalone;

	private final Optional<VoterRunner> voter;

	private final Supplier<String> self;

	private final Duration patience;

	private final Worker worker = new Worker("membership-leader-monitor", this::check);

	private volatile String problem = "";

	/** When to log the problem next; confined to the worker. */
	private long logAt;

	private boolean logged;

	public LeaderMonitor(VoterConnection connection, GossipedVoters gossip, StandaloneVoter standalone,
			Optional<VoterRunner> voter, Supplier<String> self, Duration patience) {
		this.connection = connection;
		this.gossip = gossip;
		this.standalone = standalone;
		this.voter = voter;
		this.self = self;
		this.patience = patience;
	}

	public void start() {
		this.worker.start();
	}

	/** Stops checking, without waiting for voters that do not answer. */
	public void stop() {
		this.worker.end();
	}

	/** Returns whether this member leads as a single instance. */
	public boolean isStandalone() {
		return this.standalone.isActive();
	}

	/**
	 * Returns why this member cannot acquire any role.
	 * @return the reason; empty if a leading voter answers
	 */
	public String problem() {
		return this.problem;
	}

	private Duration check() {
		try {
			this.connection.check();
			if (this.logged) {
				logger.info("A leading voter answers; roles are available");
			}
			this.logged = false;
			this.problem = "";
			return INTERVAL;
		}
		catch (IOException ex) {
			report(explain(ex));
			return INTERVAL.multipliedBy(2);
		}
	}

	private String explain(IOException failure) {
		return this.gossip.obstacle(this.self.get())
			.or(() -> this.voter.filter((runner) -> !runner.status().running()).map(VoterRunner::problem))
			.filter((reason) -> !reason.isEmpty())
			.orElseGet(() -> this.gossip.group().isEmpty()
					? "the voters have not formed a group; their logs and health details say why"
					: "no leading voter answers; check that a majority of the voters runs, their port, and all certificates ("
							+ failure.getClass().getSimpleName() + ")");
	}

	private void report(String reason) {
		long now = System.nanoTime();
		if (this.problem.isEmpty()) {
			this.logAt = now + this.patience.toNanos();
		}
		this.problem = reason;
		if (now - this.logAt >= 0 && this.worker.isRunning()) {
			this.logAt = now + REPEAT.toNanos();
			this.logged = true;
			logger.warn("This member cannot acquire any role: {}", reason);
		}
	}

}
