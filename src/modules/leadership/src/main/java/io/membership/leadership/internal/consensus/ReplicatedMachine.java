package io.membership.leadership.internal.consensus;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The replicated state machine, with one copy on each voter. The engine calls
 * {@link #apply}, {@link #save} and {@link #load} sequentially, and the other methods
 * from any thread.
 */
public interface ReplicatedMachine {

	/** Called when this voter has become the leader and knows the whole log. */
	void onBecameLeader();

	void onSteppedDown();

	/**
	 * Converts a command to a log entry. Called on the leader only.
	 * @param command the command, which may come from any peer
	 * @throws IOException if the command is invalid, or this voter is not
	 * {@link #onBecameLeader}
	 */
	byte[] toLogEntry(byte[] command) throws IOException;

	/**
	 * Applies an entry. The result depends on the state and the entry alone.
	 * @param term the term of the entry
	 * @return the answer to the command
	 */
	byte[] apply(long term, byte[] entry);

	/**
	 * Answers a read-only query.
	 * @param question the question, which may come from any peer
	 */
	byte[] read(byte[] question);

	/** Writes a snapshot of the state. */
	void save(DataOutputStream out) throws IOException;

	/**
	 * Replaces the state.
	 * @param in a saved state
	 * @throws IOException if it is damaged
	 */
	void load(DataInputStream in) throws IOException;

}
