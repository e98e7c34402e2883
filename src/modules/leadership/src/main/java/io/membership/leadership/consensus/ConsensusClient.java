package io.membership.leadership.consensus;

import java.io.IOException;

import io.membership.leadership.Consistency;

/**
 * Sends commands to the leader, whichever voter it is. Thread-safe.
 *
 * @since 0.1.0
 */
public interface ConsensusClient extends AutoCloseable {

	/**
	 * Sends a command and waits for its answer, for some seconds at most.
	 * @param command the command
	 * @return the answer
	 * @throws IOException if no leader has answered in time. The command may be applied
	 * nevertheless, now or later
	 */
	byte[] submit(byte[] command) throws IOException;

	/**
	 * Asks a question that changes nothing, and waits some seconds at most.
	 * @param question the question
	 * @param consistency how current the answer must be
	 * @return the answer
	 * @throws IOException if no voter has answered in time that can promise this
	 */
	byte[] read(byte[] question, Consistency consistency) throws IOException;

	@Override
	void close();

}
