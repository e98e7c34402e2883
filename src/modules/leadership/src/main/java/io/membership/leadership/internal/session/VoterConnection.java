package io.membership.leadership.internal.session;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.leadership.Consistency;
import io.membership.leadership.internal.consensus.ConsensusClient;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.table.Answer;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.CommandCodec;
import io.membership.leadership.internal.table.LockTable;
import io.membership.leadership.internal.table.TableCodec;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Connects to the voters that are currently known through gossip. Thread-safe; each call
 * blocks for at most a few seconds.
 */
public final class VoterConnection implements AutoCloseable, AopInfrastructureBean {

	private final Function<VoterGroup, ConsensusClient> clientFactory;

	private final Supplier<Optional<VoterGroup>> groupSupplier;

	/** The highest token that this member has seen, in any group. */
	private final AtomicLong highestSeenToken;

	/** The group that has received {@link #highestSeenToken}. */
	private volatile @Nullable UUID tokenFloorSentToGroup;

	/** Whether a request has failed since the latest check. */
	private final AtomicBoolean failedSinceLastCheck;

	private @Nullable VoterGroup connectedGroup;

	private @Nullable ConsensusClient client;

	public VoterConnection(Function<VoterGroup, ConsensusClient> clientFactory,
			Supplier<Optional<VoterGroup>> groupSupplier) {
		this(clientFactory, groupSupplier, new AtomicLong(), new AtomicBoolean());
	}

	private VoterConnection(Function<VoterGroup, ConsensusClient> clientFactory,
			Supplier<Optional<VoterGroup>> groupSupplier, AtomicLong highestSeenToken,
			AtomicBoolean failedSinceLastCheck) {
		this.clientFactory = clientFactory;
		this.groupSupplier = groupSupplier;
		this.highestSeenToken = highestSeenToken;
		this.failedSinceLastCheck = failedSinceLastCheck;
	}

	/** Returns a separate connection to the same voters, which the caller must close. */
	VoterConnection createSeparateConnection() {
		return new VoterConnection(this.clientFactory, this.groupSupplier, this.highestSeenToken,
				this.failedSinceLastCheck);
	}

	/**
	 * Sends a command to the leader.
	 * @return its answer
	 * @throws IOException if no leader has answered in time; the command may still be
	 * applied
	 */
	public Answer send(Command command) throws IOException {
		VoterGroup current = requireGroup();
		boolean issues = command instanceof Command.Open || command instanceof Command.Acquire;
		if (issues && this.highestSeenToken.get() > 0 && !current.id().equals(this.tokenFloorSentToGroup)) {
			sendTokenFloor(current);
		}
		Answer answer = submitCommand(current, command);
		if (issues && answer.isSuccess()) {
			this.highestSeenToken.accumulateAndGet(answer.value(), Math::max);
		}
		return answer;
	}

	/**
	 * Contacts the leader if the group is new or a request has failed. A new group
	 * thereby learns the highest token that this member remembers, even if the member is
	 * idle.
	 * @throws IOException if no leader has answered in time
	 */
	public void checkLeaderReachable() throws IOException {
		VoterGroup current = requireGroup();
		if (this.failedSinceLastCheck.get() || !current.id().equals(this.tokenFloorSentToGroup)) {
			sendTokenFloor(current);
		}
	}

	private void sendTokenFloor(VoterGroup current) throws IOException {
		submitCommand(current, new Command.Floor(this.highestSeenToken.get()));
		this.tokenFloorSentToGroup = current.id();
		this.failedSinceLastCheck.set(false);
	}

	private Answer submitCommand(VoterGroup current, Command command) throws IOException {
		try {
			return CommandCodec.decodeAnswer(clientFor(current).submit(CommandCodec.encode(command)));
		}
		catch (IOException | RuntimeException ex) {
			throw recordFailure(ex);
		}
	}

	/**
	 * Reads the sessions and locks.
	 * @param consistency the required consistency
	 * @throws IOException if no voter that can provide this consistency responded in time
	 */
	public LockTable read(Consistency consistency) throws IOException {
		return read("", consistency);
	}

	/**
	 * Reads one lock.
	 * @param lock name of the lock
	 * @param consistency the required consistency
	 * @return a table with this lock, unless it is free
	 * @throws IOException if no voter that can provide this consistency responded in time
	 */
	public LockTable read(String lock, Consistency consistency) throws IOException {
		try {
			byte[] answer = clientFor(requireGroup()).read(lock.getBytes(StandardCharsets.UTF_8), consistency);
			LockTable table = TableCodec.read(new DataInputStream(new ByteArrayInputStream(answer)));
			this.highestSeenToken.accumulateAndGet(table.lastIssuedNumber(), Math::max);
			return table;
		}
		catch (IOException | RuntimeException ex) {
			throw recordFailure(ex);
		}
	}

	/** Callers must clean up after an unchecked exception of the client, too. */
	private IOException recordFailure(Exception cause) {
		this.failedSinceLastCheck.set(true);
		return (cause instanceof IOException checked) ? checked : new IOException(cause);
	}

	private VoterGroup requireGroup() throws IOException {
		return this.groupSupplier.get()
			.orElseThrow(() -> new IOException("This member has not discovered a group of voters"));
	}

	private synchronized ConsensusClient clientFor(VoterGroup current) {
		ConsensusClient existing = this.client;
		if (existing != null && current.equals(this.connectedGroup)) {
			return existing;
		}
		close();
		ConsensusClient created = this.clientFactory.apply(current);
		this.connectedGroup = current;
		this.client = created;
		return created;
	}

	@Override
	public synchronized void close() {
		if (this.client != null) {
			this.client.close();
			this.client = null;
		}
	}

}
