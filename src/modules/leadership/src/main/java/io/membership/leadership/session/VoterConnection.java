package io.membership.leadership.session;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;

import io.membership.leadership.consensus.ConsensusClient;
import io.membership.leadership.consensus.ConsensusEngine;
import io.membership.leadership.Consistency;
import io.membership.leadership.consensus.VoterGroup;
import io.membership.leadership.table.Answer;
import io.membership.leadership.table.Command;
import io.membership.leadership.table.CommandCodec;
import io.membership.leadership.table.LockTable;
import io.membership.leadership.table.TableCodec;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the voters that are currently known through gossip. Thread-safe; each call
 * blocks for at most a few seconds.
 */
public final class VoterConnection implements AutoCloseable {

	private final ConsensusEngine engine;

	private final Supplier<Optional<VoterGroup>> voters;

	private @Nullable VoterGroup group;

	private @Nullable ConsensusClient client;

	/**
	 * Creates the connection.
	 * @param engine creates the clients
	 * @param voters finds the voters
	 */
	public VoterConnection(ConsensusEngine engine, Supplier<Optional<VoterGroup>> voters) {
		this.engine = engine;
		this.voters = voters;
	}

	/**
	 * Sends a command to the leader.
	 * @param command the command
	 * @return its answer
	 * @throws IOException if no leader has answered in time; the command may still be
	 * applied
	 */
	public Answer send(Command command) throws IOException {
		return CommandCodec.decodeAnswer(client().submit(CommandCodec.encode(command)));
	}

	/**
	 * Reads the sessions and locks.
	 * @param consistency the required consistency
	 * @return the table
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
		byte[] answer = client().read(lock.getBytes(StandardCharsets.UTF_8), consistency);
		return TableCodec.read(new DataInputStream(new ByteArrayInputStream(answer)));
	}

	private synchronized ConsensusClient client() throws IOException {
		VoterGroup current = this.voters.get()
			.orElseThrow(() -> new IOException("This member sees no group of voters"));
		ConsensusClient existing = this.client;
		if (existing != null && current.equals(this.group)) {
			return existing;
		}
		close();
		ConsensusClient created = this.engine.connect(current);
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
