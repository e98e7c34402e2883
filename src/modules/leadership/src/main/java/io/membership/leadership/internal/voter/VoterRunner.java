package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

import io.membership.ConfigException;
import io.membership.internal.SafeText;
import io.membership.leadership.internal.consensus.ConsensusEngine;
import io.membership.leadership.internal.consensus.ConsensusEngine.VoterStart;
import io.membership.leadership.internal.consensus.ConsensusVoter;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.session.VoterConnection;
import io.membership.leadership.internal.session.Worker;
import io.membership.leadership.internal.table.Command;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the voter of this member: waits for the first group, starts the engine, and
 * restarts it after a fault. If the voter cannot start, that is reported and the member
 * keeps running without it. Thread-safe.
 */
public final class VoterRunner implements AutoCloseable {

	/** Name of the tag by which a voter announces itself. */
	public static final String TAG = VoterTag.NAME;

	private static final Duration LOOK = Duration.ofMillis(250);

	private static final Duration CARE = Duration.ofSeconds(2);

	/** Delay between attempts, for example while the disk is full. */
	private static final Duration AFTER_FAULT = Duration.ofSeconds(10);

	private static final Logger logger = LoggerFactory.getLogger(VoterRunner.class);

	private final ConsensusEngine engine;

	private final GossipedVoters gossip;

	private final VoterConnection connection;

	private final VoterSettings settings;

	private final Consumer<String> announce;

	private final Founding founding;

	private final Worker worker = new Worker("membership-voter", this::step);

	private final Worker care = new Worker("membership-voter-care", this::careForOthers);

	private volatile VoterFile file;

	private volatile @Nullable ConsensusVoter voter;

	private volatile @Nullable Custodian custodian;

	/** The leader at the last check; confined to the worker. */
	private String leader = "";

	/** Whether the voter had a seat at the last check; confined to the worker. */
	private boolean seated;

	private volatile String problem = "it has not started yet";

	/**
	 * Creates the runner.
	 * @param engine runs the voter
	 * @param gossip the voters of the cluster
	 * @param connection to the leader
	 * @param settings the settings
	 * @param member name of this member
	 * @param announce receives the value of this member's tag {@link #TAG}, repeatedly
	 * @throws io.membership.ConfigException if the storage directory cannot be used
	 */
	public VoterRunner(ConsensusEngine engine, GossipedVoters gossip, VoterConnection connection,
			VoterSettings settings, String member, Consumer<String> announce) {
		this.engine = engine;
		this.gossip = gossip;
		this.connection = connection;
		this.settings = settings;
		this.announce = announce;
		this.founding = new Founding(settings.expect());
		this.file = VoterFile.open(settings.storage(), member);
	}

	/**
	 * Rejects a copy of a checkpoint, which would share the id and the vote of another.
	 * @param member the current name of this member
	 * @throws ConfigException if the storage directory belongs to another name
	 */
	public void checkMember(String member) {
		if (!this.file.member().equals(member)) {
			throw new ConfigException("leadership.voter",
					"the voter belongs to the member '" + this.file.member() + "', which is now called '" + member
							+ "'.",
					"Do not restore a voter from a checkpoint, or set a membership.node-name that does not change.");
		}
	}

	/** Starts looking for the other voters. */
	public void start() {
		this.worker.start();
		this.care.start();
	}

	/**
	 * Returns the voter.
	 * @return the voter, or empty if it does not run
	 */
	public Optional<ConsensusVoter> voter() {
		return Optional.ofNullable(this.voter);
	}

	/**
	 * Returns the id of this voter.
	 * @return the id
	 */
	public String id() {
		return this.file.id();
	}

	/**
	 * Returns how many voters the group should have.
	 * @return the number
	 */
	public int expected() {
		return this.settings.expect();
	}

	/**
	 * Returns whether the voter runs and has a seat in the group.
	 * @return {@code false} for a spare
	 */
	public boolean isSeated() {
		return voter().map(ConsensusVoter::status)
			.filter((status) -> status.running() && status.voters().contains(id()))
			.isPresent();
	}

	/**
	 * Returns why the voter does not take part in decisions.
	 * @return the reason; empty if it has a seat in a group with a leader
	 */
	public String problem() {
		return this.problem;
	}

	/**
	 * Records that the cluster has reaped a member, so that the leader may replace it.
	 * @param member name of the member
	 */
	public void forgotten(String member) {
		Custodian current = this.custodian;
		if (current != null) {
			current.forgotten(member);
		}
	}

	private Duration step() {
		VoterFile current = this.file;
		this.announce.accept(new VoterTag(this.settings.announcedHost(), this.settings.port(), current.storage(),
				current.group(), current.started())
			.text());
		ConsensusVoter running = this.voter;
		try {
			if (running == null) {
				return current.started() ? start(current) : found(current);
			}
			return watch(running);
		}
		catch (IOException ex) {
			report(String.valueOf(ex.getMessage()), ex);
			return (running == null) ? AFTER_FAULT : LOOK;
		}
	}

	private Duration found(VoterFile current) throws IOException {
		Founding.Decision decision = this.founding.decide(current, this.gossip.all());
		if (decision instanceof Founding.Decision.Wait wait) {
			report(wait.reason(), null);
			return LOOK;
		}
		if (decision instanceof Founding.Decision.Agree agree) {
			remember(current.founding(agree.group(), agree.founders()));
			return Duration.ZERO;
		}
		if (decision instanceof Founding.Decision.GiveUp) {
			logger.info(
					"The group {} cannot begin, because one of its voters belongs to another or has lost its storage",
					current.group());
			remember(current.again());
			return Duration.ZERO;
		}
		if (decision instanceof Founding.Decision.Join join) {
			remember(current.founding(join.group(), List.of()));
		}
		return start(this.file);
	}

