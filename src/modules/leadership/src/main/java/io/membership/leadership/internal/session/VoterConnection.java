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
import io.membership.leadership.internal.consensus.ConsensusEngine;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.table.Answer;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.CommandCodec;
import io.membership.leadership.internal.table.LockTable;
import io.membership.leadership.internal.table.TableCodec;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the voters that are currently known through gossip. Thread-safe; each call
 * blocks for at most a few seconds.
 */
public final class VoterConnection implements AutoCloseable {

	private final Function<VoterGroup, ConsensusClient> clients;

	private final Supplier<Optional<VoterGroup>> voters;

	/** The highest token that this member has seen, in any group. */
	private final AtomicLong highest;

	/** The group that has received {@link #highest}. */
	private volatile @Nullable UUID informed;

	/** Whether a request has failed since the latest check. */
	private final AtomicBoolean failed;

	private @Nullable VoterGroup group;

	private @Nullable ConsensusClient client;

	public VoterConnection(ConsensusEngine engine, Supplier<Optional<VoterGroup>> voters) {
		this(engine::connect, voters);
	}

	public VoterConnection(Function<VoterGroup, ConsensusClient> clients, Supplier<Optional<VoterGroup>> voters) {
		this(clients, voters, new AtomicLong(), new AtomicBoolean());
	}

	private VoterConnection(Function<VoterGroup, ConsensusClient> clients, Supplier<Optional<VoterGroup>> voters,
			AtomicLong highest, AtomicBoolean failed) {
		this.clients = clients;
		this.voters = voters;
		this.highest = highest;
		this.failed = failed;
	}

	/** Returns a separate connection to the same voters, which the caller must close. */
	VoterConnection separate() {
		return new VoterConnection(this.clients, this.voters, this.highest, this.failed);
	}

	/**
	 * Sends a command to the leader.
	 * @return its answer
	 * @throws IOException if no leader has answered in time; the command may still be
	 * applied
	 */
	public Answer send(Command command) throws IOException {
		VoterGroup current = group();
		boolean issues = command instanceof Command.Open || command instanceof Command.Acquire;
		if (issues && this.highest.get() > 0 && !current.id().equals(this.informed)) {
			inform(current);
		}
		Answer answer = submit(current, command);
		if (issues && answer.done()) {
			this.highest.accumulateAndGet(answer.value(), Math::max);
		}
		return answer;
	}

	/**
	 * Contacts the leader if the group is new or a request has failed. A new group
	 * thereby learns the highest token that this member remembers, even if the member is
	 * idle.
	 * @throws IOException if no leader has answered in time
	 */
	public void check() throws IOException {
		VoterGroup current = group();
		if (this.failed.get() || !current.id().equals(this.informed)) {
			inform(current);
		}
	}

	private void inform(VoterGroup current) throws IOException {
		submit(current, new Command.Floor(this.highest.get()));
		this.informed = current.id();
		this.failed.set(false);
	}

	private Answer submit(VoterGroup current, Command command) throws IOException {
		try {
			return CommandCodec.decodeAnswer(client(current).submit(CommandCodec.encode(command)));
		}
		catch (IOException | RuntimeException ex) {
			throw failure(ex);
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
			byte[] answer = client(group()).read(lock.getBytes(StandardCharsets.UTF_8), consistency);
			LockTable table = TableCodec.read(new DataInputStream(new ByteArrayInputStream(answer)));
			this.highest.accumulateAndGet(table.lastNumber(), Math::max);
			return table;
		}
		catch (IOException | RuntimeException ex) {
			throw failure(ex);
		}
	}

	/** Callers must clean up after an unchecked exception of the client, too. */
	private IOException failure(Exception cause) {
		this.failed.set(true);
		return (cause instanceof IOException checked) ? checked : new IOException(cause);
	}

	private VoterGroup group() throws IOException {
		return this.voters.get().orElseThrow(() -> new IOException("This member has not discovered a group of voters"));
	}

	private synchronized ConsensusClient client(VoterGroup current) {
		ConsensusClient existing = this.client;
		if (existing != null && current.equals(this.group)) {
			return existing;
		}
		close();
		ConsensusClient created = this.clients.apply(current);
		this.group = current;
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
