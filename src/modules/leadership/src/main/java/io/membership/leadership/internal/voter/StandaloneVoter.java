package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.internal.SafeText;
import io.membership.leadership.Consistency;
import io.membership.leadership.internal.consensus.ConsensusClient;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.CommandCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Grants roles from a table in memory while the application is a single instance, so that
 * development and tests need no settings. Stops permanently when another member appears,
 * because that member may lead, too. Thread-safe.
 */
public final class StandaloneVoter implements ConsensusClient, AopInfrastructureBean {

	/** The group that consists of this voter. */
	public static final VoterGroup GROUP = new VoterGroup(new UUID(0, 0), List.of());

	private static final Logger logger = LoggerFactory.getLogger(StandaloneVoter.class);

	private final ReplicatedTable table = new ReplicatedTable(System::nanoTime, System::currentTimeMillis);

	private final AtomicBoolean active = new AtomicBoolean();

	private final Supplier<String> localName;

	private final Supplier<List<ClusterMember>> members;

	private final Runnable revokeRoles;

	public StandaloneVoter(Supplier<String> localName, Supplier<List<ClusterMember>> members, Runnable revokeRoles) {
		this.localName = localName;
		this.members = members;
		this.revokeRoles = revokeRoles;
	}

	/**
	 * Starts granting roles.
	 * @param reason why the application is considered a single instance
	 */
	public void activate(String reason) {
		this.table.becomeStandaloneLeader();
		this.active.set(true);
		logger.info("This instance leads all roles, because {}. Other instances may lead them at the same time",
				reason);
	}

	/**
	 * Returns whether this voter grants roles, and revokes them if another member has
	 * appeared.
	 * @return whether the application is still a single instance
	 */
	public boolean isActive() {
		if (this.active.get()) {
			this.members.get()
				.stream()
				.filter((member) -> !member.name().equals(this.localName.get()))
				.findFirst()
				.ifPresent(this::deactivateAndRevokeRoles);
		}
		return this.active.get();
	}

	private void deactivateAndRevokeRoles(ClusterMember other) {
		if (this.active.compareAndSet(true, false)) {
			this.revokeRoles.run();
			logger
				.error("This member led as a single instance, but has discovered the member {}. It gives up its roles; "
						+ "from now on only voters grant them. Set membership.leadership.voters and "
						+ "membership.join on all members", SafeText.of(other.name()));
		}
	}

	/**
	 * Returns the group of this voter.
	 * @return the group; empty unless the voter is active
	 */
	public Optional<VoterGroup> group() {
		return isActive() ? Optional.of(GROUP) : Optional.empty();
	}

	@Override
	public synchronized byte[] submit(byte[] command) throws IOException {
		if (!this.active.get()) {
			throw new IOException("This member is no longer a single instance");
		}
		return this.table.apply(0, this.table.toLogEntry(command));
	}

	@Override
	public byte[] read(byte[] question, Consistency consistency) throws IOException {
		submit(CommandCodec.encode(new Command.Tick()));
		return this.table.read(question);
	}

	@Override
	public void close() {
	}

}