	private void remember(VoterFile changed) throws IOException {
		changed.write(this.settings.storage());
		this.file = changed;
	}

	private Duration start(VoterFile current) throws IOException {
		VoterGroup group = new VoterGroup(Objects.requireNonNull(current.group()), current.founders());
		ReplicatedTable table = new ReplicatedTable(System::nanoTime, System::currentTimeMillis);
		this.custodian = new Custodian(this.gossip, this.connection, table, group.id(), this.settings.expect());
		this.voter = this.engine.startVoter(new VoterStart(current.id(), group, this.settings.bindHost(),
				this.settings.port(), this.settings.storage(), !current.started()), table);
		if (!current.started() && !current.founders().isEmpty()) {
			remember(current.begun());
		}
		this.seated = false;
		return LOOK;
	}

	private Duration watch(ConsensusVoter running) throws IOException {
		ConsensusVoter.Status status = running.status();
		if (!status.running() || isUnseated(status)) {
			return leaveGroup(running);
		}
		boolean seated = status.voters().contains(id());
		if (seated && !this.seated) {
			logger.info("This member votes as {} in the group {}", id(), this.file.group());
		}
		this.seated = seated;
		if (!seated) {
			report("it is a spare without a seat in the group", null);
		}
		else {
			this.problem = (status.leader() != null) ? "" : "it is in the group, but knows no leading voter";
		}
		if (!this.file.started() && seated) {
			// the leader has added it
			remember(this.file.begun());
		}
		if (!this.file.started() && Founding.hasEnded(this.file.group(), this.gossip.all())) {
			logger.info("All voters of the group {} have left", this.file.group());
			return startOver(running, this.file.again());
		}
		String leader = (status.leader() != null) ? status.leader() : "";
		if (!leader.equals(this.leader)) {
			this.leader = leader;
			logger.info("The leading voter is {} (term {})", leader.isEmpty() ? "unknown" : SafeText.of(leader),
					status.term());
		}
		Custodian current = this.custodian;
		if (status.leading() && current != null) {
			current.endSessions();
		}
		return LOOK;
	}

	/** Whether the log shows that this voter has lost the seat that it had. */
	private boolean isUnseated(ConsensusVoter.Status status) {
		return this.file.started() && !status.voters().isEmpty() && !status.voters().contains(id());
	}

	/** Handles a voter that has stopped or lost its seat. */
	private Duration leaveGroup(ConsensusVoter previous) throws IOException {
		if (new SeatHandover(this.gossip, previous, id()).isDeparting()) {
			this.problem = "its member is leaving";
			return LOOK;
		}
		boolean stopped = !previous.status().running();
		boolean failed = stopped && !previous.wasRemoved();
		if (stopped) {
			previous.close();
			this.voter = null;
		}
		if (failed) {
			report("it has stopped after a fault, and restarts", null);
			return AFTER_FAULT;
		}
		report("it has lost its seat in the group", null);
		try {
			this.connection.send(new Command.Tick());
		}
		catch (IOException ex) {
			// the removal may be incomplete, and then the group needs this log
			logger.debug("No leading voter confirms that the group works without this voter", ex);
			return LOOK;
		}
		return (stopped || isUnseated(previous.status()))
				? startOver(previous, this.file.again().founding(Objects.requireNonNull(this.file.group()), List.of()))
				: LOOK;
	}

	private Duration startOver(ConsensusVoter previous, VoterFile identity) throws IOException {
		previous.close();
		this.voter = null;
		VoterFile.deleteLog(this.settings.storage());
		remember(identity);
		return Duration.ZERO;
	}

	/**
	 * Performs the slow tasks: reconnecting when there is no leader, and replacing a
	 * voter.
	 */
	private Duration careForOthers() {
		ConsensusVoter running = this.voter;
		Custodian current = this.custodian;
		if (running == null || current == null) {
			return LOOK;
		}
		ConsensusVoter.Status status = running.status();
		if (status.leader() == null) {
			running.reconnect();
			return CARE;
		}
		SeatHandover handover = new SeatHandover(this.gossip, running, id());
		if (status.leading() && !(handover.isDeparting() && handover.transfer())) {
			try {
				current.replaceVoter(running);
			}
			catch (IOException ex) {
				logger.warn("A voter could not be replaced; the leading voter tries again: {}",
						SafeText.of(ex.getMessage()));
				return CARE;
			}
		}
		return LOOK;
	}

	/**
	 * Waits at most ten seconds until the voter of a leaving member has lost its seat.
	 */
	public void handOver() {
		ConsensusVoter running = this.voter;
		try {
			if (running != null) {
				new SeatHandover(this.gossip, running, id()).await();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void report(String reason, @Nullable Exception failure) {
		if (!reason.equals(this.problem)) {
			this.problem = reason;
			if (failure != null) {
				logger.warn("The voter of this member has a problem: {}", SafeText.of(reason), failure);
			}
			else {
				logger.info("The voter of this member waits: {}", SafeText.of(reason));
			}
		}
	}

	/**
	 * Stops the voter. A leader hands over first, so that the others need no election.
	 */
	@Override
	public void close() {
		Runnable cared = this.care.end();
		this.worker.stop();
		ConsensusVoter running = this.voter;
		if (running == null) {
			return;
		}
		this.voter = null;
		new SeatHandover(this.gossip, running, id()).transfer();
		running.close();
		cared.run();
	}

}
